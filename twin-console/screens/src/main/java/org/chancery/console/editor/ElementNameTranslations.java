package org.chancery.console.editor;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.model.ModelFiles;

/** Reads and updates the {@code element.<id>} lines in a process's two text files, leaving other lines unchanged. */
final class ElementNameTranslations {

    private static final String ELEMENT = "element.";

    private final ModelFiles files;

    /** The file names, the user's language first; empty unless the process has both. */
    private final List<String> textFiles;

    /** Names by element id, in the user's language and in the other language. */
    record Names(Map<String, String> mine, Map<String, String> other) {}

    ElementNameTranslations(ModelFiles files, String process, Locale locale) {
        this.files = files;
        List<String> languages = locale.getLanguage().equals("en") ? List.of("en", "zh_CN") : List.of("zh_CN", "en");
        textFiles = DraftDeclarations.find(List.of(files.texts().get(process)), "process").keySet().stream()
                .map(key -> languages.stream()
                        .map(language -> key + "_" + language + ".properties")
                        .toList())
                .filter(files.texts().keySet()::containsAll)
                .findFirst()
                .orElse(List.of());
    }

    Optional<Names> read() {
        return textFiles.isEmpty()
                ? Optional.empty()
                : Optional.of(new Names(parseNames(text(textFiles.getFirst())), parseNames(text(textFiles.getLast()))));
    }

    /** @param changes an empty name removes the line */
    Map<String, String> apply(Names changes) {
        return textFiles.isEmpty()
                ? Map.of()
                : Map.of(
                        textFiles.getFirst(), applyChanges(text(textFiles.getFirst()), changes.mine()),
                        textFiles.getLast(), applyChanges(text(textFiles.getLast()), changes.other()));
    }

    private String text(String file) {
        return files.texts().get(file);
    }

    private static String applyChanges(String text, Map<String, String> changes) {
        Map<String, String> texts = new HashMap<>();
        changes.forEach((id, name) ->
                texts.put(ELEMENT + id, name.replaceAll("\\s+", " ").strip()));
        return changes.isEmpty() ? text : new PropertiesDocument(text).apply(texts);
    }

    private static Map<String, String> parseNames(String text) {
        Map<String, String> names = new HashMap<>();
        new PropertiesDocument(text).texts().forEach((key, name) -> {
            if (key.startsWith(ELEMENT)) {
                names.put(key.substring(ELEMENT.length()), name);
            }
        });
        return names;
    }
}
