package org.chancery.console.form;

import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.console.shell.KeyValueList;
import org.chancery.rules.IdentityDocumentNumber;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A form, split into the questions that remain and the answers that the office already knows. The user reads those but
 * cannot change them. This only concerns the screen: the engine checks every value that it must trust.
 *
 * @param schema the form-js schema without the fields of the facts, and without any group that had no other field
 */
public record KnownFacts(String schema, List<Fact> facts) {

    /** @param neighbour the key of a question in the same group; empty if none is left */
    public record Fact(String key, String label, String value, String neighbour) {}

    /**
     * A field stays a question if its value is empty, or if it would refuse the value, which the user could not correct.
     *
     * @param fixed values by the name in a field's property {@code fromAccount}
     */
    public static KnownFacts of(String schema, Map<String, String> fixed) {
        JsonNode root = JsonMapper.shared().readTree(schema);
        List<Fact> facts = new ArrayList<>();
        remove(root, fixed, facts);
        return new KnownFacts(facts.isEmpty() ? schema : root.toString(), List.copyOf(facts));
    }

    private static void remove(JsonNode parent, Map<String, String> fixed, List<Fact> facts) {
        String neighbour = parent.path("components")
                .valueStream()
                .filter(field -> field.has("key") && valueOf(field, fixed).isEmpty())
                .map(field -> field.path("key").asString(""))
                .findFirst()
                .orElse("");
        for (Iterator<JsonNode> components = parent.path("components").iterator(); components.hasNext(); ) {
            JsonNode component = components.next();
            String value = valueOf(component, fixed);
            if (!value.isEmpty()) {
                String key = component.path("key").asString("");
                facts.add(new Fact(key, component.path("label").asString(key), value, neighbour));
                components.remove();
            } else if (component.path("type").asString("").equals("group")) {
                int before = facts.size();
                remove(component, fixed, facts);
                if (facts.size() > before && component.findValue("key") == null) {
                    components.remove();
                }
            }
        }
    }

    private static String valueOf(JsonNode field, Map<String, String> fixed) {
        String value = fixed.getOrDefault(field.at("/properties/fromAccount").asString(""), "");
        boolean refused = value.length() > field.at("/validate/maxLength").asInt(Integer.MAX_VALUE)
                || field.at("/properties/check").asString("").equals("citizen-id")
                        && !IdentityDocumentNumber.isValid(value);
        return refused || field.path("readonly").asBoolean(false) ? "" : value;
    }

    /** Returns the values by field key. */
    public Map<String, Object> values() {
        return facts.stream().collect(Collectors.toMap(Fact::key, Fact::value, (first, same) -> first));
    }

    /** @param texts the model's texts */
    KeyValueList render(Map<String, String> texts, Predicate<Fact> shown) {
        KeyValueList list = new KeyValueList();
        for (Fact fact : facts.stream().filter(shown).toList()) {
            Span value = new Span(fact.value());
            value.getElement().setAttribute("translate", "no");
            list.addItem(texts.getOrDefault("field." + fact.key(), fact.label()), value);
        }
        return list;
    }
}
