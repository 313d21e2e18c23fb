package org.chancery.engine;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import org.chancery.engine.rest.RestActs;
import org.chancery.engine.rest.RestAddress;
import org.chancery.engine.rest.RestParts;
import org.chancery.engine.rest.RestShard;
import org.chancery.engine.rest.RestShards;

/**
 * The components that a servlet container needs to serve Operaton's REST API at {@code /engine-rest/*}. Register the
 * listener, and map the servlet and the filter to the same URLs with async support. The container's security must run
 * first and wrap the chain in {@link org.chancery.engine.identity.Acting#as} with the caller's actor; without an actor
 * the filter returns 401. Only one node per JVM can be served.
 *
 * @param servlet Operaton's resources
 * @param filter enforces authorisation; see {@link org.chancery.engine.rest.RestPolicy} for deliberately blocked
 *     operations
 * @param listener must receive the context's start and stop events, so that long-polling workers are released
 */
public record EngineRest(Servlet servlet, Filter filter, ServletContextListener listener) {

    /** @param engine started by {@link ShardedEngine} or {@link EngineNode} */
    public static EngineRest of(Engine engine) {
        RestShards shards =
                engine instanceof ShardedEngine sharded ? served(sharded.shards()) : RestShards.only(served(engine));
        RestParts parts =
                new RestParts(shards, engine.cases(), engine.workbench().enactments());
        return new EngineRest(parts.servlet(), parts.filter(), parts.listener());
    }

    /**
     * Returns the shard name that a path refers to, whether or not the shard exists.
     *
     * @param path the decoded path below {@code /engine-rest}
     */
    public static String shardAt(String path) {
        return RestAddress.of(path).shard();
    }

    /**
     * Returns whether any node can accept the request. Applications and task commands are forwarded to the leader and
     * execute exactly once, even across a leader change.
     *
     * @param path the decoded path below {@code /engine-rest}
     */
    public static boolean findsLeader(String method, String path) {
        return RestActs.goesToFaces(method, RestAddress.of(path));
    }

    private static RestShards served(Shards shards) {
        return new RestShards(
                () -> shards.all().stream().map(Shards.Shard::name).toList(),
                shards::of,
                name -> served(shards.engine(name)));
    }

    private static RestShard served(Engine engine) {
        if (!(engine instanceof EngineNode node)) {
            throw new IllegalArgumentException("only an engine node can serve the REST API, not " + engine.getClass());
        }
        RestShard shard = new RestShard(node.processEngine(), node.tasks());
        node.onForget(shard::forget);
        return shard;
    }
}
