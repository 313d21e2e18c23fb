package org.chancery.console.editor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.Cases;
import org.chancery.engine.ModelFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Builds the BPMN modeller's options: messages, element templates, extension properties and selectable values. */
final class ProcessKit {

    private static final JsonNode TEMPLATES = json("element-templates.json");
    private static final JsonNode PROPERTIES = json("extension-properties.json");
    private static final Pattern ASKED = Pattern.compile(":candidateGroups=[\"']([\\w-]{1,40})[\"']");

    private ProcessKit() {}

    /** @param staffed the departments that have accounts */
    static Map<String, Object> of(ModelFiles files, Set<String> staffed, Locale language) {
        Map<String, String> words = texts("org.chancery.console.editor.process", "", language);
        Map<String, String> statusTexts = texts("org.chancery.console.messages", "status.", language);
        Map<String, String> statuses = new LinkedHashMap<>();
        for (Cases.Status status : Cases.Status.values()) {
            statuses.put(status.name(), statusTexts.get(status.name()));
        }
        Map<String, Map<String, String>> offers = Map.of(
                "forms", Declared.forms(files),
                "decisions", Declared.in(files.ending(".dmn").values(), "decision"),
                "processes", Declared.in(files.ending(".bpmn").values(), "process"),
                "departments", departments(files, staffed, language),
                "statuses", statuses,
                "yesOrNo", new TreeMap<>(Map.of("true", words.get("own.yes"), "false", words.get("own.no"))));
        return Map.of(
                "language", language.getLanguage(),
                "words", words,
                "templates", TEMPLATES,
                "properties", PROPERTIES,
                "offers", offers);
    }

    /** Returns the departments that have a display name, an account or a task in the draft. */
    private static Map<String, String> departments(ModelFiles files, Set<String> staffed, Locale language) {
        Map<String, String> departments = texts("org.chancery.console.messages", "org.", language);
        departments.remove("public");
        Stream<String> asked = files.ending(".bpmn").values().stream()
                .flatMap(process -> ASKED.matcher(process).results())
                .map(found -> found.group(1));
        Stream.concat(staffed.stream(), asked).forEach(code -> departments.putIfAbsent(code, code));
        return departments;
    }

    /** Returns a bundle's messages that have this key prefix, with the prefix removed. */
    static Map<String, String> texts(String name, String prefix, Locale language) {
        ResourceBundle bundle = ResourceBundle.getBundle(name, language);
        Map<String, String> texts = new TreeMap<>();
        bundle.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> texts.put(key.substring(prefix.length()), bundle.getString(key)));
        return texts;
    }

    private static JsonNode json(String resource) {
        try (InputStream in = ProcessKit.class.getResourceAsStream(resource)) {
            return JsonMapper.shared().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
