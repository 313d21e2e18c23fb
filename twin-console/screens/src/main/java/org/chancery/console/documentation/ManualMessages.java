package org.chancery.console.documentation;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.model.ModelFiles;

/**
 * The console's messages and a service's texts, in one language.
 *
 * @param serviceTexts empty if the service has no texts or a draft's are unreadable; the names in the models are then
 *     used
 */
record ManualMessages(MessageBundles console, Locale locale, Map<String, String> serviceTexts) {

    /** Limits each service text, since it may be used any number of times. */
    private static final int MAX_TEXT_LENGTH = 5_000;

    static ManualMessages of(MessageBundles console, Locale locale, String service, ModelFiles files) {
        String file = service + (locale.equals(MessageBundles.ENGLISH) ? "_en" : "_zh_CN") + ".properties";
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(files.texts().getOrDefault(file, "")));
        } catch (IOException | IllegalArgumentException unreadable) {
            properties.clear();
        }
        return new ManualMessages(
                console,
                locale,
                properties.stringPropertyNames().stream()
                        .collect(Collectors.toMap(
                                key -> key, key -> truncate(properties.getProperty(key), MAX_TEXT_LENGTH))));
    }

    /** Shortens a text for use in a reference. */
    static String abbreviate(String text) {
        return truncate(text, 80);
    }

    static String truncate(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "…";
    }

    /** @param key the key without the prefix {@code documentation.} */
    String message(String key, Object... parameters) {
        return console.getTranslation("documentation." + key, locale, parameters);
    }

    /** Returns a console message whose key comes from a model and may not exist. */
    String getOrDefault(String key, String fallback) {
        return console.find(key, locale).orElse(fallback);
    }

    /** Returns the element's label, or an empty string. */
    String label(LenientBpmnElement element) {
        return serviceTexts.getOrDefault("element." + element.id(), element.attribute("name"));
    }

    /** Returns the element's label, or its id if it has none. */
    String name(LenientBpmnElement element) {
        return label(element).isEmpty() ? element.id() : label(element);
    }

    String description(LenientBpmnElement element) {
        return serviceTexts.getOrDefault(
                "documentation." + element.id(),
                element.children("documentation").map(LenientBpmnElement::text).collect(Collectors.joining("\n")));
    }
}
