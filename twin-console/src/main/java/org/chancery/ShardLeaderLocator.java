package org.chancery;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineAvailability;
import org.chancery.engine.ShardRegistry;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;

/**
 * Finds the remote leader of a shard. A request sent to a dead leader has an unknown outcome, so the leader is probed
 * first; the probe is safe to retry until an election finishes.
 */
final class ShardLeaderLocator {

    private static final String TOPIC = "executes";
    private static final byte[] YES = {1};
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ShardRegistry shards;
    private final ClusterMessaging messaging;

    /** @param messaging the main ledger's messaging, which carries the probes of all shards */
    ShardLeaderLocator(ShardRegistry shards, ClusterMessaging messaging) {
        this.shards = shards;
        this.messaging = messaging;
        messaging.registerHandler(
                TOPIC, name -> isLedLocally(new String(name, StandardCharsets.UTF_8)) ? YES : new byte[] {0});
    }

    /**
     * Waits for any election to finish. Returns empty if this node must respond, either as leader or to report why it
     * cannot write.
     */
    Optional<String> awaitRemoteLeader(String shard) {
        long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
        while (isLedRemotely(shard)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            Optional<String> leader = knownLeader(shard).filter(other -> confirmLeadership(other, shard));
            if (leader.isPresent()) {
                return leader;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return Optional.empty();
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
                    case OPEN, NO_PERSON_KEYS, DISK_FULL, NO_DATABASE, DIVERGED -> false;
                })
                .isPresent();
    }

    private boolean confirmLeadership(String leader, String shard) {
        try {
            return !leader.equals(messaging.self())
                    && Arrays.equals(
                            YES,
                            messaging.request(leader, TOPIC, shard.getBytes(StandardCharsets.UTF_8), RESPONSE_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    private boolean isLedLocally(String shard) {
        return engine(shard)
                .map(Engine::availability)
                .filter(availability ->
                        availability == EngineAvailability.OPEN || availability == EngineAvailability.NO_PERSON_KEYS)
                .isPresent();
    }

    private Optional<Engine> engine(String name) {
        return shards.all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(ShardRegistry.Shard::engine);
    }
}
