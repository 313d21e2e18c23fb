package org.chancery.console;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;

/** A fixed list of shards; all cases belong to the main shard. */
public record GivenShards(List<Shard> all) implements Shards {

    public static Shards only(Engine main) {
        return new GivenShards(List.of(running(MAIN, main)));
    }

    public static Shard running(String name, Engine engine) {
        return new Shard(name, List.of(), Optional.of(engine), Optional.empty());
    }

    @Override
    public Engine engine(String name) {
        return all.stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(Shard::engine)
                .orElseThrow(() -> new EngineException.NotFound("shard", name));
    }

    @Override
    public String of(String caseNumber) {
        return MAIN;
    }

    @Override
    public void add(Actor administrator, String name, Set<String> jurisdictions) {
        throw new AssertionError("they are given");
    }
}
