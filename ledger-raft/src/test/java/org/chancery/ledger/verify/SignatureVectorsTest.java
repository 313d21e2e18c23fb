package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs the positive and negative test vectors of RFC 8032 §7.1, Project Wycheproof, NIST and BoringSSL.
 * {@code SignatureVectorsIT} tests the browser's verifier with the same table.
 */
class SignatureVectorsTest {

    @FunctionalInterface
    private interface Verifier {
        boolean verifies(byte[] publicKey, byte[] message, byte[] signature);
    }

    @Test
    void ed25519() throws IOException {
        // Wycheproof marks none of these as merely "acceptable": RFC 8032 defines the result for each.
        run("ed25519", Ed25519Verifier::verify, 5 + 84 + 1, 61 + 2);
    }

    @Test
    void ecdsaP256() throws IOException {
        run(
                "ecdsa-p256",
                (key, message, signature) -> SignatureAlgorithm.P256.verify(key, message, signature)
                        && SignatureAlgorithm.P256.isCanonical(signature),
                2 + 10 + 103,
                13 + 18 + 381);
    }

    private static void run(String table, Verifier verifier, int accepted, int rejected) throws IOException {
        List<String> wrong = new ArrayList<>();
        int[] counts = new int[2];
        for (String line : lines(table)) {
            String[] cells = line.split("\t", -1);
            boolean expected = cells[4].equals("accept");
            counts[expected ? 0 : 1]++;
            if (verifier.verifies(bytes(cells[1]), bytes(cells[2]), bytes(cells[3])) != expected) {
                wrong.add(cells[0] + ": a verifier must " + cells[4] + " it");
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(counts).containsExactly(accepted, rejected);
    }

    private static List<String> lines(String table) throws IOException {
        try (InputStream in = SignatureVectorsTest.class.getResourceAsStream("/vectors/" + table + ".tsv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    private static byte[] bytes(String cell) {
        return Base64.getDecoder().decode(cell);
    }
}
