package org.chancery.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats a model change in one language. Model text is inserted literally, never parsed as a pattern. */
final class ChangeWords {

    private static final Pattern PLACE = Pattern.compile("\\{([a-zA-Z]+)}");

    private final Comparisons.Change change;
    private final boolean english;
    private final ResourceBundle texts;

    ChangeWords(Comparisons.Change change, Locale locale) {
        this.change = change;
        english = locale.getLanguage().equals("en");
        texts = ResourceBundle.getBundle(
                "org.chancery.engine.messages",
                english ? Locale.ENGLISH : Locale.SIMPLIFIED_CHINESE,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    String sentence() {
        String sentence = text(change.code(), "").orElse(change.code());
        return english ? sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1) : sentence;
    }

    List<String> particulars() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; change.details().containsKey(i + ".what"); i++) {
            String line = i + ".";
            lines.add(
                    detail(line + "is").isEmpty()
                            ? what(line)
                            : text("change.particular", line).orElseThrow());
        }
        if (change.details().containsKey("more")) {
            lines.add(text("change.particulars-more", "").orElseThrow());
        }
        return lines;
    }

    /** @param line the key prefix of the details that fill the placeholders */
    private Optional<String> text(String key, String line) {
        return Optional.of(key)
                .filter(texts::containsKey)
                .map(known -> PLACE.matcher(texts.getString(known))
                        .replaceAll(place -> Matcher.quoteReplacement(value(place.group(1), line))));
    }

    private String value(String place, String line) {
        return switch (place) {
            case "file" -> change.file();
            case "subject" ->
                text("change.subject." + detail("kind"), line)
                        .or(() -> text("change.subject", line))
                        .orElseThrow();
            case "kind", "wasKind" -> text("change.kind." + detail(place), line).orElse(detail(place));
            case "what" -> what(line);
            case "term" -> (detail(line + "what") + " " + detail(line + "which")).strip();
            default -> detail(line + place);
        };
    }

    private String what(String line) {
        return text("change.what." + detail(line + "what").replace(':', '.'), line)
                .or(() -> text("change.what", line))
                .orElseThrow();
    }

    private String detail(String key) {
        Object plain = change.details().getOrDefault(key, "");
        return String.valueOf(english ? change.details().getOrDefault(key + ".en", plain) : plain);
    }
}
