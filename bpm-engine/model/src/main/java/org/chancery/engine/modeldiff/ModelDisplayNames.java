package org.chancery.engine.modeldiff;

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
import org.chancery.engine.api.model.ModelFiles;

/** Resolves display names from a service's texts, preferring the later revision. */
final class ModelDisplayNames {

    /** A display name in each language. */
    record Name(String chinese, String english) {

        static Name join(List<Name> names) {
            return new Name(
                    names.stream().map(Name::chinese).collect(Collectors.joining("”、“")),
                    names.stream().map(Name::english).collect(Collectors.joining("”, “")));
        }
    }

    private final Map<String, String> chinese = new HashMap<>();
    private final Map<String, String> english = new HashMap<>();

    ModelDisplayNames(ModelFiles before, ModelFiles after) {
        for (ModelFiles files : List.of(before, after)) {
            files.filterBySuffix("_zh_CN.properties")
                    .values()
                    .forEach(file -> parseProperties(file).ifPresent(chinese::putAll));
            files.filterBySuffix("_en.properties")
                    .values()
                    .forEach(file -> parseProperties(file).ifPresent(english::putAll));
        }
    }

    /** Returns the texts by key; empty if the content is not a valid properties file. */
    static Optional<SortedMap<String, String>> parseProperties(String file) {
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
    Name of(String key, String fallback, String id) {
        return of(texts -> texts.getOrDefault(key, fallback.isEmpty() ? id : fallback));
    }

    /** Returns the display name of a process element. */
    Name of(ModelPart element) {
        String fallback = element.kind.equals("textAnnotation") ? element.get("text") : element.get("@name");
        return of("element." + element.id, fallback, element.id);
    }
}
