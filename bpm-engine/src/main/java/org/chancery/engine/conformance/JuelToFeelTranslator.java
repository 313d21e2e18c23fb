package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates simple JUEL conditions to FEEL: names, literals, comparisons, and, or, not and parentheses. */
final class JuelToFeelTranslator {

    private static final Pattern WHOLE = Pattern.compile("[#$]\\{([^{}]*)}");
    private static final Pattern TOKEN = Pattern.compile(
            "\\s+|(?<text>'[^'\\\\]*'|\"[^\"\\\\]*\")"
                    + "|(?<number>\\d+(?:\\.\\d+)?)|(?<name>[A-Za-z_][A-Za-z_0-9]*)|(?<sign>==|!=|>=|<=|>|<|&&|\\|\\||!|\\(|\\)|-)");
    private static final Map<String, String> OPERATORS = Map.of(
            "==", "=", "eq", "=", "ne", "!=", "gt", ">", "lt", "<", "ge", ">=", "le", "<=", "&&", "and", "||", "or");

    private JuelToFeelTranslator() {}

    /** Returns the FEEL equivalent; empty if the expression uses unsupported syntax. */
    static Optional<String> translate(String text) {
        Matcher whole = WHOLE.matcher(text.strip());
        if (!whole.matches()) {
            return Optional.empty();
        }
        String code = whole.group(1);
        StringBuilder feel = new StringBuilder();
        Matcher token = TOKEN.matcher(code);
        int position = 0;
        String previous = "";
        while (position < code.length()) {
            if (!token.region(position, code.length()).lookingAt()) {
                return Optional.empty();
            }
            position = token.end();
            String found = token.group();
            if (found.isBlank()) {
                continue;
            }
            boolean call = found.equals("(") && previous.matches("[A-Za-z_]\\w*") && !previous.matches("and|or|not");
            if (call || found.matches("div|mod|empty|instanceof")) {
                return Optional.empty();
            }
            if (found.equals("!") || found.equals("not")) {
                Optional<String> negated = negatedName(code.substring(position));
                if (negated.isEmpty()) {
                    return Optional.empty();
                }
                feel.append("not(").append(negated.get()).append(") ");
                position += code.substring(position).indexOf(negated.get())
                        + negated.get().length();
            } else {
                feel.append(translateToken(token, found)).append(' ');
            }
            previous = found;
        }
        return feel.isEmpty() ? Optional.empty() : Optional.of(feel.toString().strip());
    }

    /** Only a name can be negated; anything more complex is left unchecked. */
    private static Optional<String> negatedName(String rest) {
        Matcher name = Pattern.compile("\\s*([A-Za-z_]\\w*)").matcher(rest);
        return name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty();
    }

    private static String translateToken(Matcher token, String found) {
        return token.group("text") != null
                ? '"' + found.substring(1, found.length() - 1).replace("\"", "\\\"") + '"'
                : OPERATORS.getOrDefault(found, found);
    }
}
