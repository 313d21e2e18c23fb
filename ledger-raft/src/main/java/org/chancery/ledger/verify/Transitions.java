package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Extracts transitions from a record's public part. */
public final class Transitions {

    private Transitions() {}

    /** Returns the fields of each transition of this type; none if the bytes are not a record. */
    public static List<Map<String, Object>> of(String type, byte[] publicPart) {
        return all(publicPart).stream()
                .filter(one -> type.equals(one.get("type")))
                .toList();
    }

    /** Returns, per shard, the last leaf cited with {@code shard}, {@code entry} and {@code hash}. */
    public static Map<String, Long> cited(byte[] publicPart) {
        Map<String, Long> last = new TreeMap<>();
        for (Map<String, Object> one : all(publicPart)) {
            if (one.get("shard") instanceof String shard
                    && one.get("entry") instanceof JsonText.Number(String written)
                    && one.containsKey("hash")) {
                Canonical.number(written).ifPresent(leaf -> last.merge(shard, leaf, Math::max));
            }
        }
        return last;
    }

    /** Returns whether the transitions were too large for the public part, which then holds only their hash. */
    public static boolean areWithheld(byte[] publicPart) {
        return members(publicPart).containsKey("transitionsHash");
    }

    private static Map<String, Object> members(byte[] publicPart) {
        return JsonText.object(new String(publicPart, StandardCharsets.UTF_8)).orElse(Map.of());
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    private static List<Map<String, Object>> all(byte[] publicPart) {
        Object told = members(publicPart).getOrDefault("transitions", List.of());
        return told instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .map(one -> (Map<String, Object>) one)
                        .toList()
                : List.of();
    }
}
