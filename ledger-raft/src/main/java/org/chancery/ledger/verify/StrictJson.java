package org.chancery.ledger.verify;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A strict JSON (RFC 8259) parser that matches {@code json.js} in browsers. It rejects duplicate keys and lone
 * surrogates, allows whitespace between tokens and keeps numbers as written. Produces maps, lists, strings,
 * {@link Number}s and booleans.
 */
public final class StrictJson {

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    /** Deeper nesting than any record has. */
    private static final int MAX_DEPTH = 32;

    private static final String WHITESPACE = " \t\r\n";

    private final String text;
    private int position;

    /** A number literal, as written. */
    public record Number(String literal) {}

    private static final class SyntaxException extends RuntimeException {

        SyntaxException(int position) {
            super("at " + position, null, false, false);
        }
    }

    private StrictJson(String text) {
        this.text = text;
    }

    /** @return empty if the text is not a JSON object */
    public static Optional<Map<String, Object>> parseObject(String text) {
        try {
            StrictJson json = new StrictJson(text);
            json.skipWhitespace();
            Map<String, Object> object = json.readObject(0);
            json.skipWhitespace();
            return json.position == text.length() ? Optional.of(object) : Optional.empty();
        } catch (SyntaxException e) {
            return Optional.empty();
        }
    }

    /** @return empty if the text is not a single JSON value; {@code null} is a nested empty {@link Optional} */
    public static Optional<Object> parseValue(String text) {
        try {
            StrictJson json = new StrictJson(text);
            Object value = json.parseValue(0);
            return json.position == text.length() ? Optional.of(value) : Optional.empty();
        } catch (SyntaxException e) {
            return Optional.empty();
        }
    }

    private Object parseValue(int depth) {
        skipWhitespace();
        if (depth > MAX_DEPTH) {
            throw new SyntaxException(position);
        }
        Object value = switch (peek()) {
            case '{' -> readObject(depth + 1);
            case '[' -> readArray(depth + 1);
            case '"' -> readString();
            case 't' -> readKeyword("true", Boolean.TRUE);
            case 'f' -> readKeyword("false", Boolean.FALSE);
            case 'n' -> readKeyword("null", Optional.empty());
            default -> readNumber();
        };
        skipWhitespace();
        return value;
    }

    private Map<String, Object> readObject(int depth) {
        Map<String, Object> members = new LinkedHashMap<>();
        expect('{');
        skipWhitespace();
        while (peek() != '}') {
            String name = readString();
            skipWhitespace();
            expect(':');
            if (members.put(name, parseValue(depth)) != null) {
                throw new SyntaxException(position);
            }
            if (!consumeComma('}')) {
                break;
            }
            skipWhitespace();
            if (peek() == '}') {
                throw new SyntaxException(position);
            }
        }
        expect('}');
        return members;
    }

    private List<Object> readArray(int depth) {
        List<Object> elements = new ArrayList<>();
        expect('[');
        skipWhitespace();
        while (peek() != ']') {
            elements.add(parseValue(depth));
            if (!consumeComma(']')) {
                break;
            }
            skipWhitespace();
            if (peek() == ']') {
                throw new SyntaxException(position);
            }
        }
        expect(']');
        return elements;
    }

    /** Consumes the comma after an element; returns false at the closing bracket. */
    private boolean consumeComma(char end) {
        if (peek() == end) {
            return false;
        }
        expect(',');
        return true;
    }

    private String readString() {
        expect('"');
        StringBuilder string = new StringBuilder();
        boolean hasSurrogate = false;
        for (char c = next(); c != '"'; c = next()) {
            if (c < ' ') {
                throw new SyntaxException(position);
            }
            char decoded = c == '\\' ? readEscape() : c;
            hasSurrogate |= Character.isSurrogate(decoded);
            string.append(decoded);
        }
        if (hasSurrogate
                && string.codePoints().anyMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
            throw new SyntaxException(position); // a lone surrogate has no UTF-8 encoding
        }
        return string.toString();
    }

    private char readEscape() {
        char c = next();
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> {
                int code = 0;
                for (int i = 0; i < 4; i++) {
                    int digit = "0123456789abcdef".indexOf(Character.toLowerCase(next()));
                    if (digit < 0) {
                        throw new SyntaxException(position);
                    }
                    code = code * 16 + digit;
                }
                yield (char) code;
            }
            default -> throw new SyntaxException(position);
        };
    }

    private Number readNumber() {
        int from = position;
        while (position < text.length() && "+-.0123456789eE".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        String literal = text.substring(from, position);
        if (!NUMBER.matcher(literal).matches()) {
            throw new SyntaxException(from);
        }
        return new Number(literal);
    }

    private Object readKeyword(String word, Object value) {
        if (!text.startsWith(word, position)) {
            throw new SyntaxException(position);
        }
        position += word.length();
        return value;
    }

    private void skipWhitespace() {
        while (position < text.length() && WHITESPACE.indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    private char peek() {
        if (position >= text.length()) {
            throw new SyntaxException(position);
        }
        return text.charAt(position);
    }

    private char next() {
        char c = peek();
        position++;
        return c;
    }

    private void expect(char expected) {
        if (next() != expected) {
            throw new SyntaxException(position);
        }
    }

    /** Quotes a string as specified in RFC 8785 §3.2.2.2. */
    public static String quote(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (char c : text.toCharArray()) {
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\b' -> out.append("\\b");
                case '\t' -> out.append("\\t");
                case '\n' -> out.append("\\n");
                case '\f' -> out.append("\\f");
                case '\r' -> out.append("\\r");
                default -> {
                    if (c < ' ') {
                        out.append(String.format("\\u%04x", (int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        return out.append('"').toString();
    }
}
