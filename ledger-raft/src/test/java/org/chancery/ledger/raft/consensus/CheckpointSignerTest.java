package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointSignerTest {

    private static final int LEAVES = 2_000;

    @TempDir
    Path directory;

    private final AtomicInteger signed = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private LogStore store;
    private CheckpointSigner signer;

    @BeforeEach
    void open() {
        store = LogStore.open(directory.resolve("store"));
        LogSigningKeys key = LogSigningKeys.open(directory.resolve("log.p12"), "chancery.test/main");
        signer = new CheckpointSigner(
                () -> key, store, directory.resolve("checkpoint"), countingClock(), checkpoint -> {});
    }

    /** Counts signatures: each one reads the clock exactly once. */
    private Clock countingClock() {
        InstantSource source = () -> {
            signed.incrementAndGet();
            switch (failures.getAndUpdate(left -> Math.max(0, left - 1))) {
                case 0 -> {}
                case 1 -> throw new IllegalStateException("as if the clock failed");
                default -> throw new OutOfMemoryError("as if there were too little of it for a while");
            }
            return Clock.systemUTC().instant();
        };
        return source.withZone(ZoneOffset.UTC);
    }

    @AfterEach
    void close() {
        signer.close();
        store.close();
    }

    @Test
    void leavesInQuickSuccessionShareSignaturesAndEveryLeafGetsOne() {
        long start = System.nanoTime();
        for (int i = 0; i < LEAVES; i++) {
            append();
        }
        VoterGroupFixture.await(
                "a checkpoint of all leaves", () -> signer.latest().head().equals(store.head()));
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        assertThat(signed.get()).isLessThan(LEAVES);
        // One at startup, plus one per batch.
        assertThat(signed.get()).isBetween(2, 3 + (int) (millis / 50));
    }

    @Test
    void waitingForALeafReturnsACheckpointThatCoversIt() {
        append();
        assertThat(signer.awaitCovering(1, 20_000).head()).isEqualTo(store.head());
        append();
        assertThat(signer.awaitCovering(2, 20_000).head()).isEqualTo(store.head());
        VoterGroupFixture.await(
                "written",
                () -> read(directory.resolve("checkpoint"))
                        .equals(signer.latest().note()));
    }

    @Test
    void missingLeafHasNoCheckpoint() {
        assertThatThrownBy(() -> signer.awaitCovering(1, 60))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("1 leaves");
    }

    /** A side ledger may start while the node is still waiting for the log key. */
    @Test
    void withoutAKeyItStartsAndSignsOnceThereIsOne() {
        AtomicReference<Optional<LogSigningKeys>> later = new AtomicReference<>(Optional.empty());
        Supplier<LogSigningKeys> key =
                () -> later.get().orElseThrow(() -> new LedgerException.Unavailable("no key yet", null));
        try (CheckpointSigner keyless =
                new CheckpointSigner(key, store, directory.resolve("other"), countingClock(), checkpoint -> {})) {
            assertThatThrownBy(keyless::latest)
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("is waiting for the log's key");
            later.set(Optional.of(LogSigningKeys.open(directory.resolve("side.p12"), "chancery.test/side")));
            append();
            keyless.onLeafAdded();
            assertThat(keyless.awaitCovering(1, 20_000).head()).isEqualTo(store.head());
        }
    }

    @Test
    void lastLeavesAreSignedOnClose() {
        append();
        append();
        signer.close();
        assertThat(signer.latest().head()).isEqualTo(store.head());
    }

    @Test
    void failedSignatureIsRetriedWithoutANewLeaf() {
        failures.set(2);
        append();
        VoterGroupFixture.await("signed", () -> signer.latest().head().equals(store.head()));
        assertThat(failures.get()).isZero();
    }

    @Test
    void fullDiskDelaysOnlyTheCheckpointFile() throws Exception {
        Path file = directory.resolve("checkpoint");
        Path unfinished = directory.resolve("checkpoint.new");
        Path obstacle = file.resolve("as-if-the-disk-were-full");
        Files.delete(file);
        Files.createDirectories(obstacle);
        append();
        assertThat(signer.awaitCovering(1, 20_000).head()).isEqualTo(store.head());
        VoterGroupFixture.await("tried", () -> Files.exists(unfinished));
        Files.setLastModifiedTime(unfinished, FileTime.fromMillis(0));
        VoterGroupFixture.await("tried again", () -> unfinished.toFile().lastModified() > 0);
        Files.delete(obstacle);
        Files.delete(file);
        VoterGroupFixture.await(
                "written",
                () -> Files.exists(file) && read(file).equals(signer.latest().note()));
        // One at startup and one for the leaf: retrying the write does not sign again.
        assertThat(signed.get()).isEqualTo(2);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void append() {
        long next = store.head().size();
        store.append(UUID.randomUUID(), 1, next + 1, new byte[] {'{', '}'}, new byte[] {(byte) next});
        signer.onLeafAdded();
    }
}
