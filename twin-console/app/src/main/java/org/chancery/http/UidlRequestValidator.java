package org.chancery.http;

import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Bounds the work in one request of Vaadin's client (UIDL), which counts once for rate limits. Each navigation builds a
 * view, and Vaadin needs quadratic time for a query that repeats a parameter.
 */
final class UidlRequestValidator {

    private static final int MAX_EVENTS = 500;

    /** Each becomes an object. A model is one token, however long it is. */
    private static final int MAX_TOKENS = 100_000;

    /** A navigation has up to two events with two parts each. */
    private static final int MAX_ADDRESS_PARTS = 16;

    /** The container's limit for an address in a request line. */
    private static final int MAX_ADDRESS_CHARACTERS = 8192;

    private static final Set<String> ADDRESS_PARTS = Set.of("route", "query", "location");

    /** The message, its list of events, an event. */
    private static final int EVENT_DEPTH = 3;

    private UidlRequestValidator() {}

    static boolean isValid(byte[] body) {
        int tokens = 0;
        int events = 0;
        int parts = 0;
        int characters = 0;
        try (JsonParser json = JsonMapper.shared()
                .createParser(new InputStreamReader(new ByteArrayInputStream(body), StandardCharsets.UTF_8))) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (++tokens > MAX_TOKENS) {
                    return false;
                }
                int depth = json.streamReadContext().getNestingDepth();
                if (token == JsonToken.START_OBJECT && depth == EVENT_DEPTH) {
                    events++;
                } else if (token.isScalarValue()
                        && depth <= EVENT_DEPTH + 1
                        && ADDRESS_PARTS.contains(String.valueOf(json.currentName()))) {
                    parts++;
                    characters += json.getStringLength();
                }
            }
        } catch (JacksonException e) {
            return false;
        }
        return events <= MAX_EVENTS && parts <= MAX_ADDRESS_PARTS && characters <= MAX_ADDRESS_CHARACTERS;
    }
}
