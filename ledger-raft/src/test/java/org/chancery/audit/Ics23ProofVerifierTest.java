package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.chancery.audit.Ics23ProofVerifier.InvalidProofException;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.proof.InMemoryPageStore;
import org.chancery.ledger.proof.SparseMerkleMap;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Ics23ProofVerifierTest {

    private static final byte[] NONE = {};
    private static final byte[] INNER = {1};

    private final SparseMerkleMap map = new SparseMerkleMap(new InMemoryPageStore());

    /** Tries every pair of neighbours, including none, for present and absent keys. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 12})
    void onlyTheTrueNeighboursOfAnAbsentKeyProveAbsence(int size) throws Exception {
        List<Integer> present = new Random(TestSeed.get())
                .ints(1, 31)
                .distinct()
                .limit(size)
                .sorted()
                .boxed()
                .toList();
        present.forEach(number -> map.put(key(number), "value " + number));
        for (int number = 0; number < 32; number++) {
            int position = Collections.binarySearch(present, number);
            for (int left = -1; left < size; left++) {
                for (int right = 0; right <= size; right++) {
                    Map<String, Object> absence =
                            new HashMap<>(Map.of("key", key(number).base64()));
                    if (left >= 0) {
                        absence.put("left", existence(present.get(left)));
                    }
                    if (right < size) {
                        absence.put("right", existence(present.get(right)));
                    }
                    assertThat(accepts(map.root(), key(number), Map.of("nonexist", absence)))
                            .as("%d between positions %d and %d of %s", number, left, right, present)
                            .isEqualTo(position < 0 && right == -position - 1 && left == right - 1);
                }
            }
            assertThat(new Ics23ProofVerifier(map.root())
                            .verify(key(number), map.prove(key(number)))
                            .map(value -> new String(value, StandardCharsets.UTF_8)))
                    .isEqualTo(map.get(key(number)));
        }
    }

    @Test
    void otherValueKeyOrRootIsRefused() {
        fill();
        Hash root = map.root();
        Map<String, Object> proof = existence(3);

        assertThat(accepts(root, key(3), Map.of("exist", proof))).isTrue();
        assertRefused(root, key(3), with(proof, "value", base64(INNER)));
        assertRefused(root, key(4), proof);
        assertRefused(root, key(4), with(proof, "key", key(4).base64()));
        map.put(key(5), "changed");
        assertRefused(map.root(), key(3), proof);
    }

    @Test
    void malformedProofIsRefused() {
        fill();
        Map<String, Object> proof = existence(3);

        for (String member : proof.keySet()) {
            for (Object wrong : List.of("", "?", true, List.of("x"), Map.of())) {
                assertRefused(map.root(), key(3), with(proof, member, wrong));
            }
        }
        assertRefused(map.root(), key(3), with(proof, "extra", ""));
        assertThat(accepts(map.root(), key(3), Map.of("exist", proof, "nonexist", Map.of())))
                .isFalse();
        assertThat(accepts(map.root(), key(3), null)).isFalse();
    }

    /** Without the check of the prefix, an inner node whose bytes have the form of a leaf would prove that leaf. */
    @Test
    void innerNodeIsNotAcceptedAsALeaf() {
        fill();
        Map<String, Object> proof = existence(3);
        byte[] length = {32};
        Hash inner = sha256(INNER, length, key(3).bytes(), length, Sha256.of("value"));
        Map<String, Object> leaf = with((Map<?, ?>) proof.get("leaf"), "prefix", base64(INNER));

        assertRefused(inner, key(3), with(with(proof, "path", List.of()), "leaf", leaf));
        assertRefused(map.root(), key(3), with(proof, "leaf", leaf));
    }

    /** Each forged path does lead to its root. */
    @Test
    void innerNodeMustHaveItsPrefixAndExactlyTwoChildren() {
        map.put(key(3), "value");
        byte[] sibling = new byte[32];
        byte[] afterSibling = Arrays.copyOf(INNER, 33);

        assertThat(acceptsPath(1, INNER, sibling)).isTrue();
        assertThat(acceptsPath(1, afterSibling, NONE)).isTrue();
        assertThat(acceptsPath(1, new byte[] {0}, sibling)).isFalse();
        assertThat(acceptsPath(1, NONE, sibling)).isFalse();
        assertThat(acceptsPath(1, INNER, NONE)).isFalse();
        assertThat(acceptsPath(1, INNER, new byte[64])).isFalse();
        assertThat(acceptsPath(1, afterSibling, sibling)).isFalse();
        assertThat(acceptsPath(1, Arrays.copyOf(INNER, 2), new byte[31])).isFalse();
    }

    @Test
    void depthIsLimitedToTheBitsOfAKey() {
        map.put(key(3), "value");

        assertThat(acceptsPath(256, INNER, new byte[32])).isTrue();
        assertThat(acceptsPath(257, INNER, new byte[32])).isFalse();
    }

    /** Puts the map's only leaf below this many equal steps. */
    private boolean acceptsPath(int depth, byte[] prefix, byte[] suffix) {
        Hash root = map.root();
        List<Object> path = new ArrayList<>();
        for (int i = 0; i < depth; i++) {
            root = sha256(prefix, root.bytes(), suffix);
            path.add(Map.of("hash", "SHA256", "prefix", base64(prefix), "suffix", base64(suffix)));
        }
        return accepts(root, key(3), Map.of("exist", with(existence(3), "path", path)));
    }

    private void fill() {
        IntStream.range(1, 8).forEach(number -> map.put(key(number), "value"));
    }

    private static Hash key(int number) {
        return new Hash(Arrays.copyOf(new byte[] {(byte) (number * 8)}, Hash.LENGTH));
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> existence(int number) {
        return (Map<String, Object>) map.prove(key(number)).get("exist");
    }

    private static Map<String, Object> with(Map<?, ?> object, String member, Object value) {
        Map<String, Object> changed = new HashMap<>();
        object.forEach((name, old) -> changed.put((String) name, old));
        changed.put(member, value);
        return changed;
    }

    private static void assertRefused(Hash root, Hash key, Map<String, Object> existence) {
        assertThatThrownBy(() -> new Ics23ProofVerifier(root).verify(key, Map.of("exist", existence)))
                .isInstanceOf(InvalidProofException.class);
    }

    private static boolean accepts(Hash root, Hash key, Object proof) {
        try {
            new Ics23ProofVerifier(root).verify(key, proof);
            return true;
        } catch (InvalidProofException e) {
            return false;
        }
    }

    private static Hash sha256(byte[]... parts) {
        MessageDigest digest = Sha256.newDigest();
        List.of(parts).forEach(digest::update);
        return new Hash(digest.digest());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
