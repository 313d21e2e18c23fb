package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.witness.LogView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that failures during conformance checking are reported, and retried when the log grows. */
class ConformanceWorkerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path temp;

    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final List<byte[]> entries = new CopyOnWriteArrayList<>();
    private final List<Long> checked = new ArrayList<>();
    private volatile RuntimeException unreadable;
    private final AtomicReference<RuntimeException> nextFailure = new AtomicReference<>();
    private volatile boolean outOfMemory;
    private final AtomicReference<CountDownLatch> held = new AtomicReference<>(new CountDownLatch(0));
    private ConformanceWorker worker;

    private final LogView log = new LogView() {
        @Override
        public long size() {
            return entries.size();
        }

        @Override
        public List<Hash> consistencyProof(long from, long to) {
            throw new UnsupportedOperationException("a jury reads entries only");
        }

        @Override
        public List<byte[]> entries(long from, long to) {
            if (unreadable != null) {
                throw unreadable;
            }
            RuntimeException failure = nextFailure.getAndSet(null);
            if (failure != null) {
                throw failure;
            }
            return entries.subList((int) from, (int) to);
        }
    };

    @BeforeEach
    void setUp() {
        worker = createWorker(Duration.ofHours(1));
    }

    private ConformanceWorker createWorker(Duration retryDelay) {
        return new ConformanceWorker(List.of(createAttestor("w.example")), retryDelay, Duration.ofHours(1));
    }

    private ConformanceAttestor createAttestor(String witness) {
        FileSigningKey key = FileSigningKey.open(temp.resolve(witness + ".p12"), "lawfulness", witness + "/lawfulness");
        ConformanceStatementStore files =
                new ConformanceStatementStore(temp.resolve(witness), new FileSystemDiskIo(temp));
        ConformanceChecker checker = (leaf, record) -> {
            if (outOfMemory) {
                throw new OutOfMemoryError("as a test wants it");
            }
            try {
                held.get().await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            checked.add(leaf);
            return List.of(new ConformanceFinding.Unchecked(leaf, "seen"));
        };
        return new ConformanceAttestor(
                "log.example",
                key,
                witness,
                () -> checker,
                files,
                temp.resolve("certificates"),
                new CheckerSnapshotStore(
                        temp.resolve(witness).resolve("judge"), new FileSystemDiskIo(temp), key, "log.example"),
                Clock.systemUTC());
    }

    @AfterEach
    void tearDown() {
        worker.close();
    }

    private void appendAndCosign(String entry) {
        byte[] bytes = entry.getBytes(StandardCharsets.UTF_8);
        tree.add(bytes);
        entries.add(bytes);
        worker.submit(new TreeHead(entries.size(), tree.root(entries.size())), log);
    }

    private boolean hasStatement(long size) {
        return worker.latestStatements().stream()
                .anyMatch(statement -> statement.head().size() == size);
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(end);
            Thread.sleep(10);
        }
    }

    /** A model or log can block a checker indefinitely. Checkers queued behind it are reported too. */
    @Test
    void unfinishedCheckerIsReportedAsSilent() throws Exception {
        worker.close();
        worker = new ConformanceWorker(
                List.of(createAttestor("first.example"), createAttestor("second.example")),
                Duration.ofHours(1),
                Duration.ofMillis(1));
        CountDownLatch done = new CountDownLatch(1);
        held.set(done);
        appendAndCosign("one");
        await(() -> worker.failureOrStall("first.example").isPresent());
        assertThat(worker.failureOrStall("second.example")).isPresent();
        assertThat(worker.failureOrStall("first.example").orElseThrow().permanent())
                .isFalse();
        done.countDown();
        await(() -> worker.latestStatements().size() == 2
                && worker.failureOrStall("first.example").isEmpty()
                && worker.failureOrStall("second.example").isEmpty());
    }

    @Test
    void readFailureIsReportedAndRetriedWithTheNextHead() throws Exception {
        appendAndCosign("one");
        await(() -> hasStatement(1));
        assertThat(worker.failureOrStall("w.example")).isEmpty();
        unreadable = new UncheckedIOException(new NoSuchFileException("/srv/secret/tile"));
        appendAndCosign("two");
        await(() -> worker.failureOrStall("w.example").isPresent());
        assertThat(worker.failureOrStall("w.example")).contains(new CheckerFailure("UncheckedIOException", false));
        assertThat(worker.failureOrStall("other.example")).isEmpty();
        assertThat(hasStatement(1)).isTrue();
        unreadable = null;
        appendAndCosign("three");
        await(() -> hasStatement(3) && worker.failureOrStall("w.example").isEmpty());
        assertThat(worker.latestStatements().getFirst().findings()).hasSize(3);
        assertThat(checked).containsExactly(0L, 1L, 2L);
    }

    @Test
    void idleLogIsRecheckedAutomatically() throws Exception {
        worker.close();
        worker = createWorker(Duration.ofMillis(50));
        unreadable = new UncheckedIOException(new NoSuchFileException("tile"));
        appendAndCosign("one");
        await(() -> worker.failureOrStall("w.example").isPresent());
        unreadable = null;
        await(() -> hasStatement(1) && worker.failureOrStall("w.example").isEmpty());
    }

    @Test
    void damagedStoreStopsOnlyItsChecker() throws Exception {
        worker.close();
        worker = new ConformanceWorker(
                List.of(createAttestor("first.example"), createAttestor("second.example")),
                Duration.ofMillis(50),
                Duration.ofHours(1));
        nextFailure.set(new LedgerException.DamagedStore("tile", 7, "rotten", "Put it back"));
        appendAndCosign("one");
        await(() -> hasStatement(1));
        appendAndCosign("two");
        await(() -> hasStatement(2));
        assertThat(worker.latestStatements())
                .extracting(ConformanceStatement::witness)
                .containsExactly("second.example/lawfulness");
        assertThat(worker.failureOrStall("first.example").orElseThrow().permanent())
                .isTrue();
        assertThat(worker.failureOrStall("second.example")).isEmpty();
    }

    @Test
    void jvmErrorStopsTheCheckerAndIsReported() throws Exception {
        outOfMemory = true;
        appendAndCosign("one");
        await(() -> worker.failureOrStall("w.example").isPresent());
        outOfMemory = false;
        appendAndCosign("two");
        assertThat(worker.failureOrStall("w.example")).contains(new CheckerFailure("OutOfMemoryError", true));
        assertThat(worker.latestStatements()).isEmpty();
    }
}
