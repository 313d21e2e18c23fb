package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that all leaves of one Raft entry end up in the log, in order, wherever the write is interrupted. */
class LogStoreBatchTest {

    private static final long TERM = 3;

    @TempDir
    private Path temp;

    /** Truncates at, around and inside every frame. Reapplying the entry adds only the missing leaves. */
    @Test
    void batchThatWasWrittenInPartIsAppliedAgain() throws IOException {
        List<LedgerEntry> batch = new ArrayList<>(records(3, 8));
        batch.set(2, new LedgerEntry(new UUID(7, 5), new byte[10], new byte[DiskIo.BUFFER_BYTES + 1]));
        Path original = temp.resolve("whole");
        try (LogStore store = LogStore.open(original)) {
            store.append(TERM, 0, records(0, 3));
            store.sync();
            long before = Files.size(original.resolve("journal"));
            assertThat(store.append(TERM, 1, batch)).containsExactly(3L, 4L, 5L, 6L, 7L);
            long after = Files.size(original.resolve("journal"));
            for (long length : truncationPoints(before, after)) {
                Path cut = temp.resolve("cut-" + length);
                copy(original, cut, length);
                try (LogStore reopened = LogStore.open(cut)) {
                    assertThat(reopened.lastApplied().index()).isEqualTo(length == after ? 1 : 0);
                    assertThat(reopened.append(TERM, 1, batch)).containsExactly(3L, 4L, 5L, 6L, 7L);
                    assertThat(reopened.head()).as("cut at %d", length).isEqualTo(store.head());
                    assertThat(reopened.lastApplied()).isEqualTo(store.lastApplied());
                }
            }
        }
    }

    @Test
    void tilesFilledByABatchAreFinalised() throws IOException {
        Path directory = temp.resolve("sealing");
        LogStoreState.FinalizationPolicy eachTile = new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE);
        try (LogStore store = LogStore.open(directory, new FileSystemDiskIo(directory), eachTile)) {
            assertThat(store.append(TERM, 0, records(0, 600)))
                    .containsExactlyElementsOf(LongStream.range(0, 600).boxed().toList());
            assertThat(store.leaves(0, 600)).extracting(Leaf::id).containsExactlyElementsOf(ids(0, 600));
            store.verifyAll();
        }
        assertThat(Files.exists(TilePath.entries(directory, 1))).isTrue();
        try (LogStore reopened = LogStore.open(directory)) {
            assertThat(reopened.leaves(0, 700)).extracting(Leaf::id).containsExactlyElementsOf(ids(0, 600));
            assertThat(reopened.lastApplied()).isEqualTo(new LogStore.RaftPosition(TERM, 0));
        }
    }

    /** Truncates after some of the batch's tiles were finalised. Reapplying adds only the remaining leaves. */
    @Test
    void partlyFinalisedBatchIsAppliedAgain() throws IOException {
        LogStoreState.FinalizationPolicy eachTile = new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE);
        Path original = temp.resolve("whole");
        List<LedgerEntry> batch = records(3, 540);
        try (LogStore store = LogStore.open(original, new FileSystemDiskIo(original), eachTile)) {
            store.append(TERM, 0, records(0, 3));
            List<Long> indexes = store.append(TERM, 1, batch);
            byte[] journal = Files.readAllBytes(original.resolve("journal"));
            int headerEnd = JournalFrame.PREFIX + ByteBuffer.wrap(journal).getInt();
            for (long length : truncationPoints(headerEnd, journal.length)) {
                Path cut = temp.resolve("cut-" + length);
                copyAll(original, cut);
                Files.write(cut.resolve("journal"), Arrays.copyOf(journal, (int) length));
                try (LogStore reopened = LogStore.open(cut, new FileSystemDiskIo(cut), eachTile)) {
                    assertThat(reopened.size()).isBetween(512L, 540L);
                    assertThat(reopened.lastApplied().index()).isEqualTo(length == journal.length ? 1 : 0);
                    assertThat(reopened.append(TERM, 1, batch)).isEqualTo(indexes);
                    assertThat(reopened.head()).as("cut at %d", length).isEqualTo(store.head());
                    assertThat(reopened.lastApplied()).isEqualTo(store.lastApplied());
                    reopened.verifyAll();
                }
            }
        }
    }

    /** The tile exceeds the limit for a single journal read. */
    @Test
    void tileOfLargeLeavesIsFinalisedLeafByLeaf() {
        Path directory = temp.resolve("large");
        List<LedgerEntry> large = IntStream.range(0, TiledMerkleTree.WIDTH)
                .mapToObj(i -> {
                    byte[] part = new byte[Ledger.MAX_PUBLIC_BYTES];
                    Arrays.fill(part, (byte) i);
                    return new LedgerEntry(new UUID(7, i), part, Arrays.copyOf(part, 5_000 + i));
                })
                .toList();
        try (LogStore store = LogStore.open(directory)) {
            store.append(TERM, 0, large);
        }
        LogStoreState.FinalizationPolicy eachTile = new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE);
        try (LogStore store = LogStore.open(directory, new FileSystemDiskIo(directory), eachTile)) {
            store.append(TERM, 1, records(1_000, 1_001));
            store.append(TERM, 2, records(1_001, 1_001 + TiledMerkleTree.WIDTH));
            store.verifyAll();
            List<Leaf> leaves = store.leaves(0, TiledMerkleTree.WIDTH);
            for (int i = 0; i < leaves.size(); i++) {
                assertThat(leaves.get(i).publicPart()).isEqualTo(large.get(i).publicPart());
                assertThat(leaves.get(i).privatePart()).isEqualTo(large.get(i).privatePart());
            }
        }
        assertThat(TilePath.entries(directory, 0)).exists();
    }

    private static void copyAll(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    @Test
    void duplicateRecordsAddNoLeafButAdvanceTheAppliedIndex() {
        try (LogStore store = LogStore.open(temp.resolve("held"))) {
            store.append(TERM, 0, records(0, 3));
            LedgerEntry twice = records(3, 4).getFirst();
            assertThat(store.append(TERM, 1, List.of(twice, records(1, 2).getFirst(), twice)))
                    .containsExactly(3L, 1L, 3L);
            assertThat(store.size()).isEqualTo(4);
            assertThat(store.lastApplied().index()).isEqualTo(1);
            assertThat(store.append(TERM, 2, List.of())).isEmpty();
            assertThat(store.lastApplied().index()).isEqualTo(2);
            assertThatThrownBy(() ->
                            store.append(TERM, 1, List.of(twice, records(9, 10).getFirst())))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(store.size()).isEqualTo(4);
            store.append(TERM, 3, records(4, 5)); // no write was started, so the store is still usable
        }
    }

    /** Returns the positions at and around each frame's end, and a sample inside frames. */
    private static Set<Long> truncationPoints(long before, long after) {
        Set<Long> cuts = new TreeSet<>(List.of(before, after));
        for (long position = before; position <= after; position += position < before + 600 ? 1 : 4_001) {
            cuts.add(position);
        }
        LongStream.rangeClosed(after - 600, after).forEach(cuts::add);
        return cuts;
    }

    private static void copy(Path from, Path to, long journalLength) throws IOException {
        Files.createDirectory(to);
        Files.copy(from.resolve("synced"), to.resolve("synced"));
        byte[] journal = Files.readAllBytes(from.resolve("journal"));
        Files.write(to.resolve("journal"), Arrays.copyOf(journal, (int) journalLength));
    }

    private static List<LedgerEntry> records(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new LedgerEntry(
                        new UUID(7, i), ("{\"n\":" + i + "}").getBytes(StandardCharsets.US_ASCII), new byte[i % 9]))
                .toList();
    }

    private static List<UUID> ids(int from, int to) {
        return records(from, to).stream().map(LedgerEntry::id).toList();
    }
}
