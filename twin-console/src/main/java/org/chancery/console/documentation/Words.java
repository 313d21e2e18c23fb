package org.chancery.console.documentation;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.chancery.console.shell.Texts;
import org.chancery.engine.ModelFiles;

/**
 * The console's messages and a service's texts, in one language.
 *
 * @param own empty if the service has no texts or a draft's are unreadable; the names in the models are then used
 */
record Words(Texts console, Locale locale, Map<String, String> own) {

    /** Limits each service text, since it may be used any number of times. */
    private static final int LONGEST = 5_000;

    static Words of(Texts console, Locale locale, String service, ModelFiles files) {
        String file = service + (locale.equals(Texts.ENGLISH) ? "_en" : "_zh_CN") + ".properties";
        Properties own = new Properties();
        try {
            own.load(new StringReader(files.texts().getOrDefault(file, "")));
        } catch (IOException | IllegalArgumentException unreadable) {
            own.clear();
        }
        return new Words(
                console,
                locale,
                own.stringPropertyNames().stream()
                        .collect(Collectors.toMap(key -> key, key -> cut(own.getProperty(key), LONGEST))));
    }

    /** Shortens a text for use in a reference. */
    static String brief(String text) {
        return cut(text, 80);
    }

    static String cut(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "…";
    }

    /** @param key the key without the prefix {@code documentation.} */
    String say(String key, Object... parameters) {
        return console.getTranslation("documentation." + key, locale, parameters);
    }

    /** Returns a console message whose key comes from a model and may not exist. */
    String find(String key, String otherwise) {
        return console.find(key, locale).orElse(otherwise);
    }

    /** Returns the element's label, or an empty string. */
    String label(Part element) {
        return own.getOrDefault("element." + element.id(), element.get("name"));
    }

    /** Returns the element's label, or its id if it has none. */
    String name(Part element) {
        return label(element).isEmpty() ? element.id() : label(element);
    }

    String description(Part element) {
        return own.getOrDefault(
                "documentation." + element.id(),
                element.children("documentation").map(Part::text).collect(Collectors.joining("\n")));
    }
}
