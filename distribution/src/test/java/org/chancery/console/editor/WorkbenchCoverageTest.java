package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackSchemas;
import org.chancery.engine.template.TaskTemplates;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything that a shipped pack uses can be set in the workbench, in both languages, and is in the reference. It reads
 * the descriptions from which the editors draw their controls.
 */
class WorkbenchCoverageTest {

    private static final Path REFERENCE = Path.of("../docs/reference");
    private static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";
    private static final List<Locale> LANGUAGES = List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE);

    /** The pages that describe each format. */
    private static final Map<String, String> PAGES = Map.ofEntries(
            Map.entry("pack", "pack-schemas"),
            Map.entry("form", "application-forms"),
            Map.entry("register", "registers holdings credentials"),
            Map.entry("book", "accounts payments"),
            Map.entry("office", "offices"),
            Map.entry("monitor", "monitors"),
            Map.entry("access", "access"),
            Map.entry("offer", "offers"),
            Map.entry("connector", "connectors"),
            Map.entry("lab", "training"),
            Map.entry("domain", "city-domains"));

    /** What the form editor sets with controls of its own, or by itself. */
    private static final Set<String> BASIC_FIELD_MEMBERS =
            Set.of(("type id key path label dateLabel description text values"
                            + " conditional components layout isRepeating showOutline timeLabel timeSerializingFormat use24h")
                    .split(" "));

    private final Set<String> checked = new TreeSet<>();
    private final Set<String> gaps = new TreeSet<>();

    @Test
    void everyStepTemplateAndExtensionProperty() throws IOException {
        String reference;
        try (Stream<Path> pages = Files.list(REFERENCE)) {
            reference = pages.filter(page -> !page.endsWith("error-codes.md"))
                    .map(WorkbenchCoverageTest::read)
                    .collect(Collectors.joining());
        }
        List<String> processes = ShippedPacks.available().stream()
                .flatMap(pack -> pack.filterBySuffix(".bpmn").values().stream())
                .toList();
        List<Element> elements = DraftDeclarations.findElements(processes, "*").toList();
        for (Locale language : LANGUAGES) {
            JsonNode editor = JsonMapper.shared()
                    .valueToTree(
                            ProcessEditorOptions.of(ModelFiles.of(Map.of()), TaskTemplates.descriptors(), language));
            for (Element element : elements) {
                String call = element.getAttributeNS(CAMUNDA, "delegateExpression");
                if (!call.isEmpty()) {
                    String step = call.substring(2, call.length() - 1);
                    boolean offered =
                            editor.get("menu").findValuesAsString("step").contains(step)
                                    && editor.get("words").has("template." + step);
                    expect(call, offered, call, reference);
                } else if (element.getLocalName().equals("property")) {
                    String name = element.getAttribute("name");
                    Element owner =
                            (Element) element.getParentNode().getParentNode().getParentNode();
                    boolean offered = editor.get("words").has("property." + name)
                            && editor.get("properties").valueStream().anyMatch(one -> suits(one, name, owner));
                    expect(name + " on " + owner.getLocalName(), offered, name, reference);
                }
            }
        }

        assertThat(checked).contains("${collectPayment}", "legalBasis on process", "entryValues on serviceTask");
        assertThat(gaps).isEmpty();
    }

    /** As {@code suitable} in {@code process/extension.js}. */
    private static boolean suits(JsonNode described, String name, Element owner) {
        String type = owner.getLocalName();
        String kinds = type.equals("process")
                ? type
                : type + "|flowNode|" + (type.endsWith("Event") ? "event" : "activity")
                        + (type.endsWith("Task") ? "|task" : "")
                        + (type.matches("endEvent|intermediateThrowEvent") ? "|throwEvent" : "");
        Element worked = type.endsWith("Event")
                        && owner.getElementsByTagNameNS("*", "messageEventDefinition")
                                        .item(0)
                                instanceof Element message
                ? message
                : owner;
        return described.get("name").asString().equals(name)
                && described
                        .get("on")
                        .valueStream()
                        .anyMatch(on -> on.asString().matches("(?i)bpmn:(" + kinds + ")"))
                && described
                        .path("when")
                        .propertyStream()
                        .allMatch(condition -> worked.getAttributeNS(
                                        CAMUNDA, condition.getKey().replace("camunda:", ""))
                                .equals(condition.getValue().asString()));
    }

    @Test
    void everyFieldPropertyAndDeclarationMember() {
        for (Locale language : LANGUAGES) {
            JsonNode fieldSchema =
                    PackSchemas.findWithTexts("form", language).orElseThrow().at("/$defs/field");
            PAGES.forEach((format, pages) -> {
                JsonNode schema = PackSchemas.findWithTexts(format, language).orElseThrow();
                String reference = readPages(pages);
                String fieldReference = reference + readPages(PAGES.get("form"));
                findFiles(format).forEach(json -> {
                    if (format.equals("pack")) {
                        expectMembers(format, json, schema, reference);
                    } else if (!format.equals("form")) {
                        expectMembers(format, json.get(format), schema.at("/properties/" + format), reference);
                    }
                    fieldsOf(json).forEach(field -> expectSettings(format, field, field, fieldSchema, fieldReference));
                });
            });
        }

        assertThat(checked)
                .contains("pack.modules", "register.documents.details.fields", "lookup on textfield in form");
        assertThat(gaps).isEmpty();
    }

    /** The settings form shows each member that has a title. */
    private void expectMembers(String path, JsonNode value, JsonNode schema, String reference) {
        if (schema.has("properties")) {
            value.forEachEntry((name, member) -> {
                JsonNode described = schema.get("properties").path(name);
                expect(path + "." + name, described.has("title"), name, reference);
                expectMembers(path + "." + name, member, described, reference);
            });
        } else {
            JsonNode element = schema.optional("items").orElse(schema.path("additionalProperties"));
            value.forEach(one -> expectMembers(path, one, element, reference));
        }
    }

    /** As {@code FormPanel} offers them. */
    private void expectSettings(String format, JsonNode field, JsonNode settings, JsonNode schema, String reference) {
        String type = field.get("type").asString();
        settings.forEachEntry((name, value) -> {
            JsonNode described = schema.get("properties").path(name);
            JsonNode control = described.path("x-editor");
            if (described.has("properties")) {
                expectSettings(format, field, value, described, reference);
            } else if (settings != field || !BASIC_FIELD_MEMBERS.contains(name)) {
                boolean offered = described.has("title")
                        && List.of("all", "." + format)
                                .contains(control.path("files").asString(".form"))
                        && (!control.has("on")
                                || control.get("on")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .anyMatch(type::equals));
                expect(name + " on " + type + " in " + format, offered, name, reference);
            }
        });
    }

    private void expect(String what, boolean offered, String name, String reference) {
        if (!offered) {
            gaps.add(what + " cannot be set in the workbench");
        }
        if (checked.add(what)
                && !Pattern.compile("`" + Pattern.quote(name) + "[`=]|\"" + Pattern.quote(name) + "\":")
                        .matcher(reference)
                        .find()) {
            gaps.add(what + " is not in the reference");
        }
    }

    private static Stream<JsonNode> findFiles(String format) {
        return ShippedPacks.available().stream()
                .flatMap(pack ->
                        pack.filterBySuffix(format.equals("pack") ? "pack.json" : "." + format).values().stream())
                .map(JsonMapper.shared()::readTree);
    }

    private static Stream<JsonNode> fieldsOf(JsonNode parent) {
        return parent.path("components")
                .valueStream()
                .flatMap(field -> Stream.concat(Stream.of(field), fieldsOf(field)));
    }

    private static String readPages(String names) {
        return Stream.of(names.split(" "))
                .map(name -> read(REFERENCE.resolve(name + ".md")))
                .collect(Collectors.joining());
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
