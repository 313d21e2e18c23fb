package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.Proposing.Asked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** I1: an append that stops waiting is reported as rejected only if its entry can never be committed. */
class AppendingTest {

    enum Reason {
        TIMEOUT,
        INTERRUPT
    }

    private final LeafDelivery delivery = new LeafDelivery();
    private final Appending appending = new Appending(delivery, Duration.ZERO, peer -> true);
    private final Entry entry = Records.of(UUID.randomUUID());
    private final AwaitedAppend wait = delivery.await(entry.id(), new AtomicBoolean());

    @ParameterizedTest
    @EnumSource
    void anEntryNotYetInTheRaftLogIsRefusedAndCannotEnterIt(Reason reason) {
        assertThat(stopWaiting(reason)).isInstanceOf(LedgerException.NoQuorum.class);
        assertThat(delivery.propose(entry.id())).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void anEntryInTheRaftLogHasAnUnknownOutcomeAndALateCommitReachesTheFollower(Reason reason) {
        List<UUID> followed = new ArrayList<>();
        delivery.follow(leaf -> followed.add(leaf.id()), () -> 0);
        assertThat(delivery.propose(entry.id())).isTrue();

        assertThat(stopWaiting(reason)).isInstanceOf(LedgerException.UnknownOutcome.class);

        delivery.committed(new Leaf(0, 1, entry.id(), entry.publicPart(), entry.privatePart()));
        assertThat(followed).containsExactly(entry.id());
    }

    /** Returns the exception that the caller receives. */
    private Throwable stopWaiting(Reason reason) {
        Asked asked = new Asked(null, new Proposal(1, entry), wait);
        boolean interrupt = reason == Reason.INTERRUPT;
        long deadline = System.nanoTime() + (interrupt ? Duration.ofMinutes(1).toNanos() : 0);
        if (interrupt) {
            Thread.currentThread().interrupt();
        }
        Throwable thrown = catchThrowable(() -> appending.ended(asked, deadline));
        assertThat(Thread.interrupted()).as("interrupt flag").isEqualTo(interrupt);
        return thrown;
    }
}
