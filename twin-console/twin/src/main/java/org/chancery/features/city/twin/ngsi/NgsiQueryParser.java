package org.chancery.features.city.twin.ngsi;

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
final class NgsiQueryParser {

    private static final int MAX_LENGTH = 2000;
    private static final int MAX_DEPTH = 8;
    private static final int MAX_TERMS = 32;

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_:-]++");
    private static final Pattern VALUE_PATH = Pattern.compile("\\[[^\\[\\]]++]");
    private static final Pattern OPERATOR = Pattern.compile("==|!=|>=|<=|>|<|~=|!~=");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern BARE = Pattern.compile("(?:(?!\\.\\.)[^;|(),\"])++");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern DATE_OR_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d:[\\d.]+Z?");

    private final String text;
    private final JsonLdContext context;
    private int position;
    private int terms;

    private NgsiQueryParser(String text, JsonLdContext context) {
        this.text = text;
        this.context = context;
    }

    static NgsiQueryCondition parse(String text, JsonLdContext context) {
        if (text.length() > MAX_LENGTH) {
            throw tooComplex();
        }
        NgsiQueryParser parser = new NgsiQueryParser(text, context);
        NgsiQueryCondition condition = parser.parseOr(0);
        if (parser.position < text.length()) {
            throw parser.expected("; or | or the end");
        }
        return condition;
    }

    private NgsiQueryCondition parseOr(int depth) {
        return new NgsiQueryCondition.Or(parseList(
                "|", () -> new NgsiQueryCondition.And(parseList(";", () -> parseFactor(depth)))));
    }

    private NgsiQueryCondition parseFactor(int depth) {
        if (depth > MAX_DEPTH || terms >= MAX_TERMS) {
            throw tooComplex();
        }
        if (!consume("(")) {
            terms++;
            return parseTerm();
        }
        NgsiQueryCondition inner = parseOr(depth + 1);
        if (!consume(")")) {
            throw expected(")");
        }
        return inner;
    }

    private NgsiQueryCondition parseTerm() {
        List<String> path =
                parseList(".", () -> context.toStoredName(nextToken(NAME).orElseThrow(() -> expected("a name"))));
        if (consume("{")) {
            throw NgsiException.unsupported("A condition on a linked entity");
        }
        List<String> valuePath = nextToken(VALUE_PATH)
                .map(members ->
                        List.of(members.substring(1, members.length() - 1).split("\\.")))
                .orElse(List.of());
        if (path.size() + valuePath.size() > MAX_DEPTH) {
            throw tooComplex();
        }
        return new NgsiQueryCondition.Term(
                path, valuePath, nextToken(OPERATOR).map(this::parseComparison).orElse(values -> true));
    }

    private Predicate<List<?>> parseComparison(String operator) {
        Predicate<Object> test = switch (operator) {
            case "==", "!=" -> parseEquality();
            case ">" -> comparing(parseValue(), order -> order > 0);
            case ">=" -> comparing(parseValue(), order -> order >= 0);
            case "<" -> comparing(parseValue(), order -> order < 0);
            case "<=" -> comparing(parseValue(), order -> order <= 0);
            default -> parsePattern();
        };
        return switch (operator) {
            case "!=" -> values -> values.stream().noneMatch(test);
            case "!~=" ->
                values -> values.stream().allMatch(String.class::isInstance)
                        && values.stream().noneMatch(test);
            default -> values -> values.stream().anyMatch(test);
        };
    }

    private Predicate<Object> parseEquality() {
        Object first = parseValue();
        if (consume("..")) {
            return comparing(first, order -> order >= 0).and(comparing(parseValue(), order -> order <= 0));
        }
        List<Object> listed = new ArrayList<>(List.of(first));
        while (consume(",")) {
            listed.add(parseValue());
        }
        return target ->
                listed.stream().anyMatch(value -> compare(target, value).equals(Optional.of(0)));
    }

    private static Predicate<Object> comparing(Object value, IntPredicate accepts) {
        return target -> compare(target, value).filter(accepts::test).isPresent();
    }

    /** Compares two values; empty if their types differ. */
    private static Optional<Integer> compare(Object target, Object value) {
        return switch (value) {
            case Double number
            when target instanceof Number it ->
                Optional.of(it.doubleValue() == number ? 0 : Double.compare(it.doubleValue(), number));
            case Boolean bool when target instanceof Boolean it -> Optional.of(it.compareTo(bool));
            case String string when target instanceof String it -> Optional.of(it.compareTo(string));
            case Instant moment
            when target instanceof String it -> NgsiJson.tryParseInstant(it).map(then -> then.compareTo(moment));
            default -> Optional.empty();
        };
    }

    private Object parseValue() {
        Optional<String> quoted = nextToken(QUOTED);
        if (quoted.isPresent()) {
            return NgsiJson.parse(quoted.get().getBytes(StandardCharsets.UTF_8), NgsiException.Kind.BAD_DATA);
        }
        String bare = nextToken(BARE).orElseThrow(() -> expected("a value"));
        if (bare.equals("true") || bare.equals("false")) {
            return Boolean.valueOf(bare);
        }
        if (NUMBER.matcher(bare).matches()) {
            return Double.valueOf(bare);
        }
        if (NgsiJson.isUri(bare) || DATE_OR_TIME.matcher(bare).matches()) {
            return bare;
        }
        return NgsiJson.tryParseInstant(bare).orElseThrow(() -> expected("a number, a time, a URI or a quoted string"));
    }

    /** Parses a pattern that is either quoted or ends at the next operator outside its own parentheses. */
    private Predicate<Object> parsePattern() {
        BoundedRegex regex = new BoundedRegex(nextToken(QUOTED)
                .map(quoted -> quoted.substring(1, quoted.length() - 1))
                .orElseGet(this::parseBarePattern));
        return target -> target instanceof String string && regex.test(string);
    }

    private String parseBarePattern() {
        int start = position;
        for (int open = 0;
                position < text.length() && (open > 0 || ";|)".indexOf(text.charAt(position)) < 0);
                position++) {
            switch (text.charAt(position)) {
                case '(' -> open++;
                case ')' -> open--;
                case '\\' -> position = Math.min(position + 1, text.length() - 1);
                default -> {}
            }
        }
        if (start == position) {
            throw expected("a regular expression");
        }
        return text.substring(start, position);
    }

    private <T> List<T> parseList(String separator, Supplier<T> part) {
        List<T> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (consume(separator));
        return parts;
    }

    private boolean consume(String token) {
        boolean found = text.startsWith(token, position);
        position += found ? token.length() : 0;
        return found;
    }

    private Optional<String> nextToken(Pattern token) {
        Matcher matcher = token.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        position = matcher.end();
        return Optional.of(matcher.group());
    }

    private NgsiException expected(String what) {
        return NgsiException.badData("q: expected " + what + " at character " + (position + 1) + ".");
    }

    private static NgsiException tooComplex() {
        return NgsiException.Kind.TOO_COMPLEX.exception(
                "q has at most " + MAX_LENGTH + " characters, " + MAX_TERMS + " terms and " + MAX_DEPTH + " levels.");
    }
}
