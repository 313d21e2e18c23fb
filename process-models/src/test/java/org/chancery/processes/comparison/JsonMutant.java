package org.chancery.processes.comparison;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Mutates a form. */
final class JsonMutant implements Mutant {

    private static final Set<String> IDLE =
            Set.of("schemaVersion", "executionPlatform", "executionPlatformVersion", "exporter", "row", "id");
    private static final Set<String> SHOWN = Set.of("columns", "showOutline", "layout");

    private record Member(ObjectNode owner, String name) {}

    private final JsonNode root;
    private final Random random;
    private final List<Member> members = new ArrayList<>();

    JsonMutant(String text, Random random) throws JsonProcessingException {
        this.root = new ObjectMapper().readTree(text);
        this.random = random;
        collect(root);
    }

    private void collect(JsonNode node) {
        node.properties().stream()
                .filter(member -> !IDLE.contains(member.getKey()))
                .forEach(member -> {
                    members.add(new Member((ObjectNode) node, member.getKey()));
                    collect(member.getValue());
                });
        if (node.isArray()) {
            node.forEach(this::collect);
        }
    }

    /** Picks each member name with equal probability, regardless of how often it occurs. */
    @Override
    public Mutation mutate() {
        String name = any(members.stream().map(Member::name).distinct().toList());
        ObjectNode owner = any(members.stream()
                        .filter(one -> one.name().equals(name))
                        .toList())
                .owner();
        JsonNode value = owner.get(name);
        String what = name + " of " + owner;
        if (value instanceof ArrayNode list && !list.isEmpty()) {
            JsonNode gone = list.remove(random.nextInt(list.size()));
            return new Mutation("removed " + gone, !gone.toString().matches(".*\"(key|value)\".*"));
        } else if (value instanceof ObjectNode inner) {
            inner.put("novel", 1);
            return new Mutation("extended " + what, false);
        } else if (value.isNull() || value.isArray()) {
            return mutate();
        } else if (random.nextBoolean() && !value.asText().equals("false")) {
            owner.remove(name);
            return new Mutation("removed " + what, SHOWN.contains(name));
        } else if (value.isBoolean()) {
            owner.put(name, !value.asBoolean());
        } else if (value.isNumber()) {
            owner.put(name, value.asLong() + 1);
        } else {
            owner.put(name, value.asText() + "x");
        }
        return new Mutation("changed " + what, SHOWN.contains(name));
    }

    /** Serialises the form with shuffled members and renamed rows. */
    @Override
    public String respelt() {
        return written(root).replace("\"Row_", "\"Line_");
    }

    private String written(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().map(this::written).collect(Collectors.joining(",\n", "[", "]"));
        } else if (!node.isObject()) {
            return node.toString();
        }
        List<String> written = new ArrayList<>();
        node.properties().forEach(one -> written.add(new TextNode(one.getKey()) + " : " + written(one.getValue())));
        Collections.shuffle(written, random);
        return "{" + String.join(",", written) + "}";
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
