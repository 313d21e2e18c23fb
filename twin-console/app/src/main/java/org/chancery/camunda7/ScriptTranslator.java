package org.chancery.camunda7;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates JUEL, JavaScript and Groovy that consists only of variables, literals and operators into FEEL. */
final class ScriptTranslator {

    private static final int MAX_LENGTH = 1_000;
    private static final Pattern ASSIGNMENT =
            Pattern.compile("execution\\.setVariable\\(\\s*[\"'](\\w+)[\"']\\s*,(.*)\\)");
    private static final Pattern TOKEN = Pattern.compile(
            "\\G *('[^'\"\\\\$]*'|\"[^\"\\\\$]*\"|\\d+(?:\\.\\d+)?|!?[A-Za-z_]\\w*+|[!=]==?|[<>]=?|&&|\\|\\||[-+*/()])");
    private static final Map<String, String> OPERATORS =
            Map.of("==", "=", "===", "=", "!==", "!=", "&&", "and", "||", "or");

    private ScriptTranslator() {}

    /** @param language a script format; empty means JUEL */
    static boolean supports(String language) {
        return language.matches("(?i)|juel|groovy|(java|ecma)script|(graal\\.)?js|nashorn");
    }

    /** Replaces calls that only read a variable or the business key. */
    static String inlineVariables(String code) {
        return code.replaceAll("(?:execution|task)\\.getVariable\\(\\s*[\"'](\\w+)[\"']\\s*\\)", "$1")
                .replaceAll("execution\\.(get(Process)?BusinessKey\\(\\)|(processB|b)usinessKey)", "caseNumber");
    }

    /** Returns FEEL by variable name; empty unless the script is one assignment, or one expression with a result. */
    static Optional<Map.Entry<String, String>> toAssignment(String script, Optional<String> resultVariable) {
        Matcher assignment = ASSIGNMENT.matcher(unwrap(script));
        return assignment.matches()
                ? toFeel(assignment.group(2)).map(feel -> Map.entry(assignment.group(1), feel))
                : resultVariable.flatMap(name -> toFeel(script).map(feel -> Map.entry(name, feel)));
    }

    static Optional<String> toFeel(String script) {
        String code = inlineVariables(unwrap(script));
        List<String> feel = new ArrayList<>();
        boolean afterOperand = false;
        int end = 0;
        for (Matcher tokens = TOKEN.matcher(code); tokens.find() && end < MAX_LENGTH; end = tokens.end()) {
            String token = OPERATORS.getOrDefault(tokens.group(1), tokens.group(1));
            boolean operator = token.matches("!?=|[<>]=?|and|or|[-+*/]");
            if (afterOperand != (operator || token.equals(")"))) {
                return Optional.empty(); // a call, a statement or a unary operator
            }
            afterOperand = !operator && !token.equals("(");
            feel.add(token.replace('\'', '"').replaceFirst("^!(\\w+)", "not($1)"));
        }
        // FEEL does not convert the operands of a concatenation
        boolean concatenates = feel.contains("+") && feel.stream().anyMatch(token -> token.startsWith("\""));
        return end == code.length() && afterOperand && !concatenates
                ? Optional.of(String.join(" ", feel))
                : Optional.empty();
    }

    private static String unwrap(String script) {
        return script.strip()
                .replaceFirst("^[$#]\\{(.*)}$", "$1")
                .replaceAll("^return |;$", "")
                .strip();
    }
}
