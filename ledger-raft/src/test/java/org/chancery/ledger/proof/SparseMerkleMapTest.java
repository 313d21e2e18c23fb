package org.chancery.ledger.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Sha256;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparseMerkleMapTest {

    private static final int KEY_BITS = 256;

    private final Random random = new Random(TestSeed.get());
    private final InMemoryPageStore store = new InMemoryPageStore();
    private final NavigableMap<Hash, String> expected = new TreeMap<>(Comparator.comparing(Hash::hex));
    private final BigInteger sharedPrefix = new BigInteger(KEY_BITS, random);
    private SparseMerkleMap map = new SparseMerkleMap(store);

    @Test
    void emptyMapHasTheEmptyRootAndNoProofs() {
        map.flush();

        assertThat(map.root()).isEqualTo(SparseMerkleMap.EMPTY_ROOT);
        assertThatIllegalStateException().isThrownBy(() -> map.prove(randomKey(0)));
    }

    /** A page splits at its 33rd entry. Keys with a long shared prefix split it many times at once. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "2, 255", "32, 0", "33, 0", "2000, 0", "33, 101", "300, 6", "300, 244", "64, 250"})
    void rootValuesAndProofsMatchTheReference(int size, int sharedBits) {
        while (expected.size() < size) {
            put(randomKey(sharedBits));
        }
        assertMatchesReference(sharedBits);

        reload();

        assertMatchesReference(sharedBits);
    }

    @Test
    void updatesBetweenReadsAndReloadsMatchTheReference() {
        for (int round = 0; round < 40; round++) {
            List<Hash> known = List.copyOf(expected.keySet());
            for (int left = random.nextInt(40); left >= 0; left--) {
                boolean overwrite = !known.isEmpty() && random.nextInt(3) == 0;
                put(overwrite ? known.get(random.nextInt(known.size())) : randomKey(random.nextInt(KEY_BITS)));
            }
            if (random.nextBoolean()) {
                reload();
            }
            assertThat(map.root()).isEqualTo(referenceRoot());
        }
        assertMatchesReference(20);
    }

    @Test
    void rootDoesNotDependOnTheOrderOfWrites() {
        fill(500);
        List<Hash> keys = new ArrayList<>(expected.keySet());
        Collections.shuffle(keys, random);
        SparseMerkleMap other = new SparseMerkleMap(new InMemoryPageStore());

        keys.forEach(key -> other.put(key, "overwritten"));
        keys.reversed().forEach(key -> other.put(key, expected.get(key)));

        assertThat(other.root()).isEqualTo(map.root());
    }

    @Test
    void changesAreLostUnlessFlushed() {
        fill(100);
        reload();
        SparseMerkleMap discarded = new SparseMerkleMap(store);

        discarded.put(expected.firstKey(), "changed");
        for (int i = 0; i < 1000; i++) {
            discarded.put(randomKey(0), "added");
        }

        assertThat(discarded.root()).isNotEqualTo(referenceRoot());
        assertMatchesReference(0);
    }

    @Test
    void failedFlushCanBeRepeated() {
        InMemoryPageStore failsOnce = new InMemoryPageStore() {
            private int writes;

            @Override
            public void put(String name, byte[] page) {
                if (++writes == 5) {
                    throw new IllegalStateException("disk full");
                }
                super.put(name, page);
            }
        };
        map = new SparseMerkleMap(failsOnce);
        fill(200);

        assertThatIllegalStateException().isThrownBy(map::flush);
        map.flush();

        map = new SparseMerkleMap(failsOnce);
        assertMatchesReference(0);
    }

    @Test
    void longestValueIsStored() {
        String longest = "字".repeat(21_845);
        map.put(randomKey(KEY_BITS), longest);

        reload();

        assertThat(map.get(randomKey(KEY_BITS))).contains(longest);
    }

    @Test
    void valueThatCannotBeStoredOrProvenIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> map.put(randomKey(0), "字".repeat(21_846)));
        assertThatIllegalArgumentException().isThrownBy(() -> map.put(randomKey(0), ""));

        assertThat(map.root()).isEqualTo(SparseMerkleMap.EMPTY_ROOT);
    }

    private void fill(int count) {
        for (int i = 0; i < count; i++) {
            put(randomKey(0));
        }
    }

    private void put(Hash key) {
        String value = "值 " + random.nextInt();
        expected.put(key, value);
        map.put(key, value);
    }

    private void reload() {
        map.flush();
        assertThat(map.pagesInMemory()).isZero();
        map = new SparseMerkleMap(store);
    }

    private Hash randomKey(int sharedBits) {
        BigInteger key = sharedPrefix.xor(new BigInteger(KEY_BITS - sharedBits, random));
        return new Hash(HexFormat.of().parseHex("%064x".formatted(key)));
    }

    private void assertMatchesReference(int sharedBits) {
        Hash root = referenceRoot();
        assertThat(map.root()).isEqualTo(root);
        expected.forEach((key, value) -> assertThat(map.get(key)).contains(value));
        List<Hash> probes = new ArrayList<>(List.of(expected.firstKey(), expected.lastKey()));
        for (int i = 0; i < 50; i++) {
            probes.addAll(List.of(randomKey(sharedBits), randomKey(random.nextInt(KEY_BITS))));
        }
        for (Hash key : probes) {
            Map<String, Object> proof = map.prove(key);
            if (expected.containsKey(key)) {
                assertProves(proof.get("exist"), key, root);
            } else {
                assertThat(map.get(key)).isEmpty();
                Map<?, ?> absence = (Map<?, ?>) proof.get("nonexist");
                assertProves(absence.get("left"), expected.lowerKey(key), root);
                assertProves(absence.get("right"), expected.higherKey(key), root);
            }
        }
    }

    /** @param key null if there must be no proof */
    private void assertProves(Object existence, Hash key, Hash root) {
        if (key == null) {
            assertThat(existence).isNull();
            return;
        }
        Map<?, ?> proof = (Map<?, ?>) existence;
        assertThat(proof.get("key")).isEqualTo(key.base64());
        byte[] hash = referenceHash(List.of(key), 0);
        for (Object step : (List<?>) proof.get("path")) {
            hash = sha256(bytes(step, "prefix"), hash, bytes(step, "suffix"));
        }
        assertThat(new Hash(hash)).isEqualTo(root);
    }

    private Hash referenceRoot() {
        return new Hash(referenceHash(List.copyOf(expected.keySet()), 0));
    }

    /** The definition of the trie, without pages. */
    private byte[] referenceHash(List<Hash> keys, int bit) {
        if (keys.size() == 1) {
            Hash key = keys.getFirst();
            return sha256(new byte[] {0, 32}, key.bytes(), new byte[] {32}, Sha256.of(expected.get(key)));
        }
        Map<Boolean, List<Hash>> sides = keys.stream()
                .collect(Collectors.groupingBy(key -> new BigInteger(1, key.bytes()).testBit(KEY_BITS - 1 - bit)));
        return sides.size() == 1
                ? referenceHash(keys, bit + 1)
                : sha256(
                        new byte[] {1},
                        referenceHash(sides.get(false), bit + 1),
                        referenceHash(sides.get(true), bit + 1));
    }

    private static byte[] bytes(Object step, String member) {
        return Base64.getDecoder().decode((String) ((Map<?, ?>) step).get(member));
    }

    private static byte[] sha256(byte[]... parts) {
        MessageDigest digest = Sha256.newDigest();
        List.of(parts).forEach(digest::update);
        return digest.digest();
    }
}
