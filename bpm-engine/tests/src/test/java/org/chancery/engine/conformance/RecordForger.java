package org.chancery.engine.conformance;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.chancery.ledger.Leaf;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Simulates a malicious leader by altering a case's records before they are checked. */
final class RecordForger {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();

    private final List<ObjectNode> records = new ArrayList<>();
    private final String founder;

    RecordForger(List<Leaf> leaves) throws IOException {
        for (Leaf leaf : leaves) {
            records.add((ObjectNode) JSON.readTree(leaf.publicPart()));
        }
        founder = records.getFirst().path("actor").path("key").asString();
    }

    List<ObjectNode> records() {
        return records;
    }

    /** Serialises the public parts in their current state. */
    List<byte[]> toBytes() throws IOException {
        List<byte[]> written = new ArrayList<>();
        for (ObjectNode record : records) {
            written.add(JSON.writeValueAsBytes(record));
        }
        return written;
    }

    /** Returns the recorded decision evaluations. */
    List<ObjectNode> decisions() {
        return transitions().stream()
                .filter(at -> at.has("decision"))
                .map(at -> (ObjectNode) at.get("decision"))
                .toList();
    }

    /** Sets the record's time and removes the timestamps of its transitions. */
    static void setTime(ObjectNode record, Instant time) {
        record.put("time", time.toString());
        record.get("transitions").forEach(at -> ((ObjectNode) at).remove("at"));
    }

    /** Returns a record that belongs to no case and has the given timestamp. */
    static byte[] atTime(byte[] record, Instant time) throws IOException {
        ObjectNode other = (ObjectNode) JSON.readTree(record);
        other.put("time", time.toString()).put("case", "");
        other.putArray("transitions");
        other.remove("transitionsDeflated");
        return JSON.writeValueAsBytes(other);
    }

    void change(String change) {
        for (String instruction : change.split(";")) {
            apply(instruction.strip().split(" "));
        }
    }

    private void apply(String[] words) {
        String element = words.length > 1 ? words[1] : "";
        switch (words[0]) {
            case "drop" -> remove(at -> hasValue(at, "type", words[1]) && hasValue(at, "element", words[2]), 0);
            case "skip" -> remove(at -> hasValue(at, "element", element), 0);
            case "forget" -> dropInstance(words);
            case "flows" -> forEachTransition(element, at -> at.has("flows"), at -> setFlows(at, words[2]));
            case "fact" -> forEachTransition(element, at -> at.has("facts"), at -> putFact(at, words[2], words[3]));
            case "told" ->
                transitions().stream()
                        .filter(at -> hasValue(at, "type", "variable")
                                && at.path("facts").has(words[1]))
                        .reduce((first, last) -> last)
                        .ifPresent(at -> putFact(at, words[1], words[2]));
            case "rename" -> forEachTransition(element, at -> true, at -> at.put("element", words[2]));
            case "earlier" -> backdate(findRecord(element, "passed", "completed"));
            case "begunEarlier" -> backdate(findRecord(element, "started"));
            case "stoppedEarlier" -> backdate(findRecord(element, "cancelled"));
            case "stillborn" -> {
                ObjectNode at = transitions().stream()
                        .filter(found -> hasValue(found, "type", "started") && hasValue(found, "element", element))
                        .findFirst()
                        .orElseThrow();
                at.put("type", "cancelled").remove("instance");
            }
            case "exchange" -> reuseFirstScope(element);
            case "org" -> ((ObjectNode) findRecord(element, "completed").get("actor")).put("org", words[2]);
            case "person" -> ((ObjectNode) findRecord(element, "completed").get("actor")).put("key", words[2]);
            case "founder" -> {
                ((ObjectNode) findRecord(element, "completed").get("actor")).put("key", founder);
                ((ObjectNode) findRecord(element, "claimed").get("actor")).put("key", founder);
            }
            case "nobody" -> findRecord(element, "completed").remove("actor");
            case "model" -> findRecord(element, "completed").put("model", "x".repeat(43));
            case "again" -> records.add(findRecord(element, "completed").deepCopy());
            case "decided" -> changeDecision(element, words);
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    /** Drops one of several activity instances, identified by its tag. */
    private void dropInstance(String[] words) {
        if (words.length == 3) {
            remove(at -> hasValue(at, "type", words[1]) && hasValue(at, "element", words[2]), 1);
            return;
        }
        String tag = transitions().stream()
                .filter(at -> hasValue(at, "element", words[1]))
                .reduce((first, last) -> last)
                .orElseThrow()
                .get("instance")
                .asString();
        remove(at -> hasValue(at, "instance", tag), 0);
    }

    /** Gives the element's second activity instance the same scope as the first. */
    private void reuseFirstScope(String element) {
        List<ObjectNode> started = transitions().stream()
                .filter(at -> hasValue(at, "type", "started") && hasValue(at, "element", element))
                .toList();
        started.get(1).put("scope", started.get(0).get("scope").asString());
    }

    private void changeDecision(String element, String[] words) {
        forEachTransition(element, at -> at.has("decision"), at -> {
            ObjectNode decision = (ObjectNode) at.get("decision");
            if (words[2].equals("rules")) {
                decision.set("rules", JsonNodeFactory.instance.arrayNode().add(words[3]));
            } else {
                ((ObjectNode) decision.get(words[2])).set(words[3], value(words[4]));
            }
        });
    }

    private static void backdate(ObjectNode record) {
        Instant time = Instant.parse(record.get("time").asString()).minus(Duration.ofHours(2));
        record.put("time", time.toString());
    }

    private List<ObjectNode> transitions() {
        List<ObjectNode> all = new ArrayList<>();
        records.forEach(record -> record.get("transitions").forEach(at -> all.add((ObjectNode) at)));
        return all;
    }

    private ObjectNode findRecord(String element, String... types) {
        return records.stream()
                .filter(record -> {
                    for (JsonNode at : record.get("transitions")) {
                        if (hasValue(at, "element", element)
                                && List.of(types).contains(at.get("type").asString())) {
                            return true;
                        }
                    }
                    return false;
                })
                .findFirst()
                .orElseThrow();
    }

    private void forEachTransition(
            String element, Predicate<ObjectNode> which, java.util.function.Consumer<ObjectNode> change) {
        transitions().stream()
                .filter(at -> hasValue(at, "element", element))
                .filter(which)
                .forEach(change);
    }

    private static void setFlows(ObjectNode at, String flows) {
        ArrayNode list = at.putArray("flows");
        for (String flow : flows.split(",")) {
            list.add(flow);
        }
    }

    private static void putFact(ObjectNode at, String fact, String value) {
        ((ObjectNode) at.get("facts")).set(fact, value(value));
    }

    private static JsonNode value(String text) {
        return JSON.valueToTree(ScriptedEngineFixture.parseValue(text));
    }

    private static boolean hasValue(JsonNode at, String member, String value) {
        return at.path(member).asString().replace("#multiInstanceBody", "#").equals(value);
    }

    private void remove(Predicate<JsonNode> which, int limit) {
        int left = limit == 0 ? Integer.MAX_VALUE : limit;
        for (ObjectNode record : records) {
            ArrayNode kept = JsonNodeFactory.instance.arrayNode();
            for (JsonNode at : record.get("transitions")) {
                if (left > 0 && which.test(at)) {
                    left--;
                } else {
                    kept.add(at);
                }
            }
            record.set("transitions", kept);
        }
    }
}
