package org.chancery.engine.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import java.util.Set;
import org.chancery.engine.Cases;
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

/** What serves {@code /engine-rest/*}: see {@link org.chancery.engine.EngineRest}. */
public final class RestParts {

    private final RestShards shards;
    private final RestFilter filter;

    /** @param cases files each application in the shard of its jurisdiction */
    public RestParts(RestShards shards, Cases cases) {
        this.shards = shards;
        this.filter = new RestFilter(shards, new RestActs(cases, shards));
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
