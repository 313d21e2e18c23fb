package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that corruption of persisted data is reported with file and offset, and the data never returned. */
class LogStoreCorruptionTest {

    private static final int LEAVES = 600;

    @TempDir
    private Path temp;

    private Path directory;

    @BeforeEach
    void fill() {
        directory = temp.resolve("store");
        try (LogStore store = open()) {
            for (int i = 0; i < LEAVES; i++) {
                append(store, i);
            }
        }
    }

    /** Opens a store that finalises each tile as soon as it is full. */
    private LogStore open() {
        return LogStore.open(
                directory, new FileSystemDiskIo(directory), new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE));
    }

    private static long append(LogStore store, int i) {
        return store.append(new UUID(5, i), 1, i, ("{\"n\":" + i + "}").getBytes(StandardCharsets.UTF_8), new byte[20]);
    }

    @Test
    void changedByteAnywhereInAnyFileIsFoundByAWholeCheck() throws IOException {
        Random random = new Random(TestSeed.get());
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (file.endsWith("lock")) {
                    continue;
                }
                byte[] intact = Files.readAllBytes(file);
                for (int n = 0; n < 25; n++) {
                    byte[] altered = intact.clone();
                    altered[random.nextInt(intact.length)] ^= (byte) (1 << random.nextInt(8));
                    Files.write(file, altered);
                    assertDamageIn(file);
                }
                Files.write(file, intact);
            }
        }
        try (LogStore store = LogStore.open(directory)) {
            store.verifyAll();
        }
    }

    @Test
    void missingOrShortenedFileIsFoundAtOpening() throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (file.endsWith("lock") || file.endsWith("synced")) {
                    continue;
                }
                byte[] intact = Files.readAllBytes(file);
                Files.delete(file);
                assertThat(openExpectingDamage().file()).isEqualTo(file.toString());
                Files.write(file, Arrays.copyOf(intact, 3));
                assertThat(openExpectingDamage().file()).isEqualTo(file.toString());
                Files.write(file, intact);
            }
        }
    }

    @Test
    void errorGivesTheOffsetOfTheDamagedFrameAndTheRemedy() throws IOException {
        Path journal = directory.resolve("journal");
        byte[] bytes = Files.readAllBytes(journal);
        int at = bytes.length / 2;
        bytes[at] ^= 1;
        Files.write(journal, bytes);
        LedgerException.DamagedStore damage = openExpectingDamage();
        assertThat(damage.file()).isEqualTo(journal.toString());
        assertThat(damage.offset()).isBetween(at - 100L, (long) at);
        assertThat(damage).hasMessageContaining("at byte " + damage.offset()).hasMessageContaining("other voters");
        assertThat(Files.readAllBytes(journal)).as("nothing was cut").isEqualTo(bytes);
    }

    @Test
    void tornEndOfAnUnsyncedJournalIsCutAndAppliedAgain() throws IOException {
        Path journal = directory.resolve("journal");
        long synced = Files.size(journal);
        Path copy = temp.resolve("killed");
        try (LogStore store = LogStore.open(directory)) {
            append(store, 600);
            append(store, 601);
            Files.copy(journal, copy);
        }
        byte[] all = Files.readAllBytes(copy);
        Files.delete(directory.resolve("synced"));
        new JournalSyncMarker(512, synced).write(new FileSystemDiskIo(directory), directory.resolve("synced"));
        for (int length = (int) synced; length <= all.length; length++) {
            Files.write(journal, Arrays.copyOf(all, length));
            // The store is in the state a killed process leaves: a normal close would have synced it.
            LogStore store = LogStore.open(directory, FaultyDisk.healthy());
            long applied = store.lastApplied().index();
            assertThat(applied).isBetween(599L, 601L);
            assertThat(store.head().size()).isEqualTo(applied + 1);
            for (int i = (int) applied + 1; i < 602; i++) {
                assertThat(append(store, i)).isEqualTo(i);
            }
            assertThat(store.head().size()).isEqualTo(602);
            store.close();
            new JournalSyncMarker(512, synced).write(new FileSystemDiskIo(directory), directory.resolve("synced"));
        }
    }

    @Test
    void corruptPrivatePartLeavesPublicPartsReadable() throws IOException {
        try (LogStore store = LogStore.open(directory)) {
            byte[] finalized = store.entries(0, 256);
            byte[] journalled = store.entries(2, LEAVES - 512);
            Path privateParts = TilePath.privateParts(directory, 0);
            byte[] corrupted = Files.readAllBytes(privateParts);
            corrupted[corrupted.length - 1] ^= 1;
            Files.write(privateParts, corrupted);
            Path journal = directory.resolve("journal");
            byte[] frames = Files.readAllBytes(journal);
            frames[frames.length - 1] ^= 1;
            Files.write(journal, frames);
            assertThatThrownBy(() -> store.leaf(255)).isInstanceOf(LedgerException.DamagedStore.class);
            assertThatThrownBy(() -> store.leaf(LEAVES - 1)).isInstanceOf(LedgerException.DamagedStore.class);
            assertThat(store.entries(0, 256)).isEqualTo(finalized);
            assertThat(store.entries(2, LEAVES - 512)).isEqualTo(journalled);
            assertThat(store.publicParts(254, LEAVES + 1)).hasSize(LEAVES - 254);
            frames[frames.length - 21] ^= 1; // the last byte of the public part
            Files.write(journal, frames);
            assertThatThrownBy(() -> store.entries(2, LEAVES - 512))
                    .isInstanceOf(LedgerException.DamagedStore.class)
                    .hasMessageContaining("leaf " + (LEAVES - 1));
            Files.delete(privateParts);
            Path entries = TilePath.entries(directory, 0);
            byte[] altered = Files.readAllBytes(entries);
            altered[altered.length - 1] ^= 1;
            Files.write(entries, altered);
            assertThatThrownBy(() -> store.entries(0, 256)).isInstanceOf(LedgerException.DamagedStore.class);
        }
    }

    @Test
    void oldJournalPutBackIsNoticed() throws IOException {
        byte[] old = Files.readAllBytes(directory.resolve("journal"));
        try (LogStore store = open()) {
            for (int i = LEAVES; i < LEAVES + 300; i++) {
                append(store, i);
            }
        }
        Files.write(directory.resolve("journal"), old);
        assertThat(openExpectingDamage()).hasMessageContaining("older journal");
    }

    /** Corruption is also detected in a frame without a leaf, while the store is open. */
    @Test
    void journalCorruptionInARunningStoreIsReported() throws IOException {
        Path journal = directory.resolve("journal");
        try (LogStore store = open()) {
            long position = Files.size(journal);
            store.markApplied(1, LEAVES);
            append(store, LEAVES + 1);
            store.verifyAll();
            byte[] intact = Files.readAllBytes(journal);
            byte[] corrupted = intact.clone();
            corrupted[(int) position + JournalFrame.PREFIX + 3] ^= 1;
            Files.write(journal, corrupted);
            LedgerException.DamagedStore damage =
                    catchThrowableOfType(LedgerException.DamagedStore.class, store::verifyAll);
            assertThat(damage).as("rot in the running store's journal").isNotNull();
            assertThat(damage.file()).isEqualTo(journal.toString());
            assertThat(damage.offset()).isEqualTo(position);
            Files.write(journal, intact);
        }
    }

    /** An attacker can recompute the checksum, but the tree still holds the original leaf hash. */
    @Test
    void replacedJournalLeafWithAValidChecksumIsNotReturned() throws IOException {
        Path journal = directory.resolve("journal");
        try (LogStore store = open()) {
            long position = Files.size(journal);
            append(store, LEAVES);
            byte[] intact = Files.readAllBytes(journal);
            byte[] other = new JournalFrame.LeafAdded(
                            new LogStore.RaftPosition(1, LEAVES),
                            1,
                            LEAVES,
                            new UUID(5, LEAVES),
                            ("{\"n\":" + (LEAVES + 1) + "}").getBytes(StandardCharsets.UTF_8),
                            new byte[20])
                    .encode();
            byte[] replaced = intact.clone();
            System.arraycopy(other, 0, replaced, (int) position, other.length);
            assertThat(replaced).hasSameSizeAs(intact);
            Files.write(journal, replaced);
            assertThatThrownBy(() -> store.leaf(LEAVES))
                    .isInstanceOf(LedgerException.DamagedStore.class)
                    .hasMessageContaining("does not match its hash in the tree");
            assertThatThrownBy(store::verifyAll)
                    .isInstanceOf(LedgerException.DamagedStore.class)
                    .hasMessageContaining("does not match its hash in the tree");
            Files.write(journal, intact);
            store.verifyAll();
        }
    }

    @Test
    void secondStoreOnTheSameDirectoryIsRejected() {
        try (LogStore store = LogStore.open(directory)) {
            assertThatThrownBy(() -> LogStore.open(directory)).isInstanceOf(LedgerException.Unavailable.class);
            assertThat(store.head().size()).isEqualTo(LEAVES);
        }
    }

    @Test
    void tooLongPartsAreRejectedAndChangeNothing() {
        try (LogStore store = LogStore.open(directory)) {
            assertThatThrownBy(() ->
                            store.append(new UUID(1, 1), 1, 9999, new byte[Ledger.MAX_PUBLIC_BYTES + 1], new byte[0]))
                    .isInstanceOf(LedgerException.TooLarge.class);
            assertThatThrownBy(() ->
                            store.append(new UUID(1, 1), 1, 9999, new byte[1], new byte[Ledger.MAX_PRIVATE_BYTES + 1]))
                    .isInstanceOf(LedgerException.TooLarge.class);
            assertThatThrownBy(() -> store.append(new UUID(1, 1), 1, 5, new byte[1], new byte[0]))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(store.head().size()).isEqualTo(LEAVES);
            assertThat(append(store, LEAVES)).isEqualTo(LEAVES);
            assertThat(store.append(
                            new UUID(1, 2),
                            1,
                            9999,
                            new byte[Ledger.MAX_PUBLIC_BYTES],
                            new byte[Ledger.MAX_PRIVATE_BYTES]))
                    .isEqualTo(LEAVES + 1);
            assertThat(store.leaf(LEAVES + 1).privatePart()).hasSize(Ledger.MAX_PRIVATE_BYTES);
        }
    }

    @Test
    void interruptedReaderDoesNotHarmTheStore() {
        try (LogStore store = LogStore.open(directory)) {
            Thread.currentThread().interrupt();
            assertThat(store.leaf(3).id()).isEqualTo(new UUID(5, 3));
            assertThat(store.leaf(599).id()).isEqualTo(new UUID(5, 599));
            append(store, LEAVES);
            store.sync();
            assertThat(Thread.interrupted()).isTrue();
            assertThat(store.leaf(LEAVES).id()).isEqualTo(new UUID(5, LEAVES));
        }
    }

    private void assertDamageIn(Path file) {
        LedgerException.DamagedStore damage = catchThrowableOfType(LedgerException.DamagedStore.class, () -> {
            try (LogStore store = LogStore.open(directory)) {
                store.verifyAll();
            }
        });
        assertThat(damage).as("damage in " + file).isNotNull();
        assertThat(damage.file()).isEqualTo(file.toString());
    }

    private LedgerException.DamagedStore openExpectingDamage() {
        return catchThrowableOfType(
                LedgerException.DamagedStore.class,
                () -> LogStore.open(directory).close());
    }

    /** An attacker who can write the journal can forge checksums, so the frame structure is validated too. */
    @Test
    void craftedFrameIsReportedWithItsPosition() throws IOException {
        Path journal = directory.resolve("journal");
        byte[] intact = Files.readAllBytes(journal);
        int second = JournalFrame.PREFIX + ByteBuffer.wrap(intact).getInt();
        byte[] header = Arrays.copyOfRange(intact, JournalFrame.PREFIX, second);
        byte[] leaf = new JournalFrame.LeafAdded(
                        new LogStore.RaftPosition(1, 1), 1, 1, new UUID(5, 1), new byte[3], new byte[3])
                .body();
        byte[] none = new JournalFrame.NoLeaf(new LogStore.RaftPosition(1, 9_999)).body();
        int partLength = 1 + JournalFrame.LeafAdded.FIXED_BYTES;
        List<byte[]> crafted = List.of(
                new byte[] {9},
                Arrays.copyOf(none, none.length - 1),
                Arrays.copyOf(none, none.length + 1),
                Arrays.copyOf(leaf, partLength),
                ByteBuffer.wrap(leaf.clone()).putInt(partLength, -1).array(),
                ByteBuffer.wrap(leaf.clone())
                        .putInt(partLength, Integer.MAX_VALUE)
                        .array(),
                Arrays.copyOf(header, header.length + 1),
                Arrays.copyOf(header, header.length - 1));
        for (byte[] body : crafted) {
            ByteBuffer altered = ByteBuffer.allocate(intact.length + 1_000);
            altered.put(intact, 0, second).put(frame(body)).put(intact, second, intact.length - second);
            Files.write(journal, Arrays.copyOf(altered.array(), altered.position()));
            LedgerException.DamagedStore damage = openExpectingDamage();
            assertThat(damage.file()).isEqualTo(journal.toString());
            assertThat(damage.offset()).isEqualTo(second);
        }
    }

    private static byte[] frame(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(4).putInt(0, body.length));
        crc.update(body);
        return ByteBuffer.allocate(JournalFrame.PREFIX + body.length)
                .putInt(body.length)
                .putInt((int) crc.getValue())
                .put(body)
                .array();
    }

    /** Overwrites leaf frames with valid frames of another type. */
    @Test
    void leavesThatWereReplacedByOtherFramesAreFoundByAWholeCheck() throws IOException {
        Path journal = directory.resolve("journal");
        try (LogStore store = LogStore.open(directory)) {
            store.verifyAll();
            byte[] bytes = Files.readAllBytes(journal);
            int from = JournalFrame.PREFIX + ByteBuffer.wrap(bytes).getInt();
            int leaf = JournalFrame.PREFIX + ByteBuffer.wrap(bytes).getInt(from);
            byte[] none = new JournalFrame.NoLeaf(new LogStore.RaftPosition(1, 1)).encode();
            ByteBuffer altered = ByteBuffer.wrap(bytes).position(from);
            for (int n = 0; n < leaf; n++) {
                altered.put(none); // in total, the length of a whole number of leaf frames
            }
            Files.write(journal, Arrays.copyOf(bytes, bytes.length));
            assertThat((altered.position() - from) % leaf).isZero();
            assertThatThrownBy(store::verifyAll)
                    .isInstanceOfSatisfying(
                            LedgerException.DamagedStore.class,
                            damage -> assertThat(damage.offset()).isEqualTo(from));
        }
    }
}
