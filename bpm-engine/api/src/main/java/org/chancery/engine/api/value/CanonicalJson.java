package org.chancery.engine.api.value;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.erdtman.jcs.NumberToJSON;
import org.jspecify.annotations.Nullable;

/** Writes maps, collections, strings, numbers, booleans and {@code null} as canonical JSON (RFC 8785). */
public final class CanonicalJson {

    /** Larger integers are not exact as JSON numbers, so they are written as strings. */
    private static final long MAX_EXACT = (1L << 53) - 1;

    private final StringBuilder out = new StringBuilder(1024);

    private CanonicalJson() {}

    public static byte[] write(@Nullable Object value) {
        CanonicalJson json = new CanonicalJson();
        json.writeValue(value);
        return json.out.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void writeValue(@Nullable Object value) {
        switch (value) {
            case null -> out.append("null");
            case Boolean bool -> out.append(bool);
            case Double number -> writeDouble(number);
            case BigDecimal number -> writeDouble(number.doubleValue());
            case Float number -> writeDouble(number);
            case Number number -> writeInteger(number.longValue());
            case Map<?, ?> map -> writeObject(map);
            case Collection<?> list -> writeArray(list);
            default -> writeString(value.toString());
        }
    }

    /** Java compares strings by UTF-16 code units, as RFC 8785 §3.2.3 requires. */
    private void writeObject(Map<?, ?> map) {
        TreeMap<String, Object> sorted = new TreeMap<>();
        map.forEach((key, member) -> sorted.put(key.toString(), member));
        char separator = '{';
        for (Map.Entry<String, Object> member : sorted.entrySet()) {
            out.append(separator);
            writeString(member.getKey());
            out.append(':');
            writeValue(member.getValue());
            separator = ',';
        }
        out.append(separator == '{' ? "{}" : "}");
    }

    private void writeArray(Collection<?> list) {
        char separator = '[';
        for (Object element : list) {
            out.append(separator);
            writeValue(element);
            separator = ',';
        }
        out.append(separator == '[' ? "[]" : "]");
    }

    private void writeInteger(long number) {
        if (number >= -MAX_EXACT && number <= MAX_EXACT) {
            out.append(number);
        } else {
            writeString(Long.toString(number));
        }
    }

    private void writeDouble(double number) {
        try {
            out.append(NumberToJSON.serializeNumber(number));
        } catch (IOException e) {
            throw new IllegalArgumentException("JSON cannot represent " + number, e);
        }
    }

    private void writeString(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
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
        out.append('"');
    }
}
