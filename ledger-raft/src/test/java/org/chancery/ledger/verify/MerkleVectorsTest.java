package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.junit.jupiter.api.Test;

/** Runs the public positive and negative test vectors of transparency-dev/merkle. */
class MerkleVectorsTest {

    /** A line of {@code vectors/merkle-*.tsv}. The meaning of its numbers and hashes depends on the proof type. */
    private record Vector(
            String name, long first, long second, byte[] firstHash, byte[] secondHash, Optional<List<Hash>> proof) {}

    @Test
    void inclusion() throws IOException {
        run("inclusion", vector -> {
            Optional<Hash> root = hash(vector.firstHash());
            Optional<Hash> leaf = hash(vector.secondHash());
            return root.isPresent()
                    && leaf.isPresent()
                    && vector.proof().isPresent()
                    && MerkleProofVerifier.verifyInclusion(
                            vector.first(),
                            leaf.get(),
                            vector.proof().get(),
                            new TreeHead(vector.second(), root.get()));
        });
    }

    @Test
    void consistency() throws IOException {
        run(
                "consistency",
                vector -> vector.proof().isPresent()
                        && MerkleProofVerifier.verifyConsistency(
                                new TreeHead(vector.first(), root(vector.firstHash())),
                                new TreeHead(vector.second(), root(vector.secondHash())),
                                vector.proof().get()));
    }

    private static void run(String kind, Predicate<Vector> verifier) throws IOException {
        int accepted = 0;
        int rejected = 0;
        for (String line : lines(kind)) {
            String[] cells = line.split("\t", -1);
            boolean expected = cells[6].equals("accept");
            assertThat(verifier.test(vector(cells))).as(kind + " " + cells[0]).isEqualTo(expected);
            if (expected) {
                accepted++;
            } else {
                rejected++;
            }
        }
        assertThat(accepted).isEqualTo(6);
        assertThat(rejected).isEqualTo(92);
    }

    private static List<String> lines(String kind) throws IOException {
        try (InputStream in = MerkleVectorsTest.class.getResourceAsStream("/vectors/merkle-" + kind + ".tsv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    /** Numbers are unsigned in the vectors: index 0 minus 1 appears as 2^64 - 1. */
    private static Vector vector(String[] cells) {
        return new Vector(
                cells[0],
                Long.parseUnsignedLong(cells[1]),
                Long.parseUnsignedLong(cells[2]),
                Base64.getDecoder().decode(cells[3]),
                Base64.getDecoder().decode(cells[4]),
                proof(cells[5]));
    }

    /** Returns empty if an element is not a hash, which counts as a rejection. */
    private static Optional<List<Hash>> proof(String cell) {
        if (cell.isEmpty()) {
            return Optional.of(List.of());
        }
        List<Optional<Hash>> hashes = Arrays.stream(cell.split(",", -1))
                .map(element -> element.equals("-")
                        ? Optional.<Hash>empty()
                        : hash(Base64.getDecoder().decode(element)))
                .toList();
        return hashes.stream().allMatch(Optional::isPresent)
                ? Optional.of(hashes.stream().flatMap(Optional::stream).toList())
                : Optional.empty();
    }

    private static Optional<Hash> hash(byte[] bytes) {
        return bytes.length == Hash.LENGTH ? Optional.of(new Hash(bytes)) : Optional.empty();
    }

    /** Some vectors use text as roots, where only equality matters. Such text is replaced by its hash. */
    private static Hash root(byte[] bytes) {
        return new Hash(
                bytes.length == Hash.LENGTH ? bytes : MerkleHasher.sha256().digest(bytes));
    }
}
