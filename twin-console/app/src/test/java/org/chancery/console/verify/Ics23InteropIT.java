package org.chancery.console.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.chancery.console.NodeJsProcess;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.Hash;
import org.chancery.ledger.proof.SparseMerkleMap;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the proofs of extracts with {@code @confio/ics23}, the Cosmos implementation of ICS-23. */
@Tag(Suite.INTEROP)
@Requires(Tool.NODE)
class Ics23InteropIT {

    private static final int SAMPLES = 50;

    private final Random random = new Random(TestSeed.get());
    private final List<Claim> claims = new ArrayList<>();

    /** Is never flushed, so it needs no storage. */
    private final SparseMerkleMap map = new SparseMerkleMap(new SparseMerkleMap.PageStore() {
        @Override
        public Optional<byte[]> get(String name) {
            return Optional.empty();
        }

        @Override
        public void put(String name, byte[] page) {
            throw new UnsupportedOperationException();
        }
    });

    private record Claim(boolean genuine, Map<String, Object> json) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5000})
    void acceptsGenuineProofsAndRefusesForgedOnes(int size, @TempDir Path directory) throws Exception {
        List<Hash> keys = Stream.generate(this::randomKey)
                .limit(size)
                .sorted(Comparator.comparing(Hash::hex))
                .toList();
        keys.forEach(key -> map.put(key, "1 active " + key.hex()));

        claimPresent(keys, 0);
        claimPresent(keys, size - 1);
        claimAbsent(filledKey(0x00));
        claimAbsent(filledKey(0xff));
        for (int i = 0; i < SAMPLES; i++) {
            claimPresent(keys, random.nextInt(size));
            claimAbsent(randomKey());
        }

        Path file = Files.writeString(
                directory.resolve("claims.json"),
                JsonCodec.write(claims.stream().map(Claim::json).toList()));
        try (NodeJsProcess library = new NodeJsProcess("ics23.js", file.toString())) {
            String[] results = library.awaitLine("results ").split(",");
            assertThat(results).hasSameSizeAs(claims);
            for (int i = 0; i < results.length; i++) {
                assertThat(results[i])
                        .as("%s", claims.get(i))
                        .isEqualTo(Boolean.toString(claims.get(i).genuine()));
            }
        }
    }

    /** Also forges another value, another root, and the key's absence between its neighbours. */
    private void claimPresent(List<Hash> keys, int position) {
        Hash key = keys.get(position);
        Optional<String> value = map.get(key);
        claim(true, map.root(), key, value, map.prove(key));
        claim(false, map.root(), key, Optional.of("2 closed"), map.prove(key));
        claim(false, randomKey(), key, value, map.prove(key));

        Map<String, Object> absence = new HashMap<>(Map.of("key", key.base64()));
        if (position > 0) {
            absence.put("left", map.prove(keys.get(position - 1)).get("exist"));
        }
        if (position < keys.size() - 1) {
            absence.put("right", map.prove(keys.get(position + 1)).get("exist"));
        }
        claim(false, map.root(), key, Optional.empty(), Map.of("nonexist", absence));
    }

    private void claimAbsent(Hash key) {
        claim(true, map.root(), key, Optional.empty(), map.prove(key));
        claim(false, randomKey(), key, Optional.empty(), map.prove(key));
    }

    private void claim(boolean genuine, Hash root, Hash key, Optional<String> value, Map<String, Object> proof) {
        Map<String, Object> json = new HashMap<>(Map.of("root", root.base64(), "key", key.base64(), "proof", proof));
        value.ifPresent(text -> json.put("value", text));
        claims.add(new Claim(genuine, json));
    }

    private Hash randomKey() {
        byte[] bytes = new byte[Hash.LENGTH];
        random.nextBytes(bytes);
        return new Hash(bytes);
    }

    private static Hash filledKey(int value) {
        byte[] bytes = new byte[Hash.LENGTH];
        Arrays.fill(bytes, (byte) value);
        return new Hash(bytes);
    }
}
