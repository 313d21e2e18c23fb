package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FaultyDisk;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.witness.LogView;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a checker resumed from its last snapshot reports the same findings as a full run. A torn, altered or
 * foreign snapshot is ignored, and the whole log is read again.
 */
class CheckerSnapshotTest {

    private static final String ORIGIN = "log.example";
    private static final int[] SNAPSHOT_SIZES = {4, 7};

    @TempDir
    private Path temp;

    private final List<String> entries = new ArrayList<>();
    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final List<Long> checked = new ArrayList<>();
    private Instant now = Instant.parse("2026-11-24T01:00:00Z");
    private FileSigningKey key;

    private final LogView log = new LogView() {
        @Override
        public long size() {
            return entries.size();
        }

        @Override
        public List<Hash> consistencyProof(long from, long to) {
            return tree.consistency((int) from, (int) to);
        }

        @Override
        public List<byte[]> entries(long from, long to) {
            return entries.subList((int) from, (int) Math.min(to, from + 2)).stream()
                    .map(entry -> entry.getBytes(StandardCharsets.UTF_8))
                    .toList();
        }
    };

    @BeforeEach
    void setUp() {
        key = key("own");
        append("a", "b", "a", "c", "a", "b", "d", "c", "a", "b", "e", "a");
    }

    private FileSigningKey key(String name) {
        return FileSigningKey.open(temp.resolve(name + ".p12"), "lawfulness", "w.example/lawfulness");
    }

    private void append(String... more) {
        for (String entry : more) {
            entries.add(entry);
            tree.add(entry.getBytes(StandardCharsets.UTF_8));
        }
    }

    private TreeHead head(long size) {
        return new TreeHead(size, tree.root((int) size));
    }

    private CheckerSnapshotStore snapshotStore(Path storage, DiskIo disk) {
        return new CheckerSnapshotStore(storage, disk, key, ORIGIN);
    }

    private CheckerSnapshotStore snapshotStore(Path storage) {
        return snapshotStore(storage, new FileSystemDiskIo(storage));
    }

    private Optional<ConformanceSession> resume(CheckerSnapshotStore storage, long size) {
        return ConformanceSession.resume(() -> new CountingConformanceChecker("1", checked), storage, head(size), log);
    }

    /** Saves snapshots at {@link #SNAPSHOT_SIZES}, then reads one more entry. */
    private void saveSnapshots(CheckerSnapshotStore storage) throws IOException {
        try (ConformanceSession session =
                ConformanceSession.start(new CountingConformanceChecker("1", checked), storage)) {
            for (int size : SNAPSHOT_SIZES) {
                session.checkUpTo(size, log, () -> true);
                session.save();
            }
            session.checkUpTo(SNAPSHOT_SIZES[1] + 1, log, () -> true);
        }
    }

    @Test
    void newCheckerResumesFromTheSavedState() throws IOException {
        CheckerSnapshotStore storage = snapshotStore(temp.resolve("judge"));
        saveSnapshots(storage);
        checked.clear();
        try (ConformanceSession session = resume(storage, 12).orElseThrow()) {
            assertThat(session.head()).isEqualTo(head(7));
            session.checkUpTo(12, log, () -> true);
            assertThat(checked).containsExactly(7L, 8L, 9L, 10L, 11L);
            assertThat(session.findings()).isEqualTo(CountingConformanceChecker.expected(entries));
            assertThat(session.head()).isEqualTo(head(12));
            session.save();
        }
        try (ConformanceSession again = resume(storage, 12).orElseThrow()) {
            assertThat(again.findings()).isEqualTo(CountingConformanceChecker.expected(entries));
        }
    }

    /** Crashes before and after every disk operation, with and without power loss. */
    @Test
    void stateIsSavedAtomically() throws IOException {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        int crashes = 0;
        List<String> steps = new ArrayList<>();
        for (int crashAt = 1; ; crashAt++) {
            boolean crashed = false;
            for (FaultyDisk.Fault fault : List.of(
                    new FaultyDisk.Fault.NotDone(), new FaultyDisk.Fault.Done(), new FaultyDisk.Fault.Torn(9))) {
                for (boolean powerLost : new boolean[] {false, true}) {
                    FaultyDisk disk = new FaultyDisk(crashAt, fault);
                    Path storage = temp.resolve(crashAt + fault.getClass().getSimpleName() + powerLost);
                    int saved = saveUntilCrash(snapshotStore(storage, disk));
                    if (saved < 0) {
                        continue;
                    }
                    crashed = true;
                    crashes++;
                    steps.add(disk.lastStep());
                    if (powerLost) {
                        disk.losePower(random);
                    }
                    assertThat(recoverAndVerify(snapshotStore(storage, FaultyDisk.healthy())))
                            .as("seed %d, %s, %s, power lost: %s", seed, disk.lastStep(), fault, powerLost)
                            .isIn(saved == 0 ? 0L : SNAPSHOT_SIZES[saved - 1], (long)
                                    SNAPSHOT_SIZES[Math.min(saved, 1)]);
                }
            }
            if (!crashed) {
                break;
            }
        }
        System.out.println("CheckerSnapshotTest: " + crashes + " deaths");
        assertThat(steps).contains("rename to memory", "sync records-1", "write records-1", "sync memory.tmp");
    }

    /** @return the number of snapshots saved before the crash, or -1 if there was no crash */
    private int saveUntilCrash(CheckerSnapshotStore storage) {
        int saved = 0;
        try (ConformanceSession session =
                ConformanceSession.start(new CountingConformanceChecker("1", checked), storage)) {
            for (int size : SNAPSHOT_SIZES) {
                session.checkUpTo(size, log, () -> true);
                if (!session.findings()
                        .equals(CountingConformanceChecker.expected(entries).subList(0, size))) {
                    return saved; // this checker cannot work without its state store
                }
                session.save();
                saved++;
            }
            session.checkUpTo(SNAPSHOT_SIZES[1] + 1, log, () -> true);
            return -1;
        } catch (IOException | LedgerException dead) {
            return saved;
        }
    }

    /** Returns the size at which a new session resumes, and asserts that its final findings are correct. */
    private long recoverAndVerify(CheckerSnapshotStore storage) {
        Optional<ConformanceSession> found = resume(storage, 12);
        long size = found.map(session -> session.head().size()).orElse(0L);
        try (ConformanceSession session = found.orElseGet(
                () -> ConformanceSession.start(new CountingConformanceChecker("1", checked), storage))) {
            session.checkUpTo(12, log, () -> true);
            assertThat(session.findings()).isEqualTo(CountingConformanceChecker.expected(entries));
        }
        return size;
    }

    @Test
    void flippedByteOrACutFileIsNotUsed() throws IOException {
        Path storage = temp.resolve("judge");
        saveSnapshots(snapshotStore(storage));
        for (String name : List.of("memory", "records-1")) {
            Path file = storage.resolve(name);
            byte[] genuine = Files.readAllBytes(file);
            int signedLength = name.equals("memory") ? genuine.length : recordBytes(SNAPSHOT_SIZES[1]);
            assertThat(genuine.length).isGreaterThanOrEqualTo(signedLength);
            for (int at = 0; at < signedLength; at++) {
                byte[] altered = genuine.clone();
                altered[at] ^= 0x10;
                Files.write(file, altered);
                assertThat(resume(snapshotStore(storage), 12))
                        .as(name + " " + at)
                        .isEmpty();
                Files.write(file, Arrays.copyOf(genuine, at));
                assertThat(resume(snapshotStore(storage), 12))
                        .as(name + " cut at " + at)
                        .isEmpty();
            }
            Files.write(file, genuine);
            try (ConformanceSession whole = resume(snapshotStore(storage), 12).orElseThrow()) {
                assertThat(whole.head()).isEqualTo(head(7));
            }
            Files.write(file, genuine);
        }
        Files.delete(storage.resolve("records-1"));
        assertThat(resume(snapshotStore(storage), 12)).isEmpty();
    }

    /** Each record of this checker consists of a length, a key and two numbers. */
    private static int recordBytes(int size) {
        return size * (Integer.BYTES + CheckerRecordIndex.KEY_BYTES + 2 * Long.BYTES);
    }

    @Test
    void anotherCheckersStateIsIgnored() throws IOException {
        Path storage = temp.resolve("judge");
        saveSnapshots(snapshotStore(storage));
        CheckerSnapshotStore own = snapshotStore(storage);
        assertThat(ConformanceSession.resume(() -> new CountingConformanceChecker("2", checked), own, head(12), log))
                .as("other rules")
                .isEmpty();
        assertThat(resume(new CheckerSnapshotStore(storage, new FileSystemDiskIo(storage), key, "other.example"), 12))
                .as("another log")
                .isEmpty();
        assertThat(resume(new CheckerSnapshotStore(storage, new FileSystemDiskIo(storage), key("other"), ORIGIN), 12))
                .as("another key")
                .isEmpty();
        assertThat(resume(own, 6)).as("more than was cosigned").isEmpty();
        entries.clear();
        ReferenceMerkleTree other = new ReferenceMerkleTree();
        for (String entry : List.of("a", "b", "a", "x", "a", "b", "d", "c")) {
            other.add(entry.getBytes(StandardCharsets.UTF_8));
        }
        LogView rewritten = new LogView() {
            @Override
            public long size() {
                return 8;
            }

            @Override
            public List<Hash> consistencyProof(long from, long to) {
                return other.consistency((int) from, (int) to);
            }

            @Override
            public List<byte[]> entries(long from, long to) {
                throw new AssertionError("nothing is read");
            }
        };
        for (int size : new int[] {7, 8}) {
            TreeHead head = new TreeHead(size, other.root(size));
            assertThat(ConformanceSession.resume(
                            () -> new CountingConformanceChecker("1", checked), own, head, rewritten))
                    .as("a log with another beginning, of " + size)
                    .isEmpty();
        }
        assertThat(resume(own, 12)).as("what was refused stays as it was").isPresent();
    }

    @Test
    void alteredStateRecordCausesAFullRecheck() throws IOException {
        ConformanceAttestor attestor = createAttestor();
        attestor.attest(head(7), log);
        Path records = temp.resolve("judge/records-1");
        byte[] altered = Files.readAllBytes(records);
        altered[recordBytes(5) - 1] ^= 1; // the latest record for "a"
        Files.write(records, altered);
        assertThatThrownBy(() -> attestor.attest(head(12), log)).isInstanceOf(LedgerException.Unavailable.class);
        now = now.plusSeconds(11);
        checked.clear();
        attestor.attest(head(12), log);
        assertThat(checked).startsWith(0L, 1L).hasSize(12);
        assertThat(attestor.latestStatement().orElseThrow().findings())
                .isEqualTo(CountingConformanceChecker.expected(entries));
        attestor.close();
    }

    @Test
    void stateIsSavedEveryMinuteAndOnClose() throws IOException {
        ConformanceAttestor attestor = createAttestor();
        attestor.attest(head(3), log);
        assertThat(temp.resolve("judge/memory")).doesNotExist();
        now = now.plusSeconds(60);
        attestor.attest(head(5), log);
        assertThat(temp.resolve("judge/memory")).exists();
        attestor.attest(head(7), log);
        checked.clear();
        try (ConformanceAttestor next = createAttestor()) {
            next.attest(head(8), log);
            assertThat(checked).as("as after a crash").containsExactly(5L, 6L, 7L);
        }
        checked.clear();
        try (ConformanceAttestor next = createAttestor()) {
            next.attest(head(8), log);
            assertThat(checked).isEmpty();
            next.attest(head(12), log);
            assertThat(checked).containsExactly(8L, 9L, 10L, 11L);
            assertThat(next.latestStatement().orElseThrow().findings())
                    .isEqualTo(CountingConformanceChecker.expected(entries));
        }
    }

    private ConformanceAttestor createAttestor() {
        Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
        ConformanceStatementStore files =
                new ConformanceStatementStore(temp.resolve("log"), new FileSystemDiskIo(temp));
        return new ConformanceAttestor(
                ORIGIN,
                key,
                "w.example",
                () -> new CountingConformanceChecker("1", checked),
                files,
                temp.resolve("certificates"),
                snapshotStore(temp.resolve("judge")),
                clock);
    }

    @Test
    void nothingIsLeftBehind() throws IOException {
        Path storage = temp.resolve("judge");
        saveSnapshots(snapshotStore(storage));
        saveSnapshots(snapshotStore(storage));
        try (Stream<Path> files = Files.list(storage)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("memory", "records-2");
        }
    }
}
