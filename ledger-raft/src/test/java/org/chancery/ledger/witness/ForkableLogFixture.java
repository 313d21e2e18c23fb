package org.chancery.ledger.witness;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/** A log of numbered entries that can sign any of its sizes and can be forked. */
public final class ForkableLogFixture {

    static final String ORIGIN = "log.example/main";

    private final LogSigningKeys key;
    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final int size;

    private ForkableLogFixture(LogSigningKeys key, int size, int commonPrefix) {
        this.key = key;
        this.size = size;
        for (int i = 0; i < size; i++) {
            tree.add(((i < commonPrefix ? "entry " : "lie ") + i).getBytes(StandardCharsets.UTF_8));
        }
    }

    public static ForkableLogFixture create(Path directory, int size) {
        return new ForkableLogFixture(LogSigningKeys.open(directory.resolve("log.p12"), ORIGIN), size, size);
    }

    /** Returns a different history under the same key. */
    public ForkableLogFixture fork() {
        return forkAt(0);
    }

    /** Returns a different history under the same key that shares this many leading entries. */
    ForkableLogFixture forkAt(int commonPrefix) {
        return new ForkableLogFixture(key, size, commonPrefix);
    }

    public int size() {
        return size;
    }

    public VerifierKey verifierKey() {
        return key.verifierKey();
    }

    public TreeHead head(int size) {
        return new TreeHead(size, tree.root(size));
    }

    SignedNote checkpoint(int size) {
        return checkpoint(head(size));
    }

    /** Signs the tree head without checking it. */
    SignedNote checkpoint(TreeHead head) {
        try {
            return SignedNote.parse(
                    key.sign(head, Instant.parse("2026-11-24T01:02:03Z")).note());
        } catch (MalformedTextException e) {
            throw new AssertionError(e);
        }
    }

    List<Hash> proof(int from, int to) {
        return tree.consistency(from, to);
    }

    /** Returns the request that an honest log sends. */
    byte[] request(int from, int to) {
        return request(from, proof(from, to), checkpoint(to));
    }

    static byte[] request(long from, List<Hash> proof, SignedNote checkpoint) {
        try {
            return AddCheckpointRequest.of(from, proof, checkpoint).render();
        } catch (MalformedTextException e) {
            throw new AssertionError(e);
        }
    }
}
