package org.chancery.console.editor;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.ModelFiles;

/** The lines {@code element.<id>} in the two files of a process's texts. All other lines stay as they are. */
final class ElementNames {

    private static final String ELEMENT = "element.";

    private final ModelFiles files;

    /** Names of the files, the reader's language first; none unless the process has both. */
    private final List<String> both;

    /** Element id to name, in the reader's language and in the other one. */
    record Names(Map<String, String> mine, Map<String, String> other) {}

    ElementNames(ModelFiles files, String process, Locale reader) {
        this.files = files;
        List<String> languages = reader.getLanguage().equals("en") ? List.of("en", "zh_CN") : List.of("zh_CN", "en");
        both = Declared.in(List.of(files.texts().get(process)), "process").keySet().stream()
                .map(key -> languages.stream()
                        .map(language -> key + "_" + language + ".properties")
                        .toList())
                .filter(files.texts().keySet()::containsAll)
                .findFirst()
                .orElse(List.of());
    }

    Optional<Names> all() {
        return both.isEmpty()
                ? Optional.empty()
                : Optional.of(new Names(names(text(both.getFirst())), names(text(both.getLast()))));
    }

    /** @param changes an empty name takes the line away */
    Map<String, String> filesWith(Names changes) {
        return both.isEmpty()
                ? Map.of()
                : Map.of(
                        both.getFirst(), with(text(both.getFirst()), changes.mine()),
                        both.getLast(), with(text(both.getLast()), changes.other()));
    }

    private String text(String file) {
        return files.texts().get(file);
    }

    /** A changed name keeps its place; a new one goes before the first that sorts after it. */
    private static String with(String text, Map<String, String> changes) {
        if (changes.isEmpty()) {
            return text;
        }
        List<String> entries = entries(text);
        List<String> ids = entries.stream()
                .map(entry -> names(entry).keySet().stream().findFirst().orElse(""))
                .toList();
        SortedMap<String, String> added = new TreeMap<>(changes);
        ids.forEach(added::remove);
        StringBuilder written = new StringBuilder();
        for (int i = 0; i < entries.size(); i++) {
            String id = ids.get(i);
            added.headMap(id).forEach((before, name) -> written.append(line(before, name)));
            added.headMap(id).clear();
            written.append(!id.isEmpty() && changes.containsKey(id) ? line(id, changes.get(id)) : entries.get(i));
        }
        added.forEach((id, name) -> written.append(line(id, name)));
        return written.toString();
    }

    /** Lines with their ends; those that a backslash continues, together. */
    private static List<String> entries(String text) {
        List<String> entries = new ArrayList<>();
        StringBuilder entry = new StringBuilder();
        for (String line : text.lines().toList()) {
            boolean comment = entry.isEmpty() && line.matches("\\s*[#!].*");
            int backslashes = 0;
            while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
                backslashes++;
            }
            entry.append(line).append('\n');
            if (comment || backslashes % 2 == 0) {
                entries.add(entry.toString());
                entry.setLength(0);
            }
        }
        if (!entry.isEmpty()) {
            entries.add(entry + "\n");
        }
        return entries;
    }

    private static String line(String id, String name) {
        String value = name.replaceAll("\\s+", " ").strip().replace("\\", "\\\\");
        return value.isEmpty() ? "" : ELEMENT + id.replaceAll("[\\s=:\\\\]", "\\\\$0") + "=" + value + "\n";
    }

    private static Map<String, String> names(String text) {
        Properties texts = new Properties();
        try {
            texts.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Map.of(); // the checks name it
        }
        Map<String, String> names = new HashMap<>();
        texts.stringPropertyNames().stream()
                .filter(key -> key.startsWith(ELEMENT))
                .forEach(key -> names.put(key.substring(ELEMENT.length()), texts.getProperty(key)));
        return names;
    }
}
