package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.QuorumConfig;

/** Creates records and voter groups for tests, and retries or awaits their operations. */
final class Records {

    /** Far longer than normally needed, because the machine may be under load. */
    private static final Duration AT_MOST = Duration.ofSeconds(60);

    private Records() {}

    static Entry of(UUID id) {
        return new Entry(
                id,
                ("{\"id\":\"" + id + "\",\"v\":1}").getBytes(StandardCharsets.UTF_8),
                ("sealed " + id).getBytes(StandardCharsets.UTF_8));
    }

    /** Appends one record in the current term, retrying until it is committed, like a barrier. */
    static Committed appendSurely(Ledger ledger) {
        Entry entry = of(UUID.randomUUID());
        return surely(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    /** Appends this many records sequentially. */
    static void appendSurely(Ledger ledger, int records) {
        for (int i = 0; i < records; i++) {
            appendSurely(ledger);
        }
    }

    static byte[] createSurely(PersonKeys keys, String person) {
        return surely(() -> keys.create(person));
    }

    /** Retries an idempotent action on ledger errors until the timeout. */
    static <T> T surely(Supplier<T> act) {
        long until = System.nanoTime() + AT_MOST.toNanos();
        while (true) {
            try {
                return act.get();
            } catch (LedgerException e) {
                if (System.nanoTime() > until) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }
    }

    /** Waits until the ledger is writable and returns its term. */
    static long awaitTerm(Ledger ledger) {
        await("a leader", () -> ledger.writableTerm().isPresent());
        return ledger.writableTerm().orElseGet(() -> awaitTerm(ledger));
    }

    static LocalGroup start(Path data, int snapshotEvery) {
        return LocalGroup.start(
                new QuorumConfig("chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 0),
                new RaftSettings(snapshotEvery),
                Clock.systemUTC());
    }

    static void await(String what, BooleanSupplier condition) {
        long until = System.nanoTime() + AT_MOST.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > until) {
                throw new AssertionError("not within " + AT_MOST + ": " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(10);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    static void awaitEqualHeads(LocalGroup group) {
        await(
                "equal heads",
                () -> group.ledger("voter-1")
                                .head()
                                .equals(group.ledger("voter-2").head())
                        && group.ledger("voter-1")
                                .head()
                                .equals(group.ledger("voter-3").head()));
    }

    /** Waits until all voters have joined the subject key group and applied the same entries. */
    static void awaitEqualKeys(LocalGroup group) {
        await(
                "equal person keys",
                () -> Stream.of("voter-1", "voter-2", "voter-3")
                                .map(voter ->
                                        group.slot(voter).required().voter().persons())
                                .map(persons -> persons.getGroup().getPeers().size() + " peers, applied "
                                        + persons.getInfo().getLastAppliedIndex())
                                .distinct()
                                .count()
                        == 1);
    }
}
