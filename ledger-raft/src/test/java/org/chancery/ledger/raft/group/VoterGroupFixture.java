package org.chancery.ledger.raft.group;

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
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.raft.consensus.RaftSettings;

/** Creates records and voter groups for tests, and retries or awaits their operations. */
public final class VoterGroupFixture {

    /** Far longer than normally needed, because the machine may be under load. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private VoterGroupFixture() {}

    public static LedgerEntry entry(UUID id) {
        return new LedgerEntry(
                id,
                ("{\"id\":\"" + id + "\",\"v\":1}").getBytes(StandardCharsets.UTF_8),
                ("sealed " + id).getBytes(StandardCharsets.UTF_8));
    }

    /** Appends one record in the current term, retrying until it is committed, like a barrier. */
    public static AppendResult appendWithRetry(Ledger ledger) {
        LedgerEntry entry = entry(UUID.randomUUID());
        return retry(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    /** Appends this many records sequentially. */
    public static void appendWithRetry(Ledger ledger, int records) {
        for (int i = 0; i < records; i++) {
            appendWithRetry(ledger);
        }
    }

    public static byte[] createKeyWithRetry(SubjectKeyStore keys, String subject) {
        return retry(() -> keys.create(subject));
    }

    /** Retries an idempotent action on ledger errors until the timeout. */
    public static <T> T retry(Supplier<T> action) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return action.get();
            } catch (LedgerException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }
    }

    /** Waits until the ledger is writable and returns its term. */
    public static long awaitTerm(Ledger ledger) {
        await("a leader", () -> ledger.writableTerm().isPresent());
        return ledger.writableTerm().orElseGet(() -> awaitTerm(ledger));
    }

    public static LocalVoterGroup start(Path data, int snapshotEvery) {
        return LocalVoterGroup.start(
                new LedgerNodeConfig("chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 0),
                new RaftSettings(snapshotEvery),
                Clock.systemUTC());
    }

    public static void await(String description, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not within " + TIMEOUT + ": " + description);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(10);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    public static void awaitEqualHeads(LocalVoterGroup group) {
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
    public static void awaitEqualKeys(LocalVoterGroup group) {
        await(
                "equal person keys",
                () -> Stream.of("voter-1", "voter-2", "voter-3")
                                .map(voter -> group.slot(voter)
                                        .requireRunning()
                                        .voter()
                                        .subjectKeyGroup())
                                .map(keyGroup -> keyGroup.getGroup().getPeers().size() + " peers, applied "
                                        + keyGroup.getInfo().getLastAppliedIndex())
                                .distinct()
                                .count()
                        == 1);
    }
}
