package org.chancery.console.editor;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable {@code .properties} file whose values can be changed while preserving comments, order and other lines.
 */
final class PropertiesDocument {

    /** @param raw one line with its terminator, or several joined by backslashes */
    private record Entry(String raw, Optional<Map.Entry<String, String>> text) {}

    private final List<Entry> entries = new ArrayList<>();
    private final String lineSeparator;

    PropertiesDocument(String file) {
        lineSeparator = file.contains("\r\n") ? "\r\n" : "\n";
        StringBuilder entry = new StringBuilder();
        for (String line : file.split("(?<=\\n)|(?<=\\r)(?!\\n)")) {
            boolean comment = entry.isEmpty() && line.matches("(?s)[ \\t\\f]*+[#!].*");
            entry.append(line);
            if (comment || !isContinued(line)) {
                entries.add(parseEntry(entry.toString()));
                entry.setLength(0);
            }
        }
        entries.add(parseEntry(entry.toString()));
    }

    /** Returns the values by key, in file order. */
    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        entries.forEach(entry -> entry.text().ifPresent(text -> texts.put(text.getKey(), text.getValue())));
        return texts;
    }

    /**
     * Returns the updated file. Changed values stay in place; a new key follows its alphabetical predecessor.
     *
     * @param changes values by key; an empty value removes the line
     */
    String apply(Map<String, String> changes) {
        TreeMap<String, String> present = new TreeMap<>(texts());
        SortedMap<String, String> added = new TreeMap<>(changes);
        added.keySet().removeAll(present.keySet());
        StringBuilder file = new StringBuilder();
        for (Entry entry : entries) {
            String key = entry.text().map(Map.Entry::getKey).orElse(null);
            if (key != null && changes.containsKey(key)) {
                append(file, key, changes.get(key));
            } else {
                file.append(entry.raw());
            }
            if (key != null) {
                String next = present.higherKey(key);
                SortedMap<String, String> following = next == null ? added.tailMap(key) : added.subMap(key, next);
                following.forEach((newKey, text) -> append(file, newKey, text));
                following.clear();
            }
        }
        added.forEach((key, text) -> append(file, key, text));
        return file.toString();
    }

    private void append(StringBuilder file, String key, String text) {
        if (text.isEmpty()) {
            return;
        }
        if (!file.isEmpty() && file.charAt(file.length() - 1) != '\n') {
            file.append(lineSeparator);
        }
        file.append(escape(key).replaceAll("[ =:#!]", "\\\\$0"))
                .append('=')
                .append(escape(text).replaceFirst("^ ", "\\\\ "))
                .append(lineSeparator);
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t")
                .replace("\f", "\\f");
    }

    private static boolean isContinued(String line) {
        String bare = line.replace("\r", "").replace("\n", "");
        int backslashes = 0;
        while (backslashes < bare.length() && bare.charAt(bare.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static Entry parseEntry(String raw) {
        try {
            return new Entry(raw, parseProperty(raw));
        } catch (IllegalArgumentException badEscape) {
            return new Entry(
                    raw, parseProperty(raw.replace("\\", "\\\\"))); // show it verbatim, so that the user can fix it
        }
    }

    private static Optional<Map.Entry<String, String>> parseProperty(String raw) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(raw));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory cannot fail", e);
        }
        return properties.stringPropertyNames().stream()
                .findFirst()
                .map(key -> Map.entry(key, properties.getProperty(key)));
    }
}
