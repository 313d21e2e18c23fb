package org.chancery;

import java.util.Optional;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineAvailability;
import org.chancery.engine.LeaderProbe;
import org.chancery.engine.ShardRegistry;
import org.chancery.ledger.ClusterMessaging;

/** Finds the remote leader of a shard with a {@link LeaderProbe}. */
final class ShardLeaderLocator {

    private static final String TOPIC = "executes";

    private final ShardRegistry shards;
    private final LeaderProbe probe;

    /** @param messaging the main ledger's messaging, which carries the probes of all shards */
    ShardLeaderLocator(ShardRegistry shards, ClusterMessaging messaging) {
        this.shards = shards;
        this.probe = new LeaderProbe(messaging, TOPIC, this::isLedLocally);
    }

    /**
     * Waits for any election to finish. Returns empty if this node must respond, either as leader or to report why it
     * cannot write.
     */
    Optional<String> awaitRemoteLeader(String shard) {
        return LeaderProbe.retryDuringElection(
                () -> isLedRemotely(shard),
                () -> knownLeader(shard).filter(other -> probe.isRemoteLeader(other, shard)));
    }

    /** Returns the shard's leader, as last known to this node. */
    Optional<String> knownLeader(String shard) {
        return engine(shard).flatMap(engine -> engine.ledger().messaging()).flatMap(ClusterMessaging::leader);
    }

    /** Returns whether another node leads the shard, or may be about to. */
    private boolean isLedRemotely(String shard) {
        return engine(shard)
                .filter(engine -> switch (engine.availability()) {
                    case STANDBY, NO_QUORUM, CATCHING_UP -> true;
                    case OPEN, NO_SUBJECT_KEYS, DISK_FULL, NO_DATABASE, DIVERGED -> false;
                })
                .isPresent();
    }

    private boolean isLedLocally(String shard) {
        return engine(shard)
                .map(Engine::availability)
                .filter(availability ->
                        availability == EngineAvailability.OPEN || availability == EngineAvailability.NO_SUBJECT_KEYS)
                .isPresent();
    }

    private Optional<Engine> engine(String name) {
        return shards.all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(ShardRegistry.Shard::engine);
    }
}
