package org.chancery.twin.ngsi;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the query language (4.9), except for linked entities. */
final class QParser {

    private static final int LONGEST = 2000;
    private static final int DEEPEST = 8;
    private static final int MOST_TERMS = 32;

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_:-]++");
    private static final Pattern INSIDE = Pattern.compile("\\[[^\\[\\]]++]");
    private static final Pattern OPERATOR = Pattern.compile("==|!=|>=|<=|>|<|~=|!~=");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern BARE = Pattern.compile("(?:(?!\\.\\.)[^;|(),\"])++");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern DATE_OR_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d:[\\d.]+Z?");

    private final String text;
    private final Context context;
    private int place;
    private int terms;

    private QParser(String text, Context context) {
        this.text = text;
        this.context = context;
    }

    static Q parse(String text, Context context) {
        if (text.length() > LONGEST) {
            throw tooComplex();
        }
        QParser parser = new QParser(text, context);
        Q condition = parser.any(0);
        if (parser.place < text.length()) {
            throw parser.expected("; or | or the end");
        }
        return condition;
    }

    private Q any(int depth) {
        return new Q.Any(several("|", () -> new Q.All(several(";", () -> factor(depth)))));
    }

    private Q factor(int depth) {
        if (depth > DEEPEST || terms >= MOST_TERMS) {
            throw tooComplex();
        }
        if (!skip("(")) {
            terms++;
            return term();
        }
        Q inner = any(depth + 1);
        if (!skip(")")) {
            throw expected(")");
        }
        return inner;
    }

    private Q term() {
        List<String> path = several(".", () -> context.stored(next(NAME).orElseThrow(() -> expected("a name"))));
        if (skip("{")) {
            throw Problem.unsupported("A condition on a linked entity");
        }
        List<String> inside = next(INSIDE)
                .map(members ->
                        List.of(members.substring(1, members.length() - 1).split("\\.")))
                .orElse(List.of());
        if (path.size() + inside.size() > DEEPEST) {
            throw tooComplex();
        }
        return new Q.Term(path, inside, next(OPERATOR).map(this::test).orElse(values -> true));
    }

    private Predicate<List<?>> test(String operator) {
        Predicate<Object> test = switch (operator) {
            case "==", "!=" -> equality();
            case ">" -> compared(value(), order -> order > 0);
            case ">=" -> compared(value(), order -> order >= 0);
            case "<" -> compared(value(), order -> order < 0);
            case "<=" -> compared(value(), order -> order <= 0);
            default -> pattern();
        };
        return switch (operator) {
            case "!=" -> values -> values.stream().noneMatch(test);
            case "!~=" ->
                values -> values.stream().allMatch(String.class::isInstance)
                        && values.stream().noneMatch(test);
            default -> values -> values.stream().anyMatch(test);
        };
    }

    private Predicate<Object> equality() {
        Object first = value();
        if (skip("..")) {
            return compared(first, order -> order >= 0).and(compared(value(), order -> order <= 0));
        }
        List<Object> listed = new ArrayList<>(List.of(first));
        while (skip(",")) {
            listed.add(value());
        }
        return target -> listed.stream().anyMatch(value -> order(target, value).equals(Optional.of(0)));
    }

    private static Predicate<Object> compared(Object value, IntPredicate wanted) {
        return target -> order(target, value).filter(wanted::test).isPresent();
    }

    /** Compares two values; empty if their types differ. */
    private static Optional<Integer> order(Object target, Object value) {
        return switch (value) {
            case Double number
            when target instanceof Number it ->
                Optional.of(it.doubleValue() == number ? 0 : Double.compare(it.doubleValue(), number));
            case Boolean truth when target instanceof Boolean it -> Optional.of(it.compareTo(truth));
            case String words when target instanceof String it -> Optional.of(it.compareTo(words));
            case Instant moment
            when target instanceof String it -> Json.instant(it).map(then -> then.compareTo(moment));
            default -> Optional.empty();
        };
    }

    private Object value() {
        Optional<String> quoted = next(QUOTED);
        if (quoted.isPresent()) {
            return Json.parse(quoted.get().getBytes(StandardCharsets.UTF_8), Problem.Kind.BAD_DATA);
        }
        String bare = next(BARE).orElseThrow(() -> expected("a value"));
        if (bare.equals("true") || bare.equals("false")) {
            return Boolean.valueOf(bare);
        }
        if (NUMBER.matcher(bare).matches()) {
            return Double.valueOf(bare);
        }
        if (Json.isUri(bare) || DATE_OR_TIME.matcher(bare).matches()) {
            return bare;
        }
        return Json.instant(bare).orElseThrow(() -> expected("a number, a time, a URI or a quoted string"));
    }

    /** Parses a pattern that is either quoted or ends at the next operator outside its own parentheses. */
    private Predicate<Object> pattern() {
        Regex regex = new Regex(next(QUOTED)
                .map(quoted -> quoted.substring(1, quoted.length() - 1))
                .orElseGet(this::barePattern));
        return target -> target instanceof String words && regex.test(words);
    }

    private String barePattern() {
        int start = place;
        for (int open = 0; place < text.length() && (open > 0 || ";|)".indexOf(text.charAt(place)) < 0); place++) {
            switch (text.charAt(place)) {
                case '(' -> open++;
                case ')' -> open--;
                case '\\' -> place = Math.min(place + 1, text.length() - 1);
                default -> {}
            }
        }
        if (start == place) {
            throw expected("a regular expression");
        }
        return text.substring(start, place);
    }

    private <T> List<T> several(String separator, Supplier<T> part) {
        List<T> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (skip(separator));
        return parts;
    }

    private boolean skip(String token) {
        boolean there = text.startsWith(token, place);
        place += there ? token.length() : 0;
        return there;
    }

    private Optional<String> next(Pattern token) {
        Matcher matcher = token.matcher(text).region(place, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        place = matcher.end();
        return Optional.of(matcher.group());
    }

    private Problem expected(String what) {
        return Problem.bad("q: expected " + what + " at character " + (place + 1) + ".");
    }

    private static Problem tooComplex() {
        return Problem.Kind.TOO_COMPLEX.because(
                "q has at most " + LONGEST + " characters, " + MOST_TERMS + " terms and " + DEEPEST + " levels.");
    }
}
