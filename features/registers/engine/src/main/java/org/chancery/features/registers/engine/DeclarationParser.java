package org.chancery.features.registers.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterDeclaration.DocumentType;
import org.chancery.features.registers.RegisterLoadService;
import tools.jackson.databind.JsonNode;

/** Parses and validates the file that declares a register. */
final class DeclarationParser {

    /** What an invariant calls the values of the version before; null for a new entry. */
    static final String PREVIOUS = "previous";

    /** Names that a step reads like fields. */
    static final Set<String> BUILT_IN_FIELDS = Set.of("version", "validFrom");

    static final String HOLDER_ERROR = "declaration.holder";

    private static final int MAX_LENGTH = 60_000;

    /** Witnesses keep the rules in memory. */
    private static final int MAX_RULES_LENGTH = 4_000;

    private static final int MAX_INDEXES = 5;
    private static final int MAX_PREDICATES = 8;

    private DeclarationParser() {}

    /** @throws EngineException.NotPermitted with the first error */
    static RegisterDeclaration parse(String text) {
        require(text.length() <= MAX_LENGTH, "declaration.too-large", "");
        FormSchema form;
        try {
            form = FormSchema.parse(text);
        } catch (FormSchema.MalformedException e) {
            throw new EngineException.NotPermitted(e.code(), e.details());
        }
        JsonNode rules = JsonCodec.parse(text.getBytes(StandardCharsets.UTF_8)).path("register");
        require(rules.toString().length() <= MAX_RULES_LENGTH, "declaration.too-large", "");
        require(form.id().matches(TemplateProperties.CODE), "declaration.name", form.id());
        String visibility = JsonCodec.textOr(rules.path("visibility"), "closed");
        require(visibility.matches("open|closed|personal"), "declaration.rule", "visibility");
        require(
                !rules.has("twoPersonRule") || rules.get("twoPersonRule").isBoolean(),
                "declaration.rule",
                "twoPersonRule");
        if (visibility.equals("personal")) {
            rules.propertyNames()
                    .forEach(name -> require(
                            name.matches("key|visibility|custodian|readers|subjectAccess"),
                            "declaration.personal-rule",
                            name));
        }
        RegisterDeclaration declaration = new RegisterDeclaration(
                form.id(),
                form.fields(),
                rules.path("key").asString(""),
                RegisterDeclaration.Visibility.valueOf(visibility.toUpperCase(Locale.ROOT)),
                rules.path("custodian").asString(""),
                names(rules, "indexes"),
                Optional.of(rules.path("fileHash"))
                        .filter(name -> !name.isMissingNode())
                        .map(node -> node.asString("")),
                names(rules, "writers"),
                names(rules, "readers"),
                rules.path("subjectAccess").booleanValue(false),
                names(rules, "overrideHolds"),
                rules.path("twoPersonRule").booleanValue(false),
                conditions(rules, "invariants"),
                documents(rules.path("documents"), form),
                payee(rules.path("payee"), form),
                rules.optional("notice").map(new NoticeDesignParser(form)::parse),
                rules.optional("holder")
                        .map(rule -> holder(rule, rules.path("key").asString(""), form)),
                new DateRuleParser(form, rules).parse());
        require(declaration.notice().isEmpty() || declaration.open(), NoticeDesignParser.ERROR, "visibility");
        validate(declaration);
        require(
                !rules.has("subjectAccess") || rules.get("subjectAccess").isBoolean() && declaration.listsPeople(),
                "declaration.subject-access",
                "");
        return declaration;
    }

    private static Optional<RegisterDeclaration.PayeeFields> payee(JsonNode rule, FormSchema form) {
        if (rule.isMissingNode()) {
            return Optional.empty();
        }
        List<String> keys = Stream.of("name", "account", "bank")
                .flatMap(member -> form.field(rule.path(member).asString("")).stream())
                .filter(field -> field.kind() == FormField.Kind.TEXT)
                .map(FormField::key)
                .toList();
        require(keys.size() == 3 && rule.size() == 3, "declaration.rule", "payee");
        return Optional.of(new RegisterDeclaration.PayeeFields(keys.get(0), keys.get(1), keys.get(2)));
    }

    /** The deployment checks the title and the columns, because they may be in another register. */
    private static RegisterDeclaration.HolderRule holder(JsonNode rule, String key, FormSchema form) {
        rule.propertyNames()
                .forEach(name -> require(
                        name.matches("field|coHolders|title|columns|details|uniqueBy|companies"), HOLDER_ERROR, name));
        Optional<FormField> field = form.field(rule.path("field").asString(""))
                .filter(found -> found.identifiesPerson() || found.kind() == FormField.Kind.TEXT && !found.personal());
        require(field.isPresent(), HOLDER_ERROR, "field");
        list(rule, "uniqueBy")
                .forEach(name -> require(
                        form.field(name).filter(found -> !found.personal()).isPresent(), HOLDER_ERROR, name));
        boolean companies = rule.path("companies").booleanValue(false);
        list(rule, "coHolders")
                .forEach(name -> require(
                        !companies
                                && field.get().identifiesPerson()
                                && form.field(name)
                                        .filter(FormField::identifiesPerson)
                                        .isPresent(),
                        HOLDER_ERROR,
                        name));
        require(
                !companies
                        || field.get().identifiesPerson()
                                && form.field(key).flatMap(FormField::check).equals(Optional.of(FormField.CREDIT_CODE)),
                HOLDER_ERROR,
                "companies");
        return new RegisterDeclaration.HolderRule(
                field.get().key(),
                list(rule, "coHolders"),
                JsonCodec.textOr(rule.path("title"), key),
                list(rule, "columns"),
                rule.optional("details").map(name -> name.asString("")),
                list(rule, "uniqueBy"),
                companies);
    }

    private static SortedSet<String> names(JsonNode rules, String rule) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(list(rules, rule)));
    }

    private static List<String> list(JsonNode rules, String rule) {
        JsonNode list = rules.path(rule);
        require(
                list.isMissingNode() || list.isArray() && list.valueStream().allMatch(JsonNode::isString),
                "declaration.rule",
                rule);
        return list.valueStream().map(node -> node.asString("")).toList();
    }

    private static List<DocumentType> documents(JsonNode object, FormSchema form) {
        require(object.isMissingNode() || object.isObject(), "declaration.rule", "documents");
        List<DocumentType> types = new ArrayList<>();
        object.forEachEntry((name, json) -> {
            DocumentType type = new DocumentType(
                    name,
                    list(json, "fields"),
                    list(json, "disclose"),
                    json.path("validUntil").asString(""),
                    json.path("suspendedIf").asString(""),
                    conditions(json, "predicates"),
                    json.optional("details")
                            .map(details -> new RegisterDeclaration.DocumentDetails(
                                    details.path("register").asString(""), list(details, "fields"), 0)),
                    json.optional("renewedBy").map(service -> service.asString("")));
            boolean expiryFits = type.validUntil().isEmpty()
                    || type.fields().contains(type.validUntil())
                            && form.field(type.validUntil())
                                    .filter(field -> field.kind() == FormField.Kind.DATE && !field.personal())
                                    .isPresent();
            require(
                    name.matches(TemplateProperties.CODE)
                            && json.propertyStream()
                                    .allMatch(
                                            member -> member.getKey()
                                                    .matches(
                                                            "fields|disclose|validUntil|suspendedIf|predicates|details|renewedBy"))
                            && !type.fields().isEmpty()
                            && type.fields().stream()
                                    .allMatch(key -> form.field(key).isPresent())
                            && type.fields().containsAll(type.disclose())
                            && expiryFits
                            && suspensionFits(type, form)
                            && predicatesFit(type),
                    "declaration.document",
                    name);
            types.add(type);
        });
        return List.copyOf(types);
    }

    /** A printed field could not change without superseding the document. */
    private static boolean suspensionFits(DocumentType type, FormSchema form) {
        return type.suspendedIf().isEmpty()
                || !type.fields().contains(type.suspendedIf())
                        && form.field(type.suspendedIf())
                                .filter(field -> field.kind() == FormField.Kind.BOOLEAN && !field.personal())
                                .isPresent();
    }

    private static boolean predicatesFit(DocumentType type) {
        return type.predicates().size() <= MAX_PREDICATES
                && type.predicates().values().stream()
                        .flatMap(condition -> CompiledExpression.parse(condition).requiredNames().stream())
                        .allMatch(name ->
                                name.equals(DocumentType.TODAY) || type.fields().contains(name));
    }

    private static SortedMap<String, String> conditions(JsonNode rules, String rule) {
        JsonNode object = rules.path(rule);
        require(object.isMissingNode() || object.isObject(), "declaration.rule", rule);
        SortedMap<String, String> conditions = new TreeMap<>();
        object.forEachEntry((name, condition) -> {
            require(name.matches(TemplateProperties.CODE) && condition.isString(), "declaration.rule", rule);
            conditions.put(name, condition.asString(""));
        });
        return Collections.unmodifiableSortedMap(conditions);
    }

    private static void validate(RegisterDeclaration declaration) {
        require(declaration.custodian().matches(TemplateProperties.CODE), "declaration.custodian", "");
        require(isText(declaration, declaration.key(), declaration.personal()), "declaration.key", declaration.key());
        declaration
                .fileHash()
                .ifPresent(name -> require(isText(declaration, name, false), "declaration.rule", "fileHash"));
        for (FormField field : declaration.fields()) {
            if (declaration.personal()) {
                require(field.personal(), "declaration.personal-field", field.key());
                require(!field.key().equals(RegisterLoadService.CLOSED), "declaration.reserved", field.key());
            }
            require(
                    !BUILT_IN_FIELDS.contains(field.key()) && !field.key().equals(PREVIOUS),
                    "declaration.reserved",
                    field.key());
            require(
                    !field.readOnly()
                            && field.lookup().isEmpty()
                            && field.limits().dates().equals(FormField.DateLimits.NONE)
                            && field.limits().hiddenIf().isEmpty()
                            && field.limits().requiredIf().isEmpty(),
                    "declaration.conditional",
                    field.key());
        }
        for (String index : declaration.indexes()) {
            boolean searchable = declaration
                    .field(index)
                    .filter(field -> !field.personal() && !index.equals(declaration.key()))
                    .filter(field -> field.kind() != FormField.Kind.LIST && field.kind() != FormField.Kind.CHOICES)
                    .isPresent();
            require(searchable && declaration.indexes().size() <= MAX_INDEXES, "declaration.index", index);
        }
        declaration.invariants().values().stream()
                .flatMap(condition ->
                        new TreeSet<>(CompiledExpression.parse(condition).requiredNames()).stream())
                .filter(name -> !name.equals(PREVIOUS))
                .forEach(name -> require(
                        declaration
                                .field(name)
                                .filter(field -> !field.personal())
                                .isPresent(),
                        "declaration.invariant",
                        name));
    }

    private static boolean isText(RegisterDeclaration declaration, String name, boolean personal) {
        return declaration
                .field(name)
                .filter(field -> field.kind() == FormField.Kind.TEXT && field.personal() == personal)
                .isPresent();
    }

    private static void require(boolean valid, String code, String name) {
        if (!valid) {
            throw new EngineException.NotPermitted(code, Map.of("name", name));
        }
    }
}
