package org.chancery.engine.comparison;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.ModelXml;

/** A form-js schema as a list of {@link Part}: the form, then its components. Every value is a property of one. */
final class FormParts {

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(ModelXml.MAX_DEPTH)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .build();
    private static final Set<String> OF_THE_TOOL =
            Set.of("schemaVersion", "exporter", "executionPlatform", "executionPlatformVersion");
    private static final Set<String> NESTED = Set.of("validate", "properties", "conditional", "layout", "appearance");
    private static final Set<String> DEFAULTS = Set.of(
            "validate.required=false", "readonly=false", "disabled=false", "layout.columns=null", "description=\"\"");
    /** Excludes all wording, because users' answers depend on it and its effect cannot be determined. */
    private static final Set<String> LOOKS = Set.of("showOutline", "height", "verticalAlignment", "layout.columns");

    private static final Pattern WORD = Pattern.compile("\\w+");

    final List<Part> parts = new ArrayList<>();

    /** The ids that form-js assigns to components. They are used only for matching. */
    final Map<Part, String> handles = new HashMap<>();

    private FormParts(JsonNode root) {
        read(root, new Part("", "form", null));
    }

    /** Parses a form; empty if it is not a JSON object. */
    static Optional<FormParts> of(String file) {
        try {
            return Optional.of(JSON.readTree(file)).filter(JsonNode::isObject).map(FormParts::new);
        } catch (JsonProcessingException | NumberFormatException unreadable) {
            return Optional.empty();
        }
    }

    String id() {
        return parts.getFirst().get("id");
    }

    /** Returns the keys under which a service's texts can override this form's wording. */
    Stream<String> textKeys() {
        return parts.stream()
                .flatMap(part -> Stream.concat(
                        Stream.of("field.", "help.", "text.").map(kind -> kind + part.id),
                        part.facts().stream()
                                .filter(fact -> fact.term().equals("option"))
                                .map(option -> "option." + part.id + "." + option.which())));
    }

    private void read(JsonNode component, Part part) {
        parts.add(part);
        for (Map.Entry<String, JsonNode> member : component.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            if (name.equals("components") && isListOfObjects(value)) {
                components(value, part);
            } else if (name.equals("values") && isListOfObjects(value)) {
                options(value, part);
            } else if (NESTED.contains(name) && value.isObject()) {
                value.properties()
                        .forEach(inner -> note(part, name + "/", name + "." + inner.getKey(), inner.getValue()));
            } else if (name.equals("id") && part.parent != null) {
                handles.put(part, value.asText());
            } else if (part.parent != null || !OF_THE_TOOL.contains(name)) {
                note(part, "", name, value);
            }
        }
    }

    private void components(JsonNode list, Part around) {
        String row = "";
        for (JsonNode component : list) {
            String key = component.path("key").asText(component.path("path").asText(""));
            String kind = !key.isEmpty() ? "field" : component.has("components") ? "fields" : "display";
            Part part = new Part(key.isEmpty() ? component.path("id").asText("") : key, kind, around);
            read(component, part);
            // the editor generates row names, so only the sharing of a row matters
            part.take("layout/layout.row");
            String own = component.path("layout").path("row").asText("");
            if (!own.isEmpty() && own.equals(row)) {
                part.add("/beside", Fact.of("beside", "", true));
            }
            row = own;
        }
    }

    private static void options(JsonNode list, Part field) {
        for (JsonNode option : list) {
            String value = shown(option.path("value"));
            String place = exact(option.path("value"));
            field.add("/options", Fact.of("options", value, true));
            field.add("option " + place, new Fact("option", value, "", "", false));
            option.properties().stream()
                    .filter(member -> !member.getKey().equals("value"))
                    .forEach(member -> {
                        String term = member.getKey().equals("label") ? "option-label" : member.getKey();
                        JsonNode text = member.getValue();
                        field.add(
                                "option " + place + " " + member.getKey(),
                                new Fact(term, value, exact(text), shown(text), false));
                    });
        }
    }

    private static void note(Part part, String path, String term, JsonNode value) {
        if (!DEFAULTS.contains(term + "=" + exact(value))) {
            boolean cosmetic = LOOKS.contains(term) && isPlain(value);
            // quote unusual names so that they cannot collide with another member's path
            String place = path.isEmpty() && !WORD.matcher(term).matches() ? '"' + term : path + term;
            part.add(place, new Fact(term, "", exact(value), shown(value), cosmetic));
        }
    }

    /** Excludes expressions and templates, which could show data that the form does not ask for. */
    private static boolean isPlain(JsonNode words) {
        return words.isValueNode()
                && !words.asText().startsWith("=")
                && !words.asText().contains("{{");
    }

    private static boolean isListOfObjects(JsonNode value) {
        return value.isArray() && value.valueStream().allMatch(JsonNode::isObject);
    }

    private static String exact(JsonNode value) {
        try {
            return value.isNumber()
                    ? value.decimalValue().stripTrailingZeros().toString()
                    : JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialise parsed JSON", e);
        }
    }

    private static String shown(JsonNode value) {
        return value.isValueNode() ? value.asText() : value.toString();
    }
}
