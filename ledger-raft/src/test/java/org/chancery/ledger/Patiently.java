package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Retries and waits for tests that run voters on a machine that may be under load. */
final class Patiently {

    private static final Duration AT_MOST = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private Patiently() {}

    /** Appends the entry, retrying on transient failures. Creates exactly one leaf. */
    static Committed append(Ledger ledger, Entry entry) {
        return untilTaken(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    static List<Committed> append(Ledger ledger, List<Entry> entries) {
        return untilTaken(() -> ledger.append(entries, ledger.writableTerm().orElse(0L)));
    }

    private static <T> T untilTaken(Supplier<T> append) {
        long until = System.nanoTime() + AT_MOST.toNanos();
        while (true) {
            try {
                return append.get();
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome busy) {
                if (System.nanoTime() > until) {
                    throw busy;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    static void await(BooleanSupplier condition) {
        long until = System.nanoTime() + AT_MOST.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("in time").isLessThan(until);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
