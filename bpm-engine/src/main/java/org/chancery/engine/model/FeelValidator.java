package org.chancery.engine.model;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.gate.FeelTokens;

/**
 * Restricts FEEL (DMN 1.3 §10) in models. It forbids non-deterministic functions (time and randomness), which cannot be
 * replayed, and sandbox escapes: Java functions (§10.3.2.13.3) and engine objects, which FEEL would read as contexts.
 */
final class FeelValidator {

    /**
     * Non-deterministic calls are matched by suffix, because the engine's parser accepts an adjacent keyword
     * ({@code thentoday()}) and any Unicode whitespace. The other names are allowed after one dot (member access), but
     * not after two (end of a range).
     */
    private static final Pattern FORBIDDEN = Pattern.compile(
            "(?:now|today|uuid)[\\s\\p{Z}\\p{C}]*\\(|random[\\s\\p{Z}\\p{C}]+number"
                    + "|(?<![\\p{L}\\p{N}_])(?<!(?<!\\.)\\.)(?:external\\b"
                    + "|(?:execution|caseExecution|externalTask|task|connector)[\\s\\p{Z}\\p{C}]*\\.)",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private FeelValidator() {}

    /** Returns whether the text exceeds the length or nesting limit. Long operator chains use stack, as brackets do. */
    static boolean isTooLong(String text) {
        return text.length() > JuelValidator.MAX_LENGTH || JuelValidator.isTooDeep(text, 0);
    }

    /** @return the forbidden part, or empty if there is none */
    static Optional<String> findForbidden(String text) {
        if (text.contains("${") || text.contains("#{")) {
            return Optional.of("${"); // the engine would compute the source from an expression
        }
        Matcher found = FORBIDDEN.matcher(FeelTokens.TOKENS.matcher(text).replaceAll(FeelValidator::normalizeToken));
        return found.find() ? Optional.of(found.group().strip()) : Optional.empty();
    }

    /** Empties a string, replaces a comment with a space, and unquotes a name in backticks. */
    private static String normalizeToken(MatchResult token) {
        if (token.group("text") != null) {
            return "\"\"";
        }
        String name = token.group("name");
        return name == null ? " " : Matcher.quoteReplacement(name);
    }
}
