package org.chancery.engine.spi.form;

import com.google.re2j.PatternSyntaxException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.LinearRegexCompiler;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.spi.expression.CompiledExpression;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The parts of a form-js schema that the engine uses: its key and its value fields, in form order.
 *
 * @param id the form key
 */
public record FormSchema(String id, List<FormField> fields) {

    /** Variables that are set when a case is submitted and cannot be changed afterwards. */
    public static final Set<String> RESERVED = Set.of("applicant", "caseNumber", "organisation");

    /** Leaves room for an entry index after the list key. */
    private static final int MAX_PERSON_LIST_KEY_LENGTH = 56;

    /** Maximum JSON nesting depth. The UI parses forms with its own, higher limits. */
    private static final int MAX_DEPTH = 100;

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .build())
                    .build())
            .configureForJackson2()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Set<String> STATIC =
            Set.of("text", "html", "image", "spacer", "separator", "button", "table", "documentPreview");

    public FormSchema {
        fields = List.copyOf(fields);
    }

    /** Thrown if a schema cannot be used. */
    public static final class MalformedException extends Exception {

        private final String code;
        private final String name;

        /** @param name the offending key, path or type; empty for the whole form */
        private MalformedException(String code, String name) {
            super(code + " '" + name + "'");
            this.code = code;
            this.name = name;
        }

        /** Returns the message bundle key. */
        public String code() {
            return code;
        }

        public Map<String, Object> details() {
            return Map.of("name", name);
        }
    }

    public Optional<FormField> field(String key) {
        return fields.stream().filter(field -> field.key().equals(key)).findFirst();
    }

    /** Returns the file fields outside lists. In an application form, each declares a document. */
    public List<FormField> documents() {
        return fields.stream().filter(FormField::takesFiles).toList();
    }

    /** Returns the case title, if this form sets it. */
    public Optional<String> title(Map<String, Object> values) {
        return fields.stream()
                .filter(field -> field.title() && !field.readOnly())
                .flatMap(field -> Optional.ofNullable(values.get(field.key())).stream())
                .map(CaseValues::toText)
                .findFirst();
    }

    public static FormSchema parse(String schema) throws MalformedException {
        return parse(schema, Map.of());
    }

    /** @param parties by form key, the party that fills in the form and is the default subject of what it enters */
    public static FormSchema parse(String schema, Map<String, String> parties) throws MalformedException {
        JsonNode root;
        try {
            root = JSON.readTree(schema);
        } catch (JacksonException e) {
            throw new MalformedException("form.malformed", "");
        }
        if (!root.isObject()) {
            throw new MalformedException("form.malformed", "");
        }
        if (root.toString().codePoints().anyMatch(FormSchema::isLoneSurrogate)) {
            throw new MalformedException("form.half-character", "");
        }
        String id = root.path("id").asString("");
        if (id.isEmpty()) {
            throw new MalformedException("form.no-id", "");
        }
        List<FormField> fields =
                parseFields(root.path("components"), List.of(), parties.getOrDefault(id, FormField.APPLICANT));
        Set<String> keys = new HashSet<>();
        for (FormField field : fields) {
            if (!keys.add(field.key())) {
                throw new MalformedException("form.key-twice", field.key());
            }
        }
        validateRequiredIf(fields);
        validatePrefill(fields, keys);
        validateWarnings(fields, keys);
        for (FormField field : fields) {
            if (!field.limits().atMost().stream().allMatch(limit -> keys.containsAll(limit.requiredNames()))) {
                throw new MalformedException("form.bound", field.key());
            }
        }
        return new FormSchema(id, fields);
    }

    /** Checks that each requiredIf condition refers to an option of a sibling choice field. */
    private static void validateRequiredIf(List<FormField> fields) throws MalformedException {
        for (FormField field : fields) {
            Optional<FormField.ChoiceCondition> condition = field.limits().requiredIf();
            if (condition.isPresent()
                    && fields.stream()
                            .noneMatch(other -> other.key()
                                            .equals(condition.get().key())
                                    && other.kind() == FormField.Kind.CHOICE
                                    && !other.readOnly()
                                    && other.options().contains(condition.get().option()))) {
                throw new MalformedException("form.required-if", field.key());
            }
            validateRequiredIf(field.items());
        }
    }

    private static List<FormField> parseFields(JsonNode components, List<JsonNode> groups, String author)
            throws MalformedException {
        if (!components.isArray() && !components.isMissingNode()) {
            throw new MalformedException("form.components", "");
        }
        List<FormField> fields = new ArrayList<>();
        for (JsonNode component : components) {
            String type = component.path("type").asString("");
            List<JsonNode> path =
                    Stream.concat(groups.stream(), Stream.of(component)).toList();
            if ("group".equals(type)) {
                if (!component.path("path").asString("").isEmpty()) {
                    throw new MalformedException(
                            "form.group-path", component.path("path").asString(""));
                }
                fields.addAll(parseFields(component.path("components"), path, author));
            } else if (!STATIC.contains(type)) {
                fields.add(parseField(type, component, path, author));
            }
        }
        return fields;
    }

    /** @param path the enclosing groups and the component itself */
    private static FormField parseField(String type, JsonNode component, List<JsonNode> path, String author)
            throws MalformedException {
        FormField.Kind kind = parseKind(type, component);
        String key =
                component.path(kind == FormField.Kind.LIST ? "path" : "key").asString("");
        if (RESERVED.contains(key)) {
            throw new MalformedException("form.key-reserved", key);
        }
        if (!key.matches("[A-Za-z_][A-Za-z0-9_]{0,63}")) {
            throw new MalformedException("form.key", key);
        }
        JsonNode properties = component.path("properties");
        // Personal by default, so that an omission cannot expose data.
        String privacy = JsonCodec.textOr(properties.path("privacy"), "personal");
        if (!privacy.equals("personal") && !privacy.equals("public")) {
            throw new MalformedException("form.privacy-value", key);
        }
        Optional<String> check = Optional.ofNullable(properties.path("check").stringValue(null));
        if (check.isPresent() && kind != FormField.Kind.TEXT) {
            throw new MalformedException("form.check-of-no-text", key);
        }
        boolean title = properties.path("title").asBoolean(false);
        if (title && privacy.equals("personal")) {
            throw new MalformedException("form.personal-title", key);
        }
        List<FormField> items = kind == FormField.Kind.LIST
                ? parseFields(component.path("components"), List.of(), FormField.APPLICANT)
                : List.of();
        boolean readOnly = component.path("readonly").asBoolean(false)
                || component.path("disabled").asBoolean(false);
        String subject = parseSubject(key, kind, privacy, properties, items, readOnly ? FormField.APPLICANT : author);
        if (privacy.equals("public")) {
            requireAllPublic(items);
        }
        return new FormField(
                key,
                kind,
                component.path("label").asString(key),
                privacy.equals("personal"),
                subject,
                readOnly,
                title,
                properties.path("result").asBoolean(false),
                check,
                properties.path("fromAccount").asString(""),
                properties.path("consent").asBoolean(false),
                parseLookup(key, kind, properties),
                parseReviewAids(key, kind, privacy, properties),
                parseOptions(component),
                parseConstraints(key, component, parseRequiredIf(key, properties), parseHiddenIf(key, path)),
                items);
    }

    private static Optional<FormField.Lookup> parseLookup(String key, FormField.Kind kind, JsonNode properties)
            throws MalformedException {
        String source = properties.path("lookup").asString("").strip();
        String mappings = properties.path("prefill").asString("").strip();
        if (source.isEmpty() && mappings.isEmpty()) {
            return Optional.empty();
        }
        if (source.isEmpty() || kind != FormField.Kind.TEXT && kind != FormField.Kind.CHOICE) {
            throw new MalformedException("form.lookup", key);
        }
        Map<String, String> prefill = new TreeMap<>();
        for (String mapping : mappings.isEmpty() ? new String[0] : mappings.split(",")) {
            String[] sides = mapping.split("=", 2);
            prefill.put(sides[0].strip(), sides[sides.length - 1].strip());
        }
        return Optional.of(new FormField.Lookup(source, Collections.unmodifiableMap(prefill)));
    }

    private static FormField.ReviewAids parseReviewAids(
            String key, FormField.Kind kind, String privacy, JsonNode properties) throws MalformedException {
        Optional<String> source =
                Optional.of(properties.path("showEntry").asString("").strip()).filter(text -> !text.isEmpty());
        if (source.isPresent()
                && (privacy.equals("personal")
                        || kind.valueKind() != ValueKind.STRING
                        || !source.get().matches("(account:)?[^:]+"))) {
            throw new MalformedException("form.show-entry", key);
        }
        try {
            return new FormField.ReviewAids(
                    source,
                    Optional.of(properties.path("warnIf").asString("").strip())
                            .filter(text -> !text.isEmpty())
                            .map(CompiledExpression::parse));
        } catch (EngineException.NotPermitted e) {
            throw new MalformedException("form.warn-if", key);
        }
    }

    /** Checks that each warning reads only the form's own fields, which the clerk may see. */
    private static void validateWarnings(List<FormField> fields, Set<String> keys) throws MalformedException {
        for (FormField field : fields) {
            boolean known = field.aids().warnIf().stream()
                    .flatMap(condition -> condition.requiredNames().stream())
                    .allMatch(name -> keys.contains(name) || name.equals(FormField.ReviewAids.ENTRY));
            if (!known || flatten(field.items()).anyMatch(item -> !item.aids().equals(FormField.ReviewAids.NONE))) {
                throw new MalformedException("form.warn-if", field.key());
            }
        }
    }

    private static FormField.DateLimits parseDateLimits(String key, JsonNode component) throws MalformedException {
        JsonNode properties = component.path("properties");
        FormField.DateLimits limits = new FormField.DateLimits(
                parseDays(key, properties.path("minDaysAhead")),
                parseDays(key, properties.path("maxDaysAhead")),
                properties.path("workingDays").asBoolean(false));
        if (!limits.equals(FormField.DateLimits.NONE)
                && (parseKind(component.path("type").asString(""), component) != FormField.Kind.DATE
                        || limits.minDaysAhead().orElse(Integer.MIN_VALUE)
                                > limits.maxDaysAhead().orElse(Integer.MAX_VALUE))) {
            throw new MalformedException("form.date-limits", key);
        }
        return limits;
    }

    private static OptionalInt parseDays(String key, JsonNode node) throws MalformedException {
        String days = node.asString("").strip();
        if (!days.matches("(-?\\d{1,5})?")) {
            throw new MalformedException("form.date-limits", key);
        }
        return days.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(days));
    }

    /** Checks that a lookup fills only other fields of its form, and none from inside a list. */
    private static void validatePrefill(List<FormField> fields, Set<String> targets) throws MalformedException {
        for (FormField field : fields) {
            Set<String> filled =
                    field.lookup().map(lookup -> lookup.prefill().keySet()).orElse(Set.of());
            if (!targets.containsAll(filled) || filled.contains(field.key())) {
                throw new MalformedException("form.lookup", field.key());
            }
            validatePrefill(field.items(), Set.of());
        }
    }

    /** Returns the fields, including those nested in lists. */
    public Stream<FormField> allFields() {
        return flatten(fields);
    }

    private static Stream<FormField> flatten(List<FormField> fields) {
        return fields.stream().flatMap(field -> Stream.concat(Stream.of(field), flatten(field.items())));
    }

    private static void requireAllPublic(List<FormField> items) throws MalformedException {
        for (FormField item : items) {
            if (item.personal()) {
                throw new MalformedException("form.personal-in-public", item.key());
            }
        }
    }

    /** Returns the field's data subject. Inside a list, the list determines it. */
    private static String parseSubject(
            String key,
            FormField.Kind kind,
            String privacy,
            JsonNode properties,
            List<FormField> items,
            String fallback)
            throws MalformedException {
        String subject = JsonCodec.textOr(properties.path("subject"), fallback);
        if (properties.has("subject") && !privacy.equals("personal")) {
            throw new MalformedException("form.subject-of-public", key);
        }
        if (!subject.matches("[A-Za-z][A-Za-z0-9]{0,63}")) {
            throw new MalformedException("form.subject-name", key);
        }
        if (items.stream().anyMatch(item -> !item.subject().equals(FormField.APPLICANT))) {
            throw new MalformedException("form.subject-in-list", key);
        }
        if (subject.equals(FormField.EACH) && kind != FormField.Kind.LIST) {
            throw new MalformedException("form.subject-each", key);
        }
        if (subject.equals(FormField.EACH) && key.length() > MAX_PERSON_LIST_KEY_LENGTH) {
            throw new MalformedException("form.list-key", key);
        }
        return subject;
    }

    private static FormField.Kind parseKind(String type, JsonNode component) throws MalformedException {
        return switch (type) {
            case "textfield", "textarea" -> FormField.Kind.TEXT;
            case "filepicker" -> FormField.Kind.TEXT; // the names of the files, which are attached as documents
            case "number" -> FormField.Kind.NUMBER;
            case "checkbox" -> FormField.Kind.BOOLEAN;
            case "radio", "select" -> FormField.Kind.CHOICE;
            case "checklist", "taglist" -> FormField.Kind.CHOICES;
            case "datetime" ->
                switch (JsonCodec.textOr(component.path("subtype"), "date")) {
                    case "date" -> FormField.Kind.DATE;
                    case "time" -> FormField.Kind.TIME;
                    default -> FormField.Kind.DATE_TIME;
                };
            case "dynamiclist" -> FormField.Kind.LIST;
            default -> throw new MalformedException("form.component-type", type);
        };
    }

    private static Set<String> parseOptions(JsonNode component) {
        Set<String> options = new LinkedHashSet<>();
        StreamSupport.stream(component.path("values").spliterator(), false)
                .map(option -> option.path("value").asString(""))
                .forEach(options::add);
        return options;
    }

    private static Optional<FormField.ChoiceCondition> parseRequiredIf(String key, JsonNode properties)
            throws MalformedException {
        if (!properties.has("requiredIf")) {
            return Optional.empty();
        }
        String[] sides = properties.path("requiredIf").asString("").split("=", -1);
        if (sides.length != 2) {
            throw new MalformedException("form.required-if", key);
        }
        return Optional.of(new FormField.ChoiceCondition(sides[0].strip(), sides[1].strip()));
    }

    private static FormField.Constraints parseConstraints(
            String key,
            JsonNode component,
            Optional<FormField.ChoiceCondition> requiredIf,
            List<CompiledExpression> hiddenIf)
            throws MalformedException {
        JsonNode validate = component.path("validate");
        try {
            return new FormField.Constraints(
                    validate.path("required").asBoolean(false),
                    requiredIf,
                    parseLength(validate.path("minLength")),
                    parseLength(validate.path("maxLength")),
                    Optional.ofNullable(validate.path("pattern").stringValue(null))
                            .filter(pattern -> !pattern.isEmpty())
                            .map(pattern -> LinearRegexCompiler.compile(pattern, LinearRegexCompiler.MODEL_PROGRAM_SIZE)
                                    .orElseThrow(() -> new PatternSyntaxException("too complex"))),
                    parseNumber(validate.path("min")),
                    parseNumber(validate.path("max")),
                    parseLength(component.path("decimalDigits")),
                    parseNumber(component.at("/properties/total")),
                    Optional.ofNullable(component.at("/properties/atMost").stringValue(null))
                            .map(CompiledExpression::parse),
                    component.path("type").asString("").equals("filepicker")
                            ? FormField.FILE
                            : validate.path("validationType").asString(""),
                    parseDateLimits(key, component),
                    hiddenIf);
        } catch (PatternSyntaxException e) {
            throw new MalformedException("form.pattern", key);
        } catch (NumberFormatException | EngineException.NotPermitted e) {
            throw new MalformedException("form.bound", key);
        }
    }

    private static List<CompiledExpression> parseHiddenIf(String key, List<JsonNode> path) throws MalformedException {
        try {
            return path.stream()
                    .map(component -> component.at("/conditional/hide").asString(""))
                    .filter(condition -> condition.startsWith("="))
                    .map(condition -> CompiledExpression.parse(condition.substring(1)))
                    .toList();
        } catch (EngineException.NotPermitted e) {
            throw new MalformedException("form.hide", key);
        }
    }

    private static OptionalInt parseLength(JsonNode node) {
        return node.asString("").isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(Integer.parseUnsignedInt(node.asString("")));
    }

    private static boolean isLoneSurrogate(int c) {
        return c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
    }

    private static Optional<BigDecimal> parseNumber(JsonNode node) {
        return node.asString("").isEmpty() ? Optional.empty() : Optional.of(new BigDecimal(node.asString("")));
    }
}
