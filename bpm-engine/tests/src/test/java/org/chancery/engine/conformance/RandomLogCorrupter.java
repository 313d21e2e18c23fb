package org.chancery.engine.conformance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Corrupts a log at random: about one entry in ten is altered or moved. */
final class RandomLogCorrupter {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();
    private static final int ONE_IN = 10;

    private RandomLogCorrupter() {}

    /** @return the hashes of models to treat as unavailable */
    static Set<String> corrupt(List<byte[]> log, Random random) throws IOException {
        List<String> hashes = new ArrayList<>();
        for (int leaf = 0; leaf < log.size(); leaf++) {
            ObjectNode record = (ObjectNode) JSON.readTree(log.get(leaf));
            record.findValuesAsString("model").forEach(hashes::add);
            if (random.nextInt(ONE_IN) == 0) {
                corrupt(log, leaf, record, random);
            }
        }
        Set<String> hidden = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            hidden.add(hashes.get(random.nextInt(hashes.size())));
        }
        return hidden;
    }

    private static void corrupt(List<byte[]> log, int leaf, ObjectNode record, Random random) throws IOException {
        ArrayNode transitions = record.withArray("transitions");
        switch (random.nextInt(8)) {
            case 0 -> {
                log.set(leaf, "no record".getBytes(StandardCharsets.UTF_8));
                return;
            }
            case 1 -> record.put("v", 9);
            case 2 -> record.put("transitionsDeflated", "x".repeat(43));
            case 3 -> {
                Collections.swap(log, leaf, random.nextInt(log.size()));
                return;
            }
            case 4 -> replace(transitions, "model", "y".repeat(43));
            case 5 -> replace(transitions, "case", "\ud800 of no Unicode, with blanks");
            default -> {
                if (!transitions.isEmpty()) {
                    transitions.remove(random.nextInt(transitions.size()));
                }
            }
        }
        log.set(leaf, JSON.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsBytes(record));
    }

    private static void replace(ArrayNode transitions, String member, String value) {
        for (JsonNode transition : transitions) {
            if (transition.has(member)) {
                ((ObjectNode) transition).put(member, value);
            }
        }
    }
}
