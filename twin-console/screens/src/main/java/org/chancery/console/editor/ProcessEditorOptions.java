package org.chancery.console.editor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Builds the BPMN modeller's options: messages, element templates, extension properties and selectable values. */
final class ProcessEditorOptions {

    private static final ArrayNode TEMPLATES = loadJson("element-templates.json");
    private static final ArrayNode PROPERTIES = loadJson("extension-properties.json");
    private static final Pattern CANDIDATE_GROUP = Pattern.compile(":candidateGroups=[\"']([\\w-]{1,40})[\"']");

    private ProcessEditorOptions() {}

    /** @param staffed the departments that have accounts */
    static Map<String, Object> of(
            ModelFiles files, Set<String> staffed, List<TemplateDescriptor> templates, Locale language) {
        ElementTemplateWriter writer = new ElementTemplateWriter(templates);
        Map<String, String> messages = editorMessages(language);
        Map<String, String> otherNames =
                editorMessages(language.getLanguage().equals("en") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH);
        otherNames.keySet().removeIf(key -> !key.startsWith("template.") || key.endsWith(".hint"));
        Map<String, String> statusTexts = messagesWithPrefix("org.chancery.console.messages", "status.", language);
        Map<String, String> statuses = new LinkedHashMap<>();
        for (CaseService.Status status : CaseService.Status.values()) {
            statuses.put(status.name(), statusTexts.get(status.name()));
        }
        Map<String, Map<String, String>> choices = new TreeMap<>(Map.of(
                "forms",
                DraftDeclarations.findForms(files, ".form"),
                "decisions",
                DraftDeclarations.find(files.filterBySuffix(".dmn").values(), "decision"),
                "processes",
                DraftDeclarations.find(files.filterBySuffix(".bpmn").values(), "process"),
                "departments",
                departments(files, staffed, language),
                "statuses",
                statuses,
                "caseDeadlines",
                new TreeMap<>(Map.of("PROMISED", messages.get("own.promisedDue"), "BOTH", messages.get("own.bothDue"))),
                "yesOrNo",
                new TreeMap<>(Map.of("true", messages.get("own.yes"), "false", messages.get("own.no")))));
        for (String suffix : EngineModules.collect(EngineModule::declarationSuffixes)) {
            choices.put(suffix, DraftDeclarations.findForms(files, suffix));
        }
        return Map.of(
                "language",
                language.getLanguage(),
                "words",
                messages,
                "otherWords",
                otherNames,
                "templates",
                writer.addTemplates(TEMPLATES.deepCopy()),
                "properties",
                writer.addProperties(PROPERTIES.deepCopy()),
                "offers",
                choices);
    }

    private static Map<String, String> editorMessages(Locale language) {
        Map<String, String> messages = messagesWithPrefix("org.chancery.console.editor.process", "", language);
        for (String bundle : EngineModules.collect(EngineModule::messageBundles)) {
            for (String prefix : List.of("template.", "property.")) {
                messagesWithPrefix(bundle, prefix, language).forEach((key, text) -> messages.put(prefix + key, text));
            }
        }
        return messages;
    }

    /** Returns the departments of the draft's user tasks, in file order. */
    static Stream<String> candidateGroups(ModelFiles files) {
        return files.filterBySuffix(".bpmn").values().stream()
                .flatMap(process -> CANDIDATE_GROUP.matcher(process).results())
                .map(found -> found.group(1));
    }

    /** Returns the departments that have a display name, an account or a task in the draft. */
    private static Map<String, String> departments(ModelFiles files, Set<String> staffed, Locale language) {
        Map<String, String> departments = messagesWithPrefix("org.chancery.console.messages", "org.", language);
        departments.remove("public");
        Stream.concat(staffed.stream(), candidateGroups(files)).forEach(code -> departments.putIfAbsent(code, code));
        departments.replaceAll(WorkbenchContext::departmentLabel);
        return departments;
    }

    /** Returns a bundle's messages that have this key prefix, with the prefix removed. */
    static Map<String, String> messagesWithPrefix(String name, String prefix, Locale language) {
        ResourceBundle bundle = ResourceBundle.getBundle(name, language);
        Map<String, String> texts = new TreeMap<>();
        bundle.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> texts.put(key.substring(prefix.length()), bundle.getString(key)));
        return texts;
    }

    private static ArrayNode loadJson(String resource) {
        try (InputStream in = ProcessEditorOptions.class.getResourceAsStream(resource)) {
            return JsonMapper.shared().readValue(in, ArrayNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
