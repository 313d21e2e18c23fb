package org.chancery.engine.api.value;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The canonical encoding of case values, as JSON (RFC 8785). What JSON cannot hold exactly is an object with one tagged
 * member, such as <code>{"$date":"2027-01-31"}</code>. A context's key that starts with a dollar sign gets a second one.
 */
public final class CaseValueCodec {

    private static final String TAG = "$";

    /** Every JSON parser keeps this many digits. */
    private static final int PORTABLE_DIGITS = 15;

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private CaseValueCodec() {}

    /** Converts a value to the maps, lists, strings, numbers and booleans that {@link CanonicalJson} writes. */
    public static @Nullable Object encode(@Nullable Object value) {
        return switch (CaseValues.normalize(value)) {
            case null -> null;
            case String text -> text;
            case Boolean flag -> flag;
            case BigDecimal number
            when number.precision() <= PORTABLE_DIGITS && number.scale() <= PORTABLE_DIGITS ->
                number.scale() == 0 ? (Object) number.longValue() : (Object) number.doubleValue();
            case List<?> list -> list.stream().map(CaseValueCodec::encode).toList();
            case Map<?, ?> context ->
                mapEntries(context, key -> key.startsWith(TAG) ? TAG + key : key, CaseValueCodec::encode);
            default -> Map.of(TAG + ValueKind.of(value).orElseThrow().typeName(), CaseValues.toText(value));
        };
    }

    /** Reverses {@link #encode}. Also accepts a {@link JsonNode}. */
    public static @Nullable Object decode(@Nullable Object json) {
        return CaseValues.normalize(
                removeTags(json instanceof JsonNode tree ? JSON.convertValue(tree, Object.class) : json));
    }

    private static @Nullable Object removeTags(@Nullable Object json) {
        return switch (json) {
            case Number number -> CaseValues.parse(ValueKind.NUMBER, number.toString());
            case List<?> list -> list.stream().map(CaseValueCodec::removeTags).toList();
            case Map<?, ?> object ->
                Stream.of(ValueKind.values())
                        .filter(kind -> kind.isTemporal() || kind == ValueKind.NUMBER)
                        .filter(kind -> object.size() == 1 && object.get(TAG + kind.typeName()) instanceof String)
                        .map(kind -> CaseValues.parse(kind, String.valueOf(object.get(TAG + kind.typeName()))))
                        .findFirst()
                        .orElseGet(() -> mapEntries(
                                object,
                                key -> key.startsWith(TAG + TAG) ? key.substring(1) : key,
                                CaseValueCodec::removeTags));
            case null, default -> json;
        };
    }

    public static String write(@Nullable Object value) {
        return new String(CanonicalJson.write(encode(value)), StandardCharsets.UTF_8);
    }

    public static @Nullable Object read(String json) {
        try {
            return decode(JSON.readValue(json, Object.class));
        } catch (JacksonException malformed) {
            throw CaseValues.invalid();
        }
    }

    /** Converts a value to JSON types without tags, for forms. Times become ISO 8601 strings. */
    public static @Nullable Object toPlain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Boolean flag -> flag;
            case Number number -> number;
            case List<?> list -> list.stream().map(CaseValueCodec::toPlain).toList();
            case Map<?, ?> context -> mapEntries(context, key -> key, CaseValueCodec::toPlain);
            default -> CaseValues.toText(value);
        };
    }

    static String writePlain(@Nullable Object value) {
        return JsonCodec.write(toPlain(value));
    }

    private static Map<String, @Nullable Object> mapEntries(
            Map<?, ?> object, UnaryOperator<String> keys, UnaryOperator<@Nullable Object> values) {
        Map<String, @Nullable Object> mapped = new LinkedHashMap<>();
        object.forEach((key, value) -> mapped.put(keys.apply(key.toString()), values.apply(value)));
        return mapped;
    }
}
