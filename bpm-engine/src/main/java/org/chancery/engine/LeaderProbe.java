package org.chancery.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;

/**
 * Finds a live leader for a write that is not a {@link Command}. Such a write is not deduplicated, so it has an unknown
 * outcome if it is sent to a dead leader. The leader is therefore probed first; the probe is safe to retry until an
 * election finishes.
 */
public final class LeaderProbe {

    private static final byte[] YES = {1};
    private static final byte[] NO = {0};
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final ClusterMessaging members;
    private final String topic;

    /** @param leadsLocally answers other members' probes: whether this node accepts writes to the named ledger */
    public LeaderProbe(ClusterMessaging members, String topic, Predicate<String> leadsLocally) {
        this.members = members;
        this.topic = topic;
        members.registerHandler(topic, name -> leadsLocally.test(new String(name, UTF_8)) ? YES : NO);
    }

    /** Returns whether the member is another node and confirms that it accepts writes to the named ledger. */
    public boolean isRemoteLeader(String member, String ledger) {
        try {
            return !member.equals(members.self())
                    && Arrays.equals(YES, members.request(member, topic, ledger.getBytes(UTF_8), RESPONSE_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    /** Repeats an attempt until it has a result. Returns empty on timeout or interrupt, or once it is not needed. */
    public static <T> Optional<T> retryDuringElection(BooleanSupplier needed, Supplier<Optional<T>> attempt) {
        long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
        while (needed.getAsBoolean()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            Optional<T> result = attempt.get();
            if (result.isPresent()) {
                return result;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        return Optional.empty();
    }
}
