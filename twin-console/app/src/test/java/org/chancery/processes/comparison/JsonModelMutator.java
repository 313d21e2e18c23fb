package org.chancery.processes.comparison;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Mutates a form. */
final class JsonModelMutator implements ModelMutator {

    private static final Set<String> IGNORED =
            Set.of("schemaVersion", "executionPlatform", "executionPlatformVersion", "exporter", "row", "id");
    private static final Set<String> COSMETIC = Set.of("columns", "showOutline", "layout");

    private record Member(ObjectNode owner, String name) {}

    private final JsonNode root;
    private final Random random;
    private final List<Member> members = new ArrayList<>();

    JsonModelMutator(String text, Random random) {
        this.root = JsonMapper.builderWithJackson2Defaults().build().readTree(text);
        this.random = random;
        collect(root);
    }

    private void collect(JsonNode node) {
        node.properties().stream()
                .filter(member -> !IGNORED.contains(member.getKey()))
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
        String name = pick(members.stream().map(Member::name).distinct().toList());
        ObjectNode owner = pick(members.stream()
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
        } else if (random.nextBoolean() && !value.asString().equals("false")) {
            owner.remove(name);
            return new Mutation("removed " + what, COSMETIC.contains(name));
        } else if (value.isBoolean()) {
            owner.put(name, !value.asBoolean());
        } else if (value.isNumber()) {
            owner.put(name, value.asLong() + 1);
        } else {
            owner.put(name, value.asString() + "x");
        }
        return new Mutation("changed " + what, COSMETIC.contains(name));
    }

    /** Serialises the form with shuffled members and renamed rows. */
    @Override
    public String reformat() {
        return serialize(root).replace("\"Row_", "\"Line_");
    }

    private String serialize(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().map(this::serialize).collect(Collectors.joining(",\n", "[", "]"));
        } else if (!node.isObject()) {
            return node.toString();
        }
        List<String> written = new ArrayList<>();
        node.properties().forEach(one -> written.add(new StringNode(one.getKey()) + " : " + serialize(one.getValue())));
        Collections.shuffle(written, random);
        return "{" + String.join(",", written) + "}";
    }

    private <T> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
