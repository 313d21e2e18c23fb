package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.junit.jupiter.api.Test;

/**
 * Tests proofs over the Certificate Transparency reference leaves against their published roots. Also applies the
 * corruptions from the transparency-dev/merkle vectors to every proof of every tree up to 20 leaves.
 */
class MerkleProofVerifierTest {

    /** The reference inputs of CT's test suites. */
    private static final List<String> REFERENCE_LEAVES =
            List.of("", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f");

    /** Their published roots for trees of 1 to 8 leaves. */
    private static final List<String> REFERENCE_ROOTS = List.of(
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
            "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
            "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
            "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
            "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
            "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
            "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
            "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");

    private static final Hash EMPTY_ROOT = new Hash(MerkleHasher.empty());
    private static final Hash GARBAGE = new Hash(new byte[Hash.LENGTH]);
    private static final int LARGEST = 20;

    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final List<Hash> leafHashes = new ArrayList<>();

    MerkleProofVerifierTest() {
        for (int i = 0; i < LARGEST; i++) {
            byte[] leaf = i < REFERENCE_LEAVES.size()
                    ? HexFormat.of().parseHex(REFERENCE_LEAVES.get(i))
                    : new byte[] {(byte) i};
            tree.add(leaf);
            leafHashes.add(new Hash(MerkleHasher.leaf(leaf)));
        }
    }

    @Test
    void rootsAreThePublishedOnes() {
        assertThat(EMPTY_ROOT.hex()).isEqualTo("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
        for (int size = 1; size <= REFERENCE_ROOTS.size(); size++) {
            assertThat(tree.root(size).hex()).isEqualTo(REFERENCE_ROOTS.get(size - 1));
        }
    }

    @Test
    void publishedPathsAreAccepted() {
        // RFC 6962 reference: leaf 0 of 8, leaf 5 of 8, leaf 2 of 3, leaf 1 of 5; trees 1 → 8, 6 → 8, 2 → 5.
        assertThat(hex(tree.inclusion(0, 8)))
                .containsExactly(
                        "96a296d224f285c67bee93c30f8a309157f0daa35dc5b87e410b78630a09cfc7",
                        "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e",
                        "6b47aaf29ee3c2af9af889bc1fb9254dabd31177f16232dd6aab035ca39bf6e4");
        assertThat(hex(tree.inclusion(5, 8)))
                .containsExactly(
                        "bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b",
                        "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0",
                        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7");
        assertThat(hex(tree.consistency(6, 8)))
                .containsExactly(
                        "0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a",
                        "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0",
                        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7");
        assertThat(hex(tree.consistency(2, 5)))
                .containsExactly(
                        "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e",
                        "bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b");
    }

    @Test
    void acceptsValidAndRejectsAlteredInclusionProofs() {
        int corrupted = 0;
        for (int size = 1; size <= LARGEST; size++) {
            for (int index = 0; index < size; index++) {
                TreeHead head = new TreeHead(size, tree.root(size));
                Hash leaf = leafHashes.get(index);
                List<Hash> proof = tree.inclusion(index, size);
                assertThat(MerkleProofVerifier.verifyInclusion(index, leaf, proof, head))
                        .isTrue();
                for (long wrong : new long[] {index - 1, index + 1, index ^ 2, -1, size, Long.MIN_VALUE}) {
                    if (wrong != index) {
                        assertRejected(
                                MerkleProofVerifier.verifyInclusion(wrong, leaf, proof, head), "index", index, size);
                        corrupted++;
                    }
                }
                for (long wrong : new long[] {size * 2L, size / 2, 0, -1, Long.MAX_VALUE}) {
                    boolean accepted =
                            MerkleProofVerifier.verifyInclusion(index, leaf, proof, new TreeHead(wrong, head.root()));
                    assertRejected(accepted && changesPath(index, size, wrong), "size " + wrong, index, size);
                    corrupted++;
                }
                for (Hash root : List.of(EMPTY_ROOT, GARBAGE)) {
                    assertRejected(
                            MerkleProofVerifier.verifyInclusion(index, leaf, proof, new TreeHead(size, root)),
                            "root",
                            index,
                            size);
                    assertRejected(MerkleProofVerifier.verifyInclusion(index, root, proof, head), "leaf", index, size);
                    corrupted += 2;
                }
                for (List<Hash> wrong : corruptedProofs(proof, head.root())) {
                    assertRejected(MerkleProofVerifier.verifyInclusion(index, leaf, wrong, head), "proof", index, size);
                    corrupted++;
                }
            }
        }
        System.out.println("MerkleProofVerifierTest: " + corrupted + " spoilt inclusion proofs");
    }

    /** A proof can also be valid for another tree size, but only if the leaf's path has the same shape. */
    private boolean changesPath(int index, int size, long otherSize) {
        return otherSize <= index
                || otherSize > LARGEST
                || tree.inclusion(index, size).size()
                        != tree.inclusion(index, (int) otherSize).size();
    }

    @Test
    void acceptsValidAndRejectsAlteredConsistencyProofs() {
        int corrupted = 0;
        for (int to = 1; to <= LARGEST; to++) {
            for (int from = 1; from <= to; from++) {
                TreeHead older = new TreeHead(from, tree.root(from));
                TreeHead newer = new TreeHead(to, tree.root(to));
                List<Hash> proof = tree.consistency(from, to);
                assertThat(MerkleProofVerifier.verifyConsistency(older, newer, proof))
                        .isTrue();
                for (Hash root : List.of(EMPTY_ROOT, GARBAGE)) {
                    assertRejected(
                            MerkleProofVerifier.verifyConsistency(new TreeHead(from, root), newer, proof),
                            "older root",
                            from,
                            to);
                    assertRejected(
                            MerkleProofVerifier.verifyConsistency(older, new TreeHead(to, root), proof),
                            "newer root",
                            from,
                            to);
                    corrupted += 2;
                }
                if (from < to) {
                    assertRejected(MerkleProofVerifier.verifyConsistency(newer, older, proof), "swapped", from, to);
                    assertRejected(
                            MerkleProofVerifier.verifyConsistency(older, new TreeHead(from, newer.root()), proof),
                            "size",
                            from,
                            to);
                    corrupted += 2;
                }
                for (long wrong : new long[] {0, -1, to + 1L, Long.MIN_VALUE}) {
                    assertRejected(
                            MerkleProofVerifier.verifyConsistency(new TreeHead(wrong, older.root()), newer, proof),
                            "older",
                            from,
                            to);
                    corrupted++;
                }
                for (List<Hash> wrong : corruptedProofs(proof, older.root())) {
                    assertRejected(MerkleProofVerifier.verifyConsistency(older, newer, wrong), "proof", from, to);
                    corrupted++;
                }
            }
        }
        System.out.println("MerkleProofVerifierTest: " + corrupted + " spoilt consistency proofs");
    }

    @Test
    void treeWithoutLeavesProvesNothing() {
        TreeHead empty = new TreeHead(0, EMPTY_ROOT);
        TreeHead one = new TreeHead(1, tree.root(1));
        assertThat(MerkleProofVerifier.verifyConsistency(empty, empty, List.of()))
                .isFalse();
        assertThat(MerkleProofVerifier.verifyConsistency(empty, one, List.of())).isFalse();
        assertThat(MerkleProofVerifier.verifyConsistency(empty, one, List.of(one.root())))
                .isFalse();
        assertThat(MerkleProofVerifier.verifyInclusion(0, EMPTY_ROOT, List.of(), empty))
                .isFalse();
        assertThat(MerkleProofVerifier.verifyInclusion(0, EMPTY_ROOT, List.of(), new TreeHead(1, EMPTY_ROOT)))
                .as("a single leaf's hash is the root, whoever claims it: the caller hashes the leaf")
                .isTrue();
    }

    /** Returns bit-flipped, truncated, extended, reordered and empty variants of the proof. */
    private static List<List<Hash>> corruptedProofs(List<Hash> proof, Hash root) {
        List<List<Hash>> wrong = new ArrayList<>();
        for (int i = 0; i < proof.size(); i++) {
            int at = i;
            wrong.add(modifiedCopy(proof, list -> {
                byte[] flipped = list.get(at).bytes();
                flipped[at % Hash.LENGTH] ^= 1 << 4;
                list.set(at, new Hash(flipped));
                return list;
            }));
            wrong.add(modifiedCopy(proof, list -> {
                list.remove(at);
                return list;
            }));
            if (at > 0) {
                wrong.add(modifiedCopy(proof, list -> {
                    Collections.swap(list, at - 1, at);
                    return list;
                }));
            }
        }
        for (int i = 0; i <= proof.size(); i++) {
            for (Hash extra : List.of(GARBAGE, EMPTY_ROOT, root)) {
                int at = i;
                wrong.add(modifiedCopy(proof, list -> {
                    list.add(at, extra);
                    return list;
                }));
            }
        }
        if (!proof.isEmpty()) {
            wrong.add(List.of());
        }
        return wrong;
    }

    private static List<Hash> modifiedCopy(List<Hash> proof, UnaryOperator<List<Hash>> change) {
        return change.apply(new ArrayList<>(proof));
    }

    private static void assertRejected(boolean accepted, String what, int a, int b) {
        assertThat(accepted).as("wrong " + what + " for " + a + ", " + b).isFalse();
    }

    private static List<String> hex(List<Hash> hashes) {
        return hashes.stream().map(Hash::hex).toList();
    }
}
