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
 * The console's texts and a service's own, in one language.
 *
 * @param own none if the service has none, or a draft's cannot be read: then its models speak for themselves
 */
record Words(Texts console, Locale locale, Map<String, String> own) {

    /** Of one of the service's texts, each of which may be used any number of times. */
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

    /** Short enough to refer to something by. */
    static String brief(String text) {
        return cut(text, 80);
    }

    static String cut(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "…";
    }

    /** @param key after {@code documentation.} */
    String say(String key, Object... parameters) {
        return console.getTranslation("documentation." + key, locale, parameters);
    }

    /** A text of the console whose key comes from a model. */
    String find(String key, String otherwise) {
        return console.find(key, locale).orElse(otherwise);
    }

    /** Empty if it has none. */
    String label(Part element) {
        return own.getOrDefault("element." + element.id(), element.get("name"));
    }

    /** Its id if it has no label. */
    String name(Part element) {
        return label(element).isEmpty() ? element.id() : label(element);
    }

    String description(Part element) {
        return own.getOrDefault(
                "documentation." + element.id(),
                element.children("documentation").map(Part::text).collect(Collectors.joining("\n")));
    }
}
