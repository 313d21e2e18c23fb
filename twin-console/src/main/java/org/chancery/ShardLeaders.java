package org.chancery;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;

/**
 * Finds the remote leader of a shard. A request sent to a dead leader has an unknown outcome, so the leader is probed
 * first; the probe is safe to retry until an election finishes.
 */
final class ShardLeaders {

    private static final String TOPIC = "executes";
    private static final byte[] YES = {1};
    private static final Duration ELECTION = Duration.ofSeconds(10);
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    private final Shards shards;
    private final Members members;

    /** @param members the main ledger's messaging, which carries the probes of all shards */
    ShardLeaders(Shards shards, Members members) {
        this.shards = shards;
        this.members = members;
        members.answer(TOPIC, name -> executes(new String(name, StandardCharsets.UTF_8)) ? YES : new byte[] {0});
    }

    /**
     * Waits for any election to finish. Returns empty if this node must respond, either as leader or to report why it
     * cannot write.
     */
    Optional<String> awaitOther(String shard) {
        long end = System.nanoTime() + ELECTION.toNanos();
        while (isAnothers(shard)
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted()) {
            Optional<String> leader = named(shard).filter(other -> saysSo(other, shard));
            if (leader.isPresent()) {
                return leader;
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
        return Optional.empty();
    }

    /** Returns the shard's leader, as last known to this node. */
    Optional<String> named(String shard) {
        return engine(shard).flatMap(engine -> engine.ledger().members()).flatMap(Members::leader);
    }

    /** Returns whether another node leads the shard, or may be about to. */
    private boolean isAnothers(String shard) {
        return engine(shard)
                .filter(engine -> switch (engine.availability()) {
                    case STANDBY, NO_QUORUM, CATCHING_UP -> true;
                    case OPEN, NO_PERSON_KEYS, DISK_FULL, NO_DATABASE, DIVERGED -> false;
                })
                .isPresent();
    }

    private boolean saysSo(String leader, String shard) {
        try {
            return !leader.equals(members.self())
                    && Arrays.equals(YES, members.ask(leader, TOPIC, shard.getBytes(StandardCharsets.UTF_8), ANSWER));
        } catch (LedgerException away) {
            return false;
        }
    }

    private boolean executes(String shard) {
        return engine(shard)
                .map(Engine::availability)
                .filter(now -> now == Availability.OPEN || now == Availability.NO_PERSON_KEYS)
                .isPresent();
    }

    private Optional<Engine> engine(String name) {
        return shards.all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(Shards.Shard::engine);
    }
}
