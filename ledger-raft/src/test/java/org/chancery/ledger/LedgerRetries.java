package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Retries and waits for tests that run voters on a machine that may be under load. */
public final class LedgerRetries {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_DELAY = Duration.ofMillis(10);

    private LedgerRetries() {}

    /** Appends the entry, retrying on transient failures. Creates exactly one leaf. */
    public static AppendResult append(Ledger ledger, LedgerEntry entry) {
        return retry(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    public static List<AppendResult> append(Ledger ledger, List<LedgerEntry> entries) {
        return retry(() -> ledger.append(entries, ledger.writableTerm().orElse(0L)));
    }

    private static <T> T retry(Supplier<T> append) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return append.get();
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome busy) {
                if (System.nanoTime() > deadline) {
                    throw busy;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    public static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }
}
