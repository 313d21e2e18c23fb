package org.chancery.console;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;

/** A fixed list of shards; all cases belong to the main shard. */
public record FakeShardRegistry(List<Shard> all) implements ShardRegistry {

    public static ShardRegistry only(Engine main) {
        return new FakeShardRegistry(List.of(running(MAIN, main)));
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
    public String shardOf(String caseNumber) {
        return MAIN;
    }

    @Override
    public void add(Actor administrator, String name, Set<String> jurisdictions) {
        throw new AssertionError("they are given");
    }
}
