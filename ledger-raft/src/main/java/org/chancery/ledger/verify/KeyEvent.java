package org.chancery.ledger.verify;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An event about a log key, in a record of kind {@code log-key}.
 *
 * <pre>
 * {"after":"chancery.example/main+…","key":"chancery.example/main+…","type":"key-added"}
 * {"key":"chancery.example/main+…","type":"key-retired"}
 * {"key":"chancery.example/main+…","since":"2026-11-20T00:00:00Z","type":"key-compromised"}
 * </pre>
 */
public sealed interface KeyEvent {

    /** The record's kind. */
    String KIND = "log-key";

    VerifierKey key();

    /** The key becomes active as the successor of another. */
    record Added(VerifierKey key, VerifierKey after) implements KeyEvent {}

    /** The key is invalid from this record on. */
    record Retired(VerifierKey key) implements KeyEvent {}

    /** The key may have been compromised since the given time. */
    record Compromised(VerifierKey key, Instant since) implements KeyEvent {}

    /** Returns the event as canonical JSON, as in a record. */
    default String json() {
        return switch (this) {
            case Added(VerifierKey key, VerifierKey after) ->
                "{\"after\":" + quote(after) + ",\"key\":" + quote(key) + ",\"type\":\"key-added\"}";
            case Retired(VerifierKey key) -> "{\"key\":" + quote(key) + ",\"type\":\"key-retired\"}";
            case Compromised(VerifierKey key, Instant since) ->
                "{\"key\":" + quote(key) + ",\"since\":\"" + since + "\",\"type\":\"key-compromised\"}";
        };
    }

    private static String quote(VerifierKey key) {
        return StrictJson.quote(key.text());
    }

    /**
     * Returns the text that officers sign to authorise the events: {@code chancery key order v1}, the log's name and
     * the events as in the record, each on its own line.
     */
    static String signingText(String origin, List<KeyEvent> events) {
        return "chancery key order v1\n" + origin + "\n" + json(events) + "\n";
    }

    /** Returns the events as canonical JSON, as in a record. */
    static String json(List<KeyEvent> events) {
        return events.stream().map(KeyEvent::json).collect(Collectors.joining(",", "[", "]"));
    }

    /** Returns the record's events for the named log; none if the record is of another kind. */
    static List<KeyEvent> findAll(String record, String origin) {
        Map<String, Object> members = StrictJson.parseObject(record).orElse(Map.of());
        List<KeyEvent> events = new ArrayList<>();
        if (KIND.equals(members.get("kind")) && members.get("transitions") instanceof List<?> transitions) {
            for (Object transition : transitions) {
                if (transition instanceof Map<?, ?> fields) {
                    parse(fields, origin).ifPresent(events::add);
                }
            }
        }
        return events;
    }

    private static Optional<KeyEvent> parse(Map<?, ?> fields, String origin) {
        Optional<VerifierKey> named = parseKey(fields.get("key"), origin);
        if (named.isEmpty() || !(fields.get("type") instanceof String type)) {
            return Optional.empty();
        }
        VerifierKey key = named.get();
        return switch (type) {
            case "key-added" -> parseKey(fields.get("after"), origin).map(after -> new Added(key, after));
            case "key-retired" -> Optional.of(new Retired(key));
            case "key-compromised" ->
                Optional.ofNullable(fields.get("since"))
                        .map(Object::toString)
                        .flatMap(CanonicalParser::instant)
                        .map(since -> new Compromised(key, since));
            default -> Optional.empty();
        };
    }

    private static Optional<VerifierKey> parseKey(Object text, String origin) {
        return VerifierKey.tryParse(String.valueOf(text))
                .filter(key -> key.name().equals(origin));
    }
}
