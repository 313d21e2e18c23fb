package org.chancery.engine.rest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.chancery.engine.Shards;
import org.operaton.bpm.engine.ProcessEngine;

/** The shards served over REST. Each is opened on first use. */
public final class RestShards {

    private final Supplier<List<String>> names;
    private final UnaryOperator<String> ofCase;
    private final Function<String, RestShard> opening;
    private final Map<String, RestShard> opened = new ConcurrentHashMap<>();

    /**
     * @param ofCase maps a case number to its shard name
     * @param opening may block or throw, like {@link Shards#engine}
     */
    public RestShards(Supplier<List<String>> names, UnaryOperator<String> ofCase, Function<String, RestShard> opening) {
        this.names = names;
        this.ofCase = ofCase;
        this.opening = opening;
    }

    public static RestShards only(RestShard main) {
        return new RestShards(() -> List.of(Shards.MAIN), number -> Shards.MAIN, name -> main);
    }

    List<String> names() {
        return names.get();
    }

    String ofCase(String number) {
        return ofCase.apply(number);
    }

    RestShard named(String name) {
        if (!opened.containsKey(name)) { // no lock, so a shard that fails to start does not block others
            opened.putIfAbsent(name, opening.apply(name));
        }
        return opened.get(name);
    }

    /** Finds an engine by shard name, as clients use, or by engine name, as Operaton's resources use internally. */
    Optional<ProcessEngine> engine(String name) {
        return names().contains(name)
                ? Optional.of(named(name).engine())
                : opened.values().stream()
                        .map(RestShard::engine)
                        .filter(engine -> engine.getName().equals(name))
                        .findFirst();
    }
}
