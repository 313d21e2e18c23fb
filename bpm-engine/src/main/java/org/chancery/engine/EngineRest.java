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
 * The parts that a servlet container needs to serve Operaton's REST API at {@code /engine-rest/*}: register the servlet
 * and, for the same addresses, the filter, both with asynchronous support, and the listener. The container's own
 * security must run before them and enter {@link org.chancery.engine.identity.Acting#as} with the caller's actor around
 * the chain; without an actor the filter answers 401. One node per JVM can be served.
 *
 * @param servlet Operaton's resources
 * @param filter who may do what; see {@link org.chancery.engine.rest.RestPolicy} for what is refused on purpose
 * @param listener must be told of the context's start and end: workers that wait for work are let go then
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
     * Name of the shard that an address means, whether there is such a shard or not.
     *
     * @param path below {@code /engine-rest}, decoded
     */
    public static String shardAt(String path) {
        return RestAddress.of(path).shard();
    }

    /**
     * Whether any node of a cluster can take a call: filings and acts on tasks find the leader by themselves, and act once
     * whoever leads meanwhile.
     *
     * @param path below {@code /engine-rest}, decoded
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
