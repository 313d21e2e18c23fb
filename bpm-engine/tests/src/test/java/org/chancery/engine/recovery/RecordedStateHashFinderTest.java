package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a starting node waits only a bounded time for a recorded state hash. */
class RecordedStateHashFinderTest {

    private static final long NEVER_REACHED = 999_999_999_999_990_000L;

    private final InMemoryLedger ledger = new InMemoryLedger();

    /** Happens after quorum loss, or when a member offers a state that cannot exist. */
    @Test
    @Timeout(60)
    @Tag(Suite.CLUSTER)
    void stopsWaitingForAStalledCopy() throws Exception {
        append();
        long inAnHour = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        assertThat(new RecordedStateHashFinder(ledger, NEVER_REACHED).await(Long.MAX_VALUE, inAnHour))
                .isEmpty();
    }

    @Test
    @Timeout(60)
    @Tag(Suite.CLUSTER)
    void stopsWaitingForAnEndlessCopy() throws Exception {
        Thread work = Thread.ofPlatform().daemon().start(() -> {
            while (!Thread.interrupted()) {
                append();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        });
        try {
            long soon = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200);
            assertThat(new RecordedStateHashFinder(ledger, NEVER_REACHED).await(Long.MAX_VALUE, soon))
                    .isEmpty();
        } finally {
            work.interrupt();
            work.join();
        }
    }

    private void append() {
        ledger.append(new LedgerEntry(UUID.randomUUID(), new byte[0], new byte[0]), 1);
    }
}
