package org.chancery.engine.modeldiff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelXmlParser;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** A form-js schema as a list of {@link ModelPart}: the form, then its components. Every value is a property of one. */
final class FormDiffModel {

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(ModelXmlParser.MAX_DEPTH)
                            .build())
                    .build())
            .configureForJackson2()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .build();
    private static final Set<String> TOOL_METADATA =
            Set.of("schemaVersion", "exporter", "executionPlatform", "executionPlatformVersion");
    private static final Set<String> NESTED = Set.of("validate", "properties", "conditional", "layout", "appearance");
    private static final Set<String> DEFAULTS = Set.of(
            "validate.required=false", "readonly=false", "disabled=false", "layout.columns=null", "description=\"\"");
    /** Excludes all wording, because users' answers depend on it and its effect cannot be determined. */
    private static final Set<String> COSMETIC_PROPERTIES =
            Set.of("showOutline", "height", "verticalAlignment", "layout.columns");

    private static final Pattern WORD = Pattern.compile("\\w+");

    final List<ModelPart> parts = new ArrayList<>();

    /** The ids that form-js assigns to components. They are used only for matching. */
    final Map<ModelPart, String> componentIds = new HashMap<>();

    private FormDiffModel(JsonNode root) {
        read(root, new ModelPart("", "form", null));
    }

    /** Parses a form; empty if it is not a JSON object. */
    static Optional<FormDiffModel> of(String file) {
        try {
            return Optional.of(JSON.readTree(file)).filter(JsonNode::isObject).map(FormDiffModel::new);
        } catch (JacksonException | NumberFormatException unreadable) {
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
                        part.properties().stream()
                                .filter(property -> property.name().equals("option"))
                                .map(option -> "option." + part.id + "." + option.qualifier())));
    }

    private void read(JsonNode component, ModelPart part) {
        parts.add(part);
        for (Map.Entry<String, JsonNode> member : component.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            if (name.equals("components") && isListOfObjects(value)) {
                readComponents(value, part);
            } else if (name.equals("values") && isListOfObjects(value)) {
                readOptions(value, part);
            } else if (value.isObject() && (NESTED.contains(name) || part.parent == null && isRules(name, value))) {
                value.properties()
                        .forEach(inner -> addProperty(part, name + "/", name + "." + inner.getKey(), inner.getValue()));
            } else if (name.equals("id") && part.parent != null) {
                componentIds.put(part, value.asString(""));
            } else if (part.parent != null || !TOOL_METADATA.contains(name)) {
                addProperty(part, "", name, value);
            }
        }
    }

    /** Returns whether a top-level member holds a declaration's rules, which are compared one by one. */
    private static boolean isRules(String name, JsonNode value) {
        return ModelFiles.isDeclaration("file." + name) && WORD.matcher(name).matches() && !value.isEmpty();
    }

    private void readComponents(JsonNode list, ModelPart parent) {
        String row = "";
        for (JsonNode component : list) {
            String key = component.path("key").asString(component.path("path").asString(""));
            String kind = !key.isEmpty() ? "field" : component.has("components") ? "fields" : "display";
            ModelPart part = new ModelPart(key.isEmpty() ? component.path("id").asString("") : key, kind, parent);
            read(component, part);
            // the editor generates row names, so only the sharing of a row matters
            part.remove("layout/layout.row");
            String currentRow = component.path("layout").path("row").asString("");
            if (!currentRow.isEmpty() && currentRow.equals(row)) {
                part.add("/beside", ModelProperty.of("beside", "", true));
            }
            row = currentRow;
        }
    }

    private static void readOptions(JsonNode list, ModelPart field) {
        for (JsonNode option : list) {
            String value = display(option.path("value"));
            String location = canonical(option.path("value"));
            field.add("/options", ModelProperty.of("options", value, true));
            field.add("option " + location, new ModelProperty("option", value, "", "", false));
            option.properties().stream()
                    .filter(member -> !member.getKey().equals("value"))
                    .forEach(member -> {
                        String term = member.getKey().equals("label") ? "option-label" : member.getKey();
                        JsonNode text = member.getValue();
                        field.add(
                                "option " + location + " " + member.getKey(),
                                new ModelProperty(term, value, canonical(text), display(text), false));
                    });
        }
    }

    private static void addProperty(ModelPart part, String path, String term, JsonNode value) {
        if (!DEFAULTS.contains(term + "=" + canonical(value))) {
            boolean cosmetic = COSMETIC_PROPERTIES.contains(term) && isLiteral(value);
            // quote unusual names so that they cannot collide with another member's path
            String location = path.isEmpty() && !WORD.matcher(term).matches() ? '"' + term : path + term;
            part.add(location, new ModelProperty(term, "", canonical(value), display(value), cosmetic));
        }
    }

    /** Excludes expressions and templates, which could show data that the form does not ask for. */
    private static boolean isLiteral(JsonNode value) {
        return value.isValueNode()
                && !value.asString("").startsWith("=")
                && !value.asString("").contains("{{");
    }

    private static boolean isListOfObjects(JsonNode value) {
        return value.isArray() && value.valueStream().allMatch(JsonNode::isObject);
    }

    private static String canonical(JsonNode value) {
        try {
            return value.isNumber()
                    ? value.decimalValue().stripTrailingZeros().toString()
                    : JSON.writeValueAsString(value);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot serialise parsed JSON", e);
        }
    }

    private static String display(JsonNode value) {
        return value.isValueNode() ? value.asString("null") : value.toString();
    }
}
