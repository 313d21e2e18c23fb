package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;

class LeafDispatcherTest {

    private final List<UUID> followed = new ArrayList<>();
    private final LeafDispatcher delivery = new LeafDispatcher();

    LeafDispatcherTest() {
        delivery.subscribe(leaf -> followed.add(leaf.id()), () -> 0);
    }

    @Test
    void leafGoesToTheCallerWhoWaitsAndNotToTheFollower() throws Exception {
        Leaf leaf = leaf();
        PendingAppend wait = delivery.register(leaf.id(), new AtomicBoolean());
        delivery.onCommitted(leaf);
        assertThat(wait.await(0)).isEqualTo(new AppendResult(leaf.id(), 7, 1));
        assertThat(followed).isEmpty();
    }

    @Test
    void abandonedLeafGoesToTheFollower() {
        Leaf leaf = leaf();
        PendingAppend wait = delivery.register(leaf.id(), new AtomicBoolean());
        wait.fail(new LedgerException.UnknownOutcome(leaf.id(), new TimeoutException()));
        delivery.onCommitted(leaf);
        assertThat(followed).containsExactly(leaf.id());
        assertThatThrownBy(wait::result).isInstanceOf(LedgerException.UnknownOutcome.class);
    }

    @Test
    void withdrawnEntryNeverEntersTheLog() {
        PendingAppend wait = delivery.register(UUID.randomUUID(), new AtomicBoolean());
        assertThat(wait.withdraw()).isTrue();
        assertThat(wait.markProposed()).isFalse();
        PendingAppend proposed = delivery.register(UUID.randomUUID(), new AtomicBoolean());
        assertThat(proposed.markProposed()).isTrue();
        assertThat(proposed.withdraw()).isFalse();
        assertThat(delivery.markProposed(UUID.randomUUID())).isFalse();
    }

    @Test
    void secondCallerOfTheSameRecordJoinsTheFirst() {
        UUID id = UUID.randomUUID();
        AtomicBoolean created = new AtomicBoolean();
        PendingAppend first = delivery.register(id, created);
        assertThat(created).isTrue();
        AtomicBoolean again = new AtomicBoolean();
        assertThat(delivery.register(id, again)).isSameAs(first);
        assertThat(again).isFalse();
    }

    @Test
    void givingUpAndCommittingAtOnceEndInExactlyOneDelivery() throws Exception {
        for (int i = 0; i < 2_000; i++) {
            followed.clear();
            Leaf leaf = leaf();
            PendingAppend wait = delivery.register(leaf.id(), new AtomicBoolean());
            CyclicBarrier barrier = new CyclicBarrier(2);
            Thread log = Thread.ofVirtual().start(() -> {
                awaitBarrier(barrier);
                delivery.onCommitted(leaf);
            });
            awaitBarrier(barrier);
            wait.fail(new LedgerException.UnknownOutcome(leaf.id(), new TimeoutException()));
            delivery.unregister(leaf.id(), wait);
            log.join();
            assertThat(isCommitted(wait)).isNotEqualTo(followed.contains(leaf.id()));
        }
    }

    private static boolean isCommitted(PendingAppend wait) {
        try {
            wait.result();
            return true;
        } catch (LedgerException.UnknownOutcome e) {
            return false;
        }
    }

    private static void awaitBarrier(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static Leaf leaf() {
        return new Leaf(7, 1, UUID.randomUUID(), new byte[0], new byte[0]);
    }
}
