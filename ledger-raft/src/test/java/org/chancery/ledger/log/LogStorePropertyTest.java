package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks random appends, duplicates, entries without a leaf, syncs and reopens against a list and
 * {@link ReferenceMerkleTree}. Each reopen uses a new random finalisation policy.
 */
class LogStorePropertyTest {

    private static final int STEPS = 1500;

    @TempDir
    private Path directory;

    private final Random random = new Random(TestSeed.get());
    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final List<Leaf> leaves = new ArrayList<>();
    private LogStore.RaftPosition applied = LogStore.RaftPosition.NONE;

    @Test
    void agreesWithTheOracleThroughAppendsAndReopenings() {
        LogStore store = open();
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(40)) {
                case 0 -> {
                    store.close();
                    store = open();
                }
                case 1 -> store.sync();
                case 2, 3 -> applyWithoutLeaf(store);
                case 4, 5 -> repeatId(store);
                case 6, 7 -> repeatEntry(store);
                default -> append(store);
            }
            assertThat(store.head().size()).isEqualTo(leaves.size());
            assertThat(store.lastApplied()).isEqualTo(applied);
            if (step % 25 == 0) {
                compare(store);
            }
        }
        compareEveryLeaf(store);
        store.verifyAll();
        store.close();
    }

    private LogStore open() {
        LogStoreState.FinalizationPolicy finalization = new LogStoreState.FinalizationPolicy(
                1 + random.nextInt(4), random.nextBoolean() ? Long.MAX_VALUE : 100_000);
        return LogStore.open(directory, new FileSystemDiskIo(directory), finalization);
    }

    private void append(LogStore store) {
        advance();
        UUID id = new UUID(random.nextLong(), random.nextLong());
        byte[] publicPart = bytes(random.nextInt(300));
        byte[] privatePart = bytes(random.nextInt(400));
        long index = store.append(id, applied.term(), applied.index(), publicPart, privatePart);
        assertThat(index).isEqualTo(leaves.size());
        leaves.add(new Leaf(index, applied.term(), id, publicPart, privatePart));
        tree.add(publicPart);
    }

    private void applyWithoutLeaf(LogStore store) {
        advance();
        store.markApplied(applied.term(), applied.index());
    }

    private void repeatId(LogStore store) {
        if (!leaves.isEmpty()) {
            advance();
            Leaf existing = leaves.get(random.nextInt(leaves.size()));
            assertThat(store.append(existing.id(), applied.term(), applied.index(), bytes(5), bytes(5)))
                    .isEqualTo(existing.index());
        }
    }

    private void repeatEntry(LogStore store) {
        if (!leaves.isEmpty()) {
            Leaf existing = leaves.get(random.nextInt(leaves.size()));
            long entry = applied.index() - random.nextInt(3);
            assertThat(store.append(existing.id(), 1, entry, existing.publicPart(), existing.privatePart()))
                    .isEqualTo(existing.index());
            store.markApplied(1, entry);
        }
    }

    private void advance() {
        applied =
                new LogStore.RaftPosition(applied.term() + random.nextInt(2), applied.index() + 1 + random.nextInt(3));
    }

    private void compare(LogStore store) {
        int size = leaves.size();
        assertThat(store.head().root()).isEqualTo(tree.root(size));
        if (size == 0) {
            return;
        }
        int index = random.nextInt(size);
        int older = index + 1 + random.nextInt(size - index);
        assertThat(store.root(older)).isEqualTo(tree.root(older));
        assertThat(store.inclusionProof(index, older)).isEqualTo(tree.inclusion(index, older));
        assertThat(store.consistencyProof(index, older)).isEqualTo(tree.consistency(index, older));
        Leaf leaf = leaves.get(index);
        assertThat(store.find(leaf.id())).contains(new AppendResult(leaf.id(), index, leaf.term()));
        assertThat(store.find(new UUID(random.nextLong(), 0))).isEmpty();
        assertThat(contents(store.leaf(index))).isEqualTo(contents(leaf));
    }

    private void compareEveryLeaf(LogStore store) {
        assertThat(store.leaves(0, Long.MAX_VALUE).stream()
                        .map(LogStorePropertyTest::contents)
                        .toList())
                .isEqualTo(leaves.stream().map(LogStorePropertyTest::contents).toList());
        List<Hash> empty = store.consistencyProof(0, leaves.size());
        assertThat(empty).isEmpty();
    }

    /** Avoids a recursive comparison, which would inspect every byte by reflection. */
    private static List<Object> contents(Leaf leaf) {
        HexFormat hex = HexFormat.of();
        return List.of(
                leaf.index(),
                leaf.term(),
                leaf.id(),
                hex.formatHex(leaf.publicPart()),
                hex.formatHex(leaf.privatePart()));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
