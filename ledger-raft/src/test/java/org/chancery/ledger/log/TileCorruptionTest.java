package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that corruption or truncation of each type of finalised file is reported with its location. The log is long
 * enough to contain every type.
 */
class TileCorruptionTest {

    private static final int LEAVES = 65_536 + 700;
    private static final int CORRUPTED_BYTES = 12;

    @TempDir
    private static Path directory;

    private static final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @BeforeAll
    static void fill() {
        LogStoreState.FinalizationPolicy eachTile = new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE);
        try (LogStore store = LogStore.open(directory, new FileSystemDiskIo(directory), eachTile)) {
            for (int i = 0; i < LEAVES; i++) {
                byte[] record = ("{\"n\":" + i + "}").getBytes(StandardCharsets.UTF_8);
                store.append(new UUID(5, i), 1, i, record, new byte[20]);
            }
        }
    }

    /** Reports the start of the hash, since the altered byte cannot be identified. */
    @Test
    void corruptHashIsReported() throws IOException {
        for (TileFile tile : List.of(
                new TileFile(TilePath.hashes(directory, 0, 3), 3),
                new TileFile(TilePath.hashes(directory, 0, 257), 257),
                new TileFile(TilePath.hashes(directory, 1, 0), 0))) {
            for (int n = 0; n < CORRUPTED_BYTES; n++) {
                int at = random.nextInt(256 * Hash.LENGTH);
                LedgerException.DamagedStore damage = flipBitAndDetect(tile, at);
                assertThat(damage.file()).isEqualTo(tile.file().toString());
                assertThat(damage.offset()).isEqualTo(at / Hash.LENGTH * Hash.LENGTH);
            }
        }
    }

    @Test
    void corruptEntryOrPrivatePartIsReported() throws IOException {
        TileFile entries = new TileFile(TilePath.entries(directory, 200), 200);
        byte[] bundle = Files.readAllBytes(entries.file());
        int length = 2 + ("{\"n\":" + 200 * 256 + "}").length();
        for (int n = 0; n < CORRUPTED_BYTES; n++) {
            int entry = random.nextInt(bundle.length / length);
            LedgerException.DamagedStore damage =
                    flipBitAndDetect(entries, entry * length + 2 + random.nextInt(length - 2));
            assertThat(damage.file()).isEqualTo(entries.file().toString());
            assertThat(damage.offset()).isEqualTo((long) entry * length);
        }
        TileFile tileFile = new TileFile(TilePath.privateParts(directory, 100), 100);
        for (int n = 0; n < CORRUPTED_BYTES; n++) {
            int part = random.nextInt(256);
            LedgerException.DamagedStore damage =
                    flipBitAndDetect(tileFile, PrivateBundleHeader.HEADER_BYTES + part * 20 + random.nextInt(20));
            assertThat(damage.file()).isEqualTo(tileFile.file().toString());
            assertThat(damage.offset()).isEqualTo(PrivateBundleHeader.HEADER_BYTES + part * 20L);
        }
        LedgerException.DamagedStore header =
                flipBitAndDetect(tileFile, random.nextInt(PrivateBundleHeader.HEADER_BYTES));
        assertThat(header.file()).isEqualTo(tileFile.file().toString());
    }

    @Test
    void truncatedFileIsReportedWithItsLength() throws IOException {
        for (TileFile torn : List.of(
                new TileFile(TilePath.hashes(directory, 0, 256), 256),
                new TileFile(TilePath.hashes(directory, 1, 0), 0),
                new TileFile(TilePath.entries(directory, 3), 3),
                new TileFile(TilePath.privateParts(directory, 2), 2))) {
            Path file = torn.file();
            byte[] intact = Files.readAllBytes(file);
            for (int length : new int[] {0, 1, random.nextInt(intact.length), intact.length - 1}) {
                LedgerException.DamagedStore damage = overwriteAndDetect(torn, Arrays.copyOf(intact, length));
                assertThat(damage).as(file + " of " + length + " bytes").isNotNull();
                assertThat(damage.file()).isEqualTo(file.toString());
                assertThat(damage.offset()).isBetween(0L, (long) length);
            }
            Files.write(file, intact);
        }
    }

    @Test
    void laterReadsNeedOnlyTheirOwnEntryAndStillCheckIt() throws IOException {
        Path file = TilePath.entries(directory, 0);
        byte[] intact = Files.readAllBytes(file);
        int entryBytes = 2 + "{\"n\":0}".length();
        try (LogStore store = LogStore.open(directory)) {
            store.leaf(0);

            Files.write(file, Arrays.copyOf(intact, 2 * entryBytes));
            assertThat(store.leaf(1).publicPart()).asString().isEqualTo("{\"n\":1}");
            assertThatThrownBy(() -> store.leaf(2)).isInstanceOf(LedgerException.DamagedStore.class);

            byte[] altered = intact.clone();
            altered[entryBytes + 2] ^= 1;
            Files.write(file, altered);
            assertThatThrownBy(() -> store.leaf(1)).hasMessageContaining("entry 1 does not match its hash");
        } finally {
            Files.write(file, intact);
        }
    }

    @Test
    void scanReportsCorruptLengthInBundleThatWasAlreadyRead() throws IOException {
        Path file = TilePath.entries(directory, 0);
        byte[] intact = Files.readAllBytes(file);
        try (LogStore store = LogStore.open(directory)) {
            store.leaf(0);
            byte[] altered = intact.clone();
            altered[0] = 0x7f;
            Files.write(file, altered);

            assertThatThrownBy(store::verifyAll).hasMessageContaining("it is not a bundle of 256 entries");
        } finally {
            Files.write(file, intact);
        }
    }

    /** A corrupt id file is not an error: it is rebuilt from the bundles. */
    @Test
    void idIndexIsRebuilt() throws IOException {
        Path ids = TilePath.ids(directory, 0);
        byte[] intact = Files.readAllBytes(ids);
        byte[] corrupted = intact.clone();
        corrupted[random.nextInt(intact.length)] ^= 1;
        for (byte[] wrong : new byte[][] {corrupted, Arrays.copyOf(intact, 1000)}) {
            Files.write(ids, wrong);
            try (LogStore store = LogStore.open(directory)) {
                assertThat(store.find(new UUID(5, 65_000)).orElseThrow().index())
                        .isEqualTo(65_000);
            }
            assertThat(Files.readAllBytes(ids)).isEqualTo(intact);
        }
    }

    /** A file and a bundle that cannot be read without it. */
    private record TileFile(Path file, long bundle) {}

    private LedgerException.DamagedStore flipBitAndDetect(TileFile tileFile, int at) throws IOException {
        byte[] intact = Files.readAllBytes(tileFile.file());
        byte[] altered = intact.clone();
        altered[at] ^= (byte) (1 << random.nextInt(8));
        try {
            LedgerException.DamagedStore damage = overwriteAndDetect(tileFile, altered);
            assertThat(damage)
                    .as("byte " + at + " of " + tileFile.file() + ", seed " + seed)
                    .isNotNull();
            return damage;
        } finally {
            Files.write(tileFile.file(), intact);
        }
    }

    /** Returns the error from opening the store or reading the bundle. The full scan is tested elsewhere. */
    private static LedgerException.DamagedStore overwriteAndDetect(TileFile tileFile, byte[] altered)
            throws IOException {
        Files.write(tileFile.file(), altered);
        long first = tileFile.bundle() * TiledMerkleTree.WIDTH;
        return catchThrowableOfType(LedgerException.DamagedStore.class, () -> {
            try (LogStore store = LogStore.open(directory)) {
                store.leaves(first, first + TiledMerkleTree.WIDTH);
            }
        });
    }
}
