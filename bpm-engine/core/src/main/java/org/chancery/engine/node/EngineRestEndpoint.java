package org.chancery.engine.node;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.rest.EngineRestServletSetup;
import org.chancery.engine.rest.RestCommandHandler;
import org.chancery.engine.rest.RestPath;
import org.chancery.engine.rest.RestShard;
import org.chancery.engine.rest.RestShardRegistry;

/**
 * The components that a servlet container needs to serve Operaton's REST API at {@code /engine-rest/*}. Register the
 * listener, and map the servlet and the filter to the same URLs with async support. The container's security must run
 * first and wrap the chain in {@link org.chancery.engine.api.identity.ActorContext#runAs} with the caller's actor; without
 * an actor the filter returns 401. Only one node per JVM can be served.
 *
 * @param servlet Operaton's resources
 * @param filter enforces authorisation; see {@link org.chancery.engine.rest.RestAccessPolicy} for deliberately blocked
 *     operations
 * @param listener must receive the context's start and stop events, so that long-polling workers are released
 */
public record EngineRestEndpoint(Servlet servlet, Filter filter, ServletContextListener listener) {

    /** @param engine started by {@link ShardedEngine} or {@link EngineNode} */
    public static EngineRestEndpoint of(Engine engine) {
        RestShardRegistry shards = engine instanceof ShardedEngine sharded
                ? adapt(sharded.shards())
                : RestShardRegistry.single(adapt(engine));
        EngineRestServletSetup parts =
                new EngineRestServletSetup(shards, engine.cases(), engine.service(ReleaseService.class));
        return new EngineRestEndpoint(parts.servlet(), parts.filter(), parts.listener());
    }

    /**
     * Returns the shard name that a path refers to, whether or not the shard exists.
     *
     * @param path the decoded path below {@code /engine-rest}
     */
    public static String shardForPath(String path) {
        return RestPath.parse(path).shard();
    }

    /**
     * Returns whether any node can accept the request. Applications and task commands are forwarded to the leader and
     * execute exactly once, even across a leader change.
     *
     * @param path the decoded path below {@code /engine-rest}
     */
    public static boolean isForwardedToLeader(String method, String path) {
        return RestCommandHandler.isServiceCall(method, RestPath.parse(path));
    }

    private static RestShardRegistry adapt(ShardRegistry shards) {
        return new RestShardRegistry(
                () -> shards.all().stream().map(ShardRegistry.Shard::name).toList(),
                shards::shardOf,
                name -> adapt(shards.engine(name)));
    }

    private static RestShard adapt(Engine engine) {
        if (!(engine instanceof EngineNode node)) {
            throw new IllegalArgumentException("only an engine node can serve the REST API, not " + engine.getClass());
        }
        RestShard shard = new RestShard(node.processEngine(), node.tasks(), node.disclosures());
        node.onCacheInvalidation(shard::clearCache);
        return shard;
    }
}
