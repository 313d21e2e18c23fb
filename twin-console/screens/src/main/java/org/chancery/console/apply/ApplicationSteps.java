package org.chancery.console.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.console.form.KnownFacts;
import org.chancery.console.form.SuggestionProvider.Suggestion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An application form, divided into steps. Each top-level group is a step, and so is each run of fields between groups.
 * Texts outside groups join the step that follows them.
 */
final class ApplicationSteps {

    private final ObjectNode schema;
    private final List<ObjectNode> steps = new ArrayList<>();

    private final List<KnownFacts.Fact> facts;

    /**
     * @param form has no steps if it consisted of known facts
     * @param defaultTitle the title of a step that is not a group
     */
    ApplicationSteps(KnownFacts form, String defaultTitle) {
        facts = form.facts();
        schema = (ObjectNode) JsonMapper.shared().readTree(form.schema());
        if (!facts.isEmpty() && schema.path("components").isEmpty()) {
            return;
        }
        ArrayNode pending = schema.arrayNode();
        for (JsonNode component : schema.path("components")) {
            if (!isGroup(component)) {
                pending.add(component);
                continue;
            }
            if (pending.valueStream().anyMatch(ApplicationSteps::isField)) {
                addStep(newGroup(defaultTitle), pending);
                pending = schema.arrayNode();
            }
            addStep((ObjectNode) component, pending.addAll(component.withArray("components")));
            pending = schema.arrayNode();
        }
        if (steps.isEmpty() || pending.valueStream().anyMatch(ApplicationSteps::isField)) {
            addStep(newGroup(defaultTitle), pending);
        } else {
            steps.getLast().withArray("components").addAll(pending);
        }
        schema.putArray("components").addAll(steps);
    }

    private ObjectNode newGroup(String title) {
        return schema.objectNode()
                .put("type", "group")
                .put("id", "step-" + steps.size())
                .put("label", title);
    }

    private void addStep(ObjectNode group, ArrayNode components) {
        group.put("showOutline", false).set("components", components);
        group.putObject("layout").put("row", "step-" + steps.size());
        steps.add(group);
    }

    /** Returns a form-js schema with one top-level row for each step. */
    String schema() {
        return schema.toString();
    }

    /** Returns {@link #schema} with the facts that it does not ask for. */
    KnownFacts form() {
        return new KnownFacts(schema(), facts);
    }

    int count() {
        return steps.size();
    }

    String title(int step, Map<String, String> texts) {
        JsonNode group = steps.get(step);
        return texts.getOrDefault(
                "field." + group.path("id").asString(""), group.path("label").asString(""));
    }

    /** Returns a step's fields. A list counts as one. */
    List<JsonNode> fields(int step) {
        return fieldsOf(steps.get(step)).toList();
    }

    /** Returns the step of a field such as {@code name} or {@code list[0].name}; {@link #count} if it has none. */
    int stepOf(String field) {
        String key = field.replaceFirst("\\[.*", "");
        return IntStream.range(0, count())
                .filter(step -> fields(step).stream().map(ApplicationSteps::key).anyMatch(key::equals))
                .findFirst()
                .orElse(count());
    }

    /** Returns the values without those of file fields. */
    Map<String, Object> withoutFiles(Map<String, Object> values) {
        Map<String, Object> kept = new HashMap<>(values);
        fieldsOf(schema)
                .filter(field -> field.path("type").asString("").equals("filepicker"))
                .forEach(field -> kept.remove(key(field)));
        return kept;
    }

    /**
     * Returns the answers that select an entry: its key, in the first editable field that looks up the source, and the
     * choice in that field's {@code requiredIf}.
     */
    Map<String, String> selectEntry(String source, String entryKey) {
        Map<String, String> answers = new HashMap<>();
        fieldsOf(schema)
                .filter(field ->
                        field.path("properties").path("lookup").asString("").equals(source)
                                && !field.path("readonly").booleanValue(false))
                .findFirst()
                .ifPresent(field -> {
                    answers.put(key(field), entryKey);
                    String[] choice =
                            field.at("/properties/requiredIf").asString("").split("=");
                    if (choice.length == 2) {
                        answers.put(choice[0].strip(), choice[1].strip());
                    }
                });
        return answers;
    }

    /**
     * Turns each lookup field for which the applicant has entries of their own into a choice among those.
     *
     * @return whether any field has changed
     */
    boolean offerOwnEntries(Function<String, List<Suggestion>> bySource) {
        boolean changed = false;
        for (JsonNode field : fieldsOf(schema).toList()) {
            String source = field.at("/properties/lookup").asString("");
            List<Suggestion> own = source.isEmpty() ? List.of() : bySource.apply(source);
            if (!own.isEmpty()) {
                ObjectNode choice = ((ObjectNode) field).put("type", "radio");
                choice.withObject("/properties").put("ownEntries", true).remove("lookup");
                choice.withObject("/validate").retain("required");
                ArrayNode options = choice.putArray("values");
                own.forEach(
                        entry -> options.addObject().put("value", entry.key()).put("label", entry.description()));
                changed = true;
            }
        }
        return changed;
    }

    /** Returns the keys of the fields that still have a lookup, and not a choice among the applicant's entries. */
    List<String> findLookupKeys() {
        return fieldsOf(schema)
                .filter(field -> field.path("properties").has("lookup"))
                .map(ApplicationSteps::key)
                .toList();
    }

    static String key(JsonNode field) {
        return field.path("key").asString(field.path("path").asString(""));
    }

    private static Stream<JsonNode> fieldsOf(JsonNode parent) {
        return parent.path("components")
                .valueStream()
                .flatMap(child ->
                        isGroup(child) ? fieldsOf(child) : Stream.of(child).filter(ApplicationSteps::isField));
    }

    private static boolean isGroup(JsonNode component) {
        return component.path("type").asString("").equals("group");
    }

    private static boolean isField(JsonNode component) {
        return !key(component).isEmpty();
    }
}
