package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests lookup of old leaves in the id file, and that a corrupt file is rebuilt from the bundles. */
class RecordIdIndexTest {

    private static final int LEAVES = RecordIdIndex.GROUP_SIZE + 2 * TiledMerkleTree.WIDTH;

    @TempDir
    private Path directory;

    private final List<UUID> ids = new ArrayList<>();
    private Path file;

    /** Time-ordered ids, which share their first bits, and random ones. */
    @BeforeEach
    void writeBundles() throws IOException {
        Random random = new Random(7);
        for (int i = 0; i < LEAVES; i++) {
            long first = i % 2 == 0 ? 0x0190_0000_0000_7000L + i : random.nextLong();
            ids.add(new UUID(first, random.nextLong()));
        }
        for (int n = 0; n < LEAVES / TiledMerkleTree.WIDTH; n++) {
            List<PrivateBundleHeader.Part> parts = new ArrayList<>();
            for (UUID id : ids.subList(n * TiledMerkleTree.WIDTH, (n + 1) * TiledMerkleTree.WIDTH)) {
                parts.add(new PrivateBundleHeader.Part(1, id, 0, PrivateBundleHeader.checksum(new byte[0])));
            }
            Path bundle = TilePath.privateParts(directory, n);
            Files.createDirectories(bundle.getParent());
            Files.write(bundle, new PrivateBundleHeader((long) n * TiledMerkleTree.WIDTH, parts).encode());
        }
        file = TilePath.ids(directory, 0);
    }

    private RecordIdIndex open() throws IOException {
        RecordIdIndex index = new RecordIdIndex(new FileSystemDiskIo(directory), directory);
        index.open(LEAVES, new TileFileReader(directory));
        return index;
    }

    private void assertFindsAll(RecordIdIndex index) {
        for (int i = 0; i < LEAVES; i++) {
            assertThat(index.find(ids.get(i)).orElse(-1L)).isEqualTo(i);
        }
        Random other = new Random(8);
        for (int i = 0; i < 10_000; i++) {
            assertThat(index.find(new UUID(other.nextLong(), other.nextLong()))).isEmpty();
        }
    }

    @Test
    void everyIdIsFoundAndNoOther() throws IOException {
        assertFindsAll(open());
        assertThat(file).exists();
        assertFindsAll(open());
    }

    @Test
    void corruptFileIsRebuilt() throws IOException {
        open();
        byte[] intact = Files.readAllBytes(file);
        for (int at : new int[] {0, 15, 16, 262_000, 700_000, intact.length - 1}) {
            byte[] altered = intact.clone();
            altered[at] ^= 1;
            Files.write(file, altered);
            assertThat(RecordIdFile.open(file)).isEmpty();
            assertFindsAll(open());
            assertThat(Files.readAllBytes(file)).isEqualTo(intact);
        }
        Files.delete(file);
        assertFindsAll(open());
        assertThat(Files.readAllBytes(file)).isEqualTo(intact);
    }

    /** Swaps two ids while keeping the checksum valid. */
    @Test
    void indexOfOtherLeavesIsReported() throws IOException {
        RecordIdIndex intact = open();
        for (int i = 0; i < LEAVES; i++) {
            intact.requireAt(ids.get(i), i);
        }
        Map<UUID, Long> swapped = new HashMap<>();
        for (int i = 0; i < RecordIdIndex.GROUP_SIZE; i++) {
            swapped.put(ids.get(i), i < 2 ? 1L - i : i);
        }
        Files.write(file, RecordIdFile.encode(0, swapped));
        RecordIdIndex index = open();
        assertThatThrownBy(() -> index.requireAt(ids.get(0), 0))
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining("do not map to leaf 0");
        index.requireAt(ids.get(2), 2);
        index.requireAt(ids.get(LEAVES - 1), LEAVES - 1);
        assertThatThrownBy(() -> index.requireAt(ids.get(LEAVES - 1), LEAVES - 2))
                .isInstanceOf(LedgerException.DamagedStore.class);
    }
}
