package org.chancery.engine.backtest;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.CommittedValues;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Leaf;

/**
 * A recorded transition of a case, with the values that it commits to.
 *
 * @param at the record's time
 * @param version the process version; 0 if the record has none
 * @param opened the private values that match their commitments, by name
 * @param dates names of the variables that the record sets to dates, which JSON cannot distinguish from strings
 */
record Told(long leaf, Instant at, int version, JsonNode members, Map<String, String> opened, Set<String> dates) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

    /** Parses the transitions in a leaf that belong to the case with this salt and pseudonym. */
    static List<Told> in(Leaf leaf, Function<Leaf, Optional<PrivatePart>> opening, byte[] salt, String pseudonym) {
        JsonNode record = json(leaf.publicPart());
        Optional<PrivatePart> part = tellsAll(record) ? Optional.empty() : opening.apply(leaf);
        Leaf whole = part.filter(found -> found.details().length > 0)
                .map(found -> withTransitions(leaf, found.details()))
                .orElse(leaf);
        Map<Integer, Map<String, String>> opened = new HashMap<>();
        for (CommittedValue value :
                part.map(found -> CommittedValues.of(whole, found, salt)).orElse(List.of())) {
            value.opened()
                    .ifPresent(fits -> opened.computeIfAbsent(value.transition(), place -> new HashMap<>())
                            .put(value.name(), fits.value()));
        }
        Set<String> dates = part.map(Told::dates).orElse(Set.of());
        Instant at = Instant.parse(record.path("time").asText());
        JsonNode transitions = (whole == leaf ? record : json(whole.publicPart())).path("transitions");
        List<Told> told = new ArrayList<>();
        for (int place = 0; place < transitions.size(); place++) {
            JsonNode one = transitions.get(place);
            if ((one.has("case") ? one : record).path("case").asText().equals(pseudonym)) {
                int version = (one.has("model") ? one : record).path("version").asInt();
                told.add(new Told(leaf.index(), at, version, one, opened.getOrDefault(place, Map.of()), dates));
            }
        }
        return told;
    }

    /** Returns whether the private part is not needed: it adds no transitions, values or possible dates. */
    private static boolean tellsAll(JsonNode record) {
        return !record.has("transitionsHash")
                && record.path("transitions")
                        .valueStream()
                        .noneMatch(one -> one.has("set")
                                || one.path("type").asText().equals("variable")
                                        && one.path("facts").valueStream().anyMatch(Told::mayBeDate));
    }

    private static boolean mayBeDate(JsonNode value) {
        return value.asText().endsWith("Z");
    }

    /** Returns the leaf with the transitions that were too long for its public part put back inline. */
    private static Leaf withTransitions(Leaf leaf, byte[] transitions) {
        String record = "{\"transitions\":" + new String(transitions, StandardCharsets.UTF_8) + "}";
        return new Leaf(
                leaf.index(), leaf.term(), leaf.id(), record.getBytes(StandardCharsets.UTF_8), leaf.privatePart());
    }

    private static Set<String> dates(PrivatePart part) {
        return part.images().stream()
                .filter(row -> row.table().name().equals("ACT_HI_DETAIL") && "date".equals(row.value("VAR_TYPE_")))
                .map(row -> (String) row.value("NAME_"))
                .collect(Collectors.toSet());
    }

    String type() {
        return text("type");
    }

    /** Returns a member's text, or an empty string if it is missing. */
    String text(String member) {
        return members.path(member).asText();
    }

    String fact(String name) {
        return members.path("facts").path(name).asText();
    }

    /** Returns the names of the committed values. */
    List<String> committed() {
        return members.path("set").propertyStream().map(Map.Entry::getKey).toList();
    }

    /** Returns the assignments made by a {@code variable} transition. */
    List<Effect.Assigned> assigned() {
        List<Effect.Assigned> all = new ArrayList<>();
        object(members.path("facts")).forEach((name, value) -> {
            boolean date = dates.contains(name) && value instanceof String;
            all.add(new Effect.Assigned(name, date ? Instant.parse((String) value) : value, false));
        });
        for (String name : committed()) {
            Object value = opened.containsKey(name) ? variable(opened.get(name)) : Variables.UNKNOWN;
            all.add(new Effect.Assigned(name, value, true));
        }
        return all;
    }

    /** @param committed in the form {@code type:value} */
    private static Object variable(String committed) {
        String[] parts = committed.split(":", 2);
        if (parts[0].equals("string")) {
            return parts[1];
        }
        if (parts[1].isEmpty()) {
            return null;
        }
        return switch (parts[0]) {
            case "boolean" -> parts[1].equals("1");
            case "long", "integer", "short" -> Long.valueOf(parts[1]);
            case "double" -> Double.valueOf(parts[1]);
            case "date" -> Instant.ofEpochMilli(Long.parseLong(parts[1]));
            default -> Variables.UNKNOWN;
        };
    }

    /**
     * Returns a decision's public and private inputs, outputs and rules by path. Values that do not match their
     * commitment are unknown.
     */
    Map<String, Object> decided() {
        JsonNode decision = members.path("decision");
        Map<String, Object> values = new LinkedHashMap<>();
        for (String side : List.of("inputs", "outputs")) {
            object(decision.path(side)).forEach((name, value) -> values.put(side + "." + name, value));
        }
        if (decision.has("rules")) {
            values.put("rules", plain(decision.get("rules")));
        }
        for (String path : committed()) {
            values.put(
                    path,
                    opened.containsKey(path)
                            ? plain(json(opened.get(path).getBytes(StandardCharsets.UTF_8)))
                            : Variables.UNKNOWN);
        }
        return values;
    }

    private static Map<String, Object> object(JsonNode object) {
        Map<String, Object> members = new LinkedHashMap<>();
        object.forEachEntry((name, value) -> members.put(name, plain(value)));
        return members;
    }

    private static Object plain(JsonNode value) {
        return JSON.convertValue(value, Object.class);
    }

    private static JsonNode json(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new EngineException.Failed("a leaf is not a record", e);
        }
    }
}
