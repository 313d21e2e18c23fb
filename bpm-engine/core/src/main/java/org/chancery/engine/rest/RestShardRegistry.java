package org.chancery.engine.rest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.node.ShardRegistry;
import org.operaton.bpm.engine.ProcessEngine;

/** The shards served over REST. Each is opened on first use. */
public final class RestShardRegistry {

    private final Supplier<List<String>> names;
    private final UnaryOperator<String> shardOfCase;
    private final Function<String, RestShard> factory;
    private final Map<String, RestShard> opened = new ConcurrentHashMap<>();

    /**
     * @param shardOfCase maps a case number to its shard name
     * @param factory may block or throw, like {@link ShardRegistry#engine}
     */
    public RestShardRegistry(
            Supplier<List<String>> names, UnaryOperator<String> shardOfCase, Function<String, RestShard> factory) {
        this.names = names;
        this.shardOfCase = shardOfCase;
        this.factory = factory;
    }

    public static RestShardRegistry single(RestShard main) {
        return new RestShardRegistry(() -> List.of(ShardRegistry.MAIN), number -> ShardRegistry.MAIN, name -> main);
    }

    List<String> names() {
        return names.get();
    }

    String shardOfCase(String number) {
        return shardOfCase.apply(number);
    }

    RestShard get(String name) {
        if (!opened.containsKey(name)) { // no lock, so a shard that fails to start does not block others
            opened.putIfAbsent(name, factory.apply(name));
        }
        return opened.get(name);
    }

    /** Finds an engine by shard name, as clients use, or by engine name, as Operaton's resources use internally. */
    Optional<ProcessEngine> findEngine(String name) {
        return names().contains(name)
                ? Optional.of(get(name).engine())
                : opened.values().stream()
                        .map(RestShard::engine)
                        .filter(engine -> engine.getName().equals(name))
                        .findFirst();
    }
}
