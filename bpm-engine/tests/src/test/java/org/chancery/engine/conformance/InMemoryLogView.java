package org.chancery.engine.conformance;

import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.MerkleProofBuilder;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.witness.LogView;

/** An in-memory log for witnesses that counts how often it is read from the first entry. */
final class InMemoryLogView implements LogView {

    private static final int BATCH_SIZE = 100;
    private static final int TILE_HEIGHT = 8;

    private final List<byte[]> entries;
    private final MerkleProofBuilder proofs = new MerkleProofBuilder(this::hash);
    private int fullReads;

    InMemoryLogView(List<byte[]> entries) {
        this.entries = List.copyOf(entries);
    }

    private byte[] hash(int level, long position) {
        long width = 1L << TILE_HEIGHT * level;
        if (width == 1) {
            return MerkleHasher.leaf(entries.get((int) position));
        }
        MerkleFrontier tree = new MerkleFrontier();
        entries.subList((int) (position * width), (int) ((position + 1) * width))
                .forEach(tree::add);
        return tree.head().root().bytes();
    }

    TreeHead head(long size) {
        return new TreeHead(size, proofs.root(size));
    }

    int fullReads() {
        return fullReads;
    }

    @Override
    public long size() {
        return entries.size();
    }

    @Override
    public List<Hash> consistencyProof(long from, long to) {
        return proofs.consistency(from, to);
    }

    @Override
    public List<byte[]> entries(long from, long to) {
        fullReads += from == 0 && to > 1 ? 1 : 0;
        return entries.subList((int) from, (int) Math.min(to, from + BATCH_SIZE));
    }
}
