package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.NgsiService.Response;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * An NGSI-LD test client. Its JSON may use single quotes and unquoted names. Expected JSON need only be contained in
 * the response: {@code '*'} matches any value and {@code '-'} an absent one. Arrays are compared in full and in order.
 */
record NgsiClientFixture(NgsiService ngsi, Actor actor) {

    static final String SITE = "https://city.test";
    static final Actor OPERATOR = actor("song", Actor.Role.CITY_OPERATOR);

    private static final JsonMapper LENIENT = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    static Actor actor(String id, Actor.Role role) {
        return new Actor(id, "city", Set.of(role), Set.of());
    }

    NgsiClientFixture as(Actor other) {
        return new NgsiClientFixture(ngsi, other);
    }

    /** @param line the method, target and body; a body prefixed with {@code raw:} is sent unchanged */
    Response send(String line, Map<String, String> headers) {
        String[] parts = line.split(" ", 3);
        String body =
                parts.length < 3 ? "" : parts[2].startsWith("raw:") ? parts[2].substring(4) : toStrictJson(parts[2]);
        Map<String, String> all = new HashMap<>(headers);
        all.putIfAbsent("content-type", "application/json");
        return ngsi.handle(
                actor, new NgsiService.Request(parts[0], SITE, parts[1], all, body.getBytes(StandardCharsets.UTF_8)));
    }

    /** @param expected see {@link #assertMatches} */
    Response expect(String line, String expected) {
        Response response = send(line, Map.of());
        assertMatches(response, expected);
        return response;
    }

    void await(String line, String expected) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!matches(send(line, Map.of()), expected) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(2_000_000);
        }
        expect(line, expected);
    }

    /** @param expected a status, optionally followed by an error type or JSON */
    static void assertMatches(Response response, String expected) {
        assertThat(matches(response, expected))
                .as("%s%nshould be %s", response, expected)
                .isTrue();
    }

    private static boolean matches(Response response, String expected) {
        String[] parts = expected.split(" ", 2);
        String body = parts.length < 2 ? "" : parts[1];
        String json = body.matches("\\w+") ? "{type:'https://uri.etsi.org/ngsi-ld/errors/" + body + "'}" : body;
        return parts[0].equals(String.valueOf(response.status()))
                && (json.isEmpty() || containsJson(response.body(), json));
    }

    static void assertMatches(String json, String expected) {
        assertThat(containsJson(json, expected))
                .as("%s%nshould have %s", json, expected)
                .isTrue();
    }

    private static boolean containsJson(String json, String expected) {
        return contains(NgsiJson.read(json, Object.class), LENIENT.readValue(expected, Object.class));
    }

    private static boolean contains(Object found, Object expected) {
        return switch (expected) {
            case Map<?, ?> members ->
                found instanceof Map<?, ?> it
                        && members.keySet().stream().allMatch(name -> contains(it.get(name), members.get(name)));
            case List<?> items ->
                found instanceof List<?> it
                        && it.size() == items.size()
                        && IntStream.range(0, it.size()).allMatch(i -> contains(it.get(i), items.get(i)));
            case Number number -> found instanceof Number it && it.doubleValue() == number.doubleValue();
            default ->
                expected.equals("-") ? found == null : expected.equals("*") ? found != null : expected.equals(found);
        };
    }

    private static String toStrictJson(String json) {
        return NgsiJson.write(LENIENT.readValue(json, Object.class));
    }
}
