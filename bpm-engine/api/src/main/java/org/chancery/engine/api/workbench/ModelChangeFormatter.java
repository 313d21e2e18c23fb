package org.chancery.engine.api.workbench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats a model change in one language. Model text is inserted literally, never parsed as a pattern. */
final class ModelChangeFormatter {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-zA-Z]+)}");

    private final ModelDiffService.Change change;
    private final boolean english;
    private final ResourceBundle messages;

    ModelChangeFormatter(ModelDiffService.Change change, Locale locale) {
        this.change = change;
        english = locale.getLanguage().equals("en");
        messages = ResourceBundle.getBundle(
                "org.chancery.engine.messages",
                english ? Locale.ENGLISH : Locale.SIMPLIFIED_CHINESE,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    String message() {
        String message = format(change.code(), "").orElse(change.code());
        return english ? message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1) : message;
    }

    List<String> detailLines() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; change.details().containsKey(i + ".what"); i++) {
            String prefix = i + ".";
            lines.add(
                    detail(prefix + "is").isEmpty()
                            ? propertyLabel(prefix)
                            : format("change.particular", prefix).orElseThrow());
        }
        if (change.details().containsKey("more")) {
            lines.add(format("change.particulars-more", "").orElseThrow());
        }
        return lines;
    }

    /** @param prefix the key prefix of the details that fill the placeholders */
    private Optional<String> format(String key, String prefix) {
        return Optional.of(key)
                .filter(messages::containsKey)
                .map(known -> PLACEHOLDER
                        .matcher(messages.getString(known))
                        .replaceAll(placeholder ->
                                Matcher.quoteReplacement(resolvePlaceholder(placeholder.group(1), prefix))));
    }

    private String resolvePlaceholder(String placeholder, String prefix) {
        return switch (placeholder) {
            case "file" -> change.file();
            case "subject" ->
                format("change.subject." + detail("kind"), prefix)
                        .or(() -> format("change.subject", prefix))
                        .orElseThrow();
            case "kind", "wasKind" ->
                format("change.kind." + detail(placeholder), prefix).orElse(detail(placeholder));
            case "what" -> propertyLabel(prefix);
            case "term" -> (detail(prefix + "what") + " " + detail(prefix + "which")).strip();
            default -> detail(prefix + placeholder);
        };
    }

    private String propertyLabel(String prefix) {
        return format("change.what." + detail(prefix + "what").replace(':', '.'), prefix)
                .or(() -> format("change.what", prefix))
                .orElseThrow();
    }

    private String detail(String key) {
        Object plain = change.details().getOrDefault(key, "");
        return String.valueOf(english ? change.details().getOrDefault(key + ".en", plain) : plain);
    }
}
