package org.chancery.features.access.console;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.registers.RegisterField;

/**
 * Words an entry, a consent or a purpose with the texts of its packs.
 *
 * @param service the title of the service for which the data was read
 */
record AccessFormatter(MessageBundles messages, Map<String, String> texts, Optional<String> service, Locale locale) {

    private String message(String key, Object... parameters) {
        return messages.getTranslation(key, locale, parameters);
    }

    String department(String code) {
        return messages.find("org." + code, locale).orElse(code);
    }

    String reader(TrackerEntry entry) {
        if (entry.department().equals("public")) {
            return message(entry.channel().equals("certificate") ? "tracker.reader.visitor" : "tracker.reader.party");
        }
        return department(entry.department());
    }

    String field(String key) {
        return key.startsWith("#")
                ? message("tracker.field." + key.substring(1))
                : texts.getOrDefault("field." + key, key);
    }

    String fields(List<String> keys) {
        return keys.stream().map(this::field).collect(Collectors.joining(message("tracker.separator")));
    }

    String value(String key, Object value) {
        String text = RegisterField.toText(value);
        return value instanceof Boolean
                ? message("value." + text)
                : texts.getOrDefault("option." + key + "." + text, text);
    }

    String register(String name) {
        return texts.getOrDefault("register." + name, name);
    }

    String purpose(String name) {
        return texts.getOrDefault("purpose." + name, name);
    }

    String purpose(TrackerEntry entry) {
        if (entry.purpose().startsWith("#")) {
            return message(entry.channel().equals("tracker") ? "tracker.purpose.tracker" : "tracker.purpose.custody");
        }
        return texts.getOrDefault("purpose." + entry.purpose(), service.orElse(entry.purpose()));
    }

    String law(List<String> provisions) {
        return provisions.stream()
                .map(law -> texts.getOrDefault("law." + law, law))
                .collect(Collectors.joining(message("tracker.law.separator")));
    }

    String reason(String code) {
        return texts.getOrDefault(
                "reason." + code,
                messages.find("tracker.reason." + code, locale).orElse(code));
    }

    /** Says in one sentence what happened. */
    String action(TrackerEntry entry) {
        return entry.kind() == TrackerEntry.Kind.READ
                ? message("tracker.channel." + entry.channel(), reader(entry), register(entry.register()))
                : message("tracker.kind." + entry.kind(), reader(entry), register(entry.register()));
    }
}
