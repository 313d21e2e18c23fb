package org.chancery.engine.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.glassfish.jersey.jackson.JacksonFeature;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.servlet.ServletContainer;
import org.operaton.bpm.engine.rest.exception.JsonMappingExceptionHandler;
import org.operaton.bpm.engine.rest.exception.JsonParseExceptionHandler;
import org.operaton.bpm.engine.rest.hal.JacksonHalJsonProvider;
import org.operaton.bpm.engine.rest.impl.FetchAndLockContextListener;
import org.operaton.bpm.engine.rest.impl.OperatonRestResources;
import org.operaton.bpm.engine.rest.mapper.MultipartPayloadProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The servlet, filter and listener for {@code /engine-rest/*}; see {@link org.chancery.engine.node.EngineRestEndpoint}. */
public final class EngineRestServletSetup {

    private static final Logger LOG = LoggerFactory.getLogger(EngineRestServletSetup.class);

    private final RestShardRegistry shards;
    private final RestAccessFilter filter;

    /**
     * @param cases submits each application to the shard of its jurisdiction
     * @param releases records rejected attempts to change models
     */
    public EngineRestServletSetup(RestShardRegistry shards, CaseService cases, ReleaseService releases) {
        this.shards = shards;
        this.filter = new RestAccessFilter(
                shards, new RestCommandHandler(cases, shards), actor -> recordRejectedDeployment(releases, actor));
    }

    private static void recordRejectedDeployment(ReleaseService releases, Actor actor) {
        try {
            releases.recordDeniedAttempt(actor, ReleaseService.EntryPoint.REST);
        } catch (EngineException unrecorded) { // the request is rejected anyway
            LOG.warn("A rejected deployment could not be recorded: {}", unrecorded.toString());
        }
    }

    /** Returns the servlet with Operaton's resources. The last call in a JVM determines which engine is served. */
    public Servlet servlet() {
        ShardProcessEngineProvider.serve(shards);
        ResourceConfig resources = new ResourceConfig()
                .registerClasses(OperatonRestResources.getResourceClasses())
                // Operaton's providers, except its exception mappers; ours also handle the gate's rejections
                .registerClasses(Set.of(
                        CaseValueJacksonConfigurator.class,
                        JsonMappingExceptionHandler.class,
                        JsonParseExceptionHandler.class,
                        MultipartPayloadProvider.class,
                        JacksonHalJsonProvider.class,
                        RestExceptionMapper.class))
                .register(new WorkerInputFilter(shards))
                .register(JacksonFeature.withoutExceptionMappers())
                .property(ServerProperties.WADL_FEATURE_DISABLE, true);
        return new ServletContainer(resources);
    }

    public Filter filter() {
        return filter;
    }

    /** Returns a listener that must be registered with the servlet context. It ends long polls on shutdown. */
    public ServletContextListener listener() {
        return new FetchAndLockContextListener();
    }
}
