package org.chancery.engine.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Enactments;
import org.chancery.engine.EngineException;
import org.glassfish.jersey.jackson.JacksonFeature;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.servlet.ServletContainer;
import org.operaton.bpm.engine.rest.exception.JsonMappingExceptionHandler;
import org.operaton.bpm.engine.rest.exception.JsonParseExceptionHandler;
import org.operaton.bpm.engine.rest.hal.JacksonHalJsonProvider;
import org.operaton.bpm.engine.rest.impl.FetchAndLockContextListener;
import org.operaton.bpm.engine.rest.impl.OperatonRestResources;
import org.operaton.bpm.engine.rest.mapper.JacksonConfigurator;
import org.operaton.bpm.engine.rest.mapper.MultipartPayloadProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What serves {@code /engine-rest/*}: see {@link org.chancery.engine.EngineRest}. */
public final class RestParts {

    private static final Logger LOG = LoggerFactory.getLogger(RestParts.class);

    private final RestShards shards;
    private final RestFilter filter;

    /**
     * @param cases files each application in the shard of its jurisdiction
     * @param enactments is told of whoever is refused a change of the models
     */
    public RestParts(RestShards shards, Cases cases, Enactments enactments) {
        this.shards = shards;
        this.filter = new RestFilter(shards, new RestActs(cases, shards), actor -> refused(enactments, actor));
    }

    private static void refused(Enactments enactments, Actor actor) {
        try {
            enactments.refused(actor, Enactments.Way.REST);
        } catch (EngineException unrecorded) { // the refusal stands
            LOG.warn("A rejected deployment could not be recorded: {}", unrecorded.toString());
        }
    }

    /** Operaton's resources. The engine asked last in this JVM is the one served. */
    public Servlet servlet() {
        RestEngines.serve(shards);
        ResourceConfig resources = new ResourceConfig()
                .registerClasses(OperatonRestResources.getResourceClasses())
                // Operaton's own set, but for its exception mappers: ours know the gate's refusals
                .registerClasses(Set.of(
                        JacksonConfigurator.class,
                        JsonMappingExceptionHandler.class,
                        JsonParseExceptionHandler.class,
                        MultipartPayloadProvider.class,
                        JacksonHalJsonProvider.class,
                        RestRefusals.class))
                .register(new RestFetched(shards))
                .register(JacksonFeature.withoutExceptionMappers())
                .property(ServerProperties.WADL_FEATURE_DISABLE, true);
        return new ServletContainer(resources);
    }

    public Filter filter() {
        return filter;
    }

    /** Must be told of the context's start and end: workers that wait for work are let go then. */
    public ServletContextListener listener() {
        return new FetchAndLockContextListener();
    }
}
