package org.chancery.engine.comparison;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.ModelFiles;

/** Resolves display names from a service's texts, preferring the later revision. */
final class Names {

    /** A display name in each language. */
    record Name(String chinese, String english) {

        static Name all(List<Name> names) {
            return new Name(
                    names.stream().map(Name::chinese).collect(Collectors.joining("”、“")),
                    names.stream().map(Name::english).collect(Collectors.joining("”, “")));
        }
    }

    private final Map<String, String> chinese = new HashMap<>();
    private final Map<String, String> english = new HashMap<>();

    Names(ModelFiles before, ModelFiles after) {
        for (ModelFiles files : List.of(before, after)) {
            files.ending("_zh_CN.properties")
                    .values()
                    .forEach(file -> read(file).ifPresent(chinese::putAll));
            files.ending("_en.properties").values().forEach(file -> read(file).ifPresent(english::putAll));
        }
    }

    /** Returns the texts by key; empty if the content is not a valid properties file. */
    static Optional<SortedMap<String, String>> read(String file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(file));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
        SortedMap<String, String> texts = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> texts.put(key, properties.getProperty(key)));
        return Optional.of(texts);
    }

    Name of(Function<Map<String, String>, String> title) {
        return new Name(title.apply(chinese), title.apply(english));
    }

    /** Returns the text for a key, falling back to the name in the file and then the id. */
    Name of(String key, String own, String id) {
        return of(texts -> texts.getOrDefault(key, own.isEmpty() ? id : own));
    }

    /** Returns the display name of a process element. */
    Name of(Part element) {
        String own = element.kind.equals("textAnnotation") ? element.get("text") : element.get("@name");
        return of("element." + element.id, own, element.id);
    }
}
