package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.consensus.ProposalBatcher.Request;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** I1: an append that stops waiting is reported as rejected only if its entry can never be committed. */
class LedgerAppenderTest {

    enum Reason {
        TIMEOUT,
        INTERRUPT
    }

    private final LeafDispatcher delivery = new LeafDispatcher();
    private final LedgerAppender appender = new LedgerAppender(delivery, Duration.ZERO, peer -> true);
    private final LedgerEntry entry = VoterGroupFixture.entry(UUID.randomUUID());
    private final PendingAppend wait = delivery.register(entry.id(), new AtomicBoolean());

    @ParameterizedTest
    @EnumSource
    void entryNotYetInTheRaftLogIsRejectedAndCannotEnterIt(Reason reason) {
        assertThat(stopWaiting(reason)).isInstanceOf(LedgerException.NoQuorum.class);
        assertThat(delivery.markProposed(entry.id())).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void entryInTheRaftLogHasAnUnknownOutcomeAndALateCommitReachesTheFollower(Reason reason) {
        List<UUID> followed = new ArrayList<>();
        delivery.subscribe(leaf -> followed.add(leaf.id()), () -> 0);
        assertThat(delivery.markProposed(entry.id())).isTrue();

        assertThat(stopWaiting(reason)).isInstanceOf(LedgerException.UnknownOutcome.class);

        delivery.onCommitted(new Leaf(0, 1, entry.id(), entry.publicPart(), entry.privatePart()));
        assertThat(followed).containsExactly(entry.id());
    }

    /** Returns the exception that the caller receives. */
    private Throwable stopWaiting(Reason reason) {
        Request request = new Request(null, new EntryProposal(1, entry), wait);
        boolean interrupt = reason == Reason.INTERRUPT;
        long deadline = System.nanoTime() + (interrupt ? Duration.ofMinutes(1).toNanos() : 0);
        if (interrupt) {
            Thread.currentThread().interrupt();
        }
        Throwable thrown = catchThrowable(() -> appender.awaitOutcome(request, deadline));
        assertThat(Thread.interrupted()).as("interrupt flag").isEqualTo(interrupt);
        return thrown;
    }
}
