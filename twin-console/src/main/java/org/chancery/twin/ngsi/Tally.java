package org.chancery.twin.ngsi;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How a subscription fares (5.2.14.2). Beyond the standard: {@code lastError} says why the last failure was one, {@code
 * timesDropped} counts changes for which there was no room, and {@code lastInterruption} is when a node last began to
 * lead, before which changes may have gone untold. A count of nothing is left out. Immutable.
 */
record Tally(Map<String, Object> json) {

    static final String SHELF = "ngsi-tallies";
    static final Tally BLANK = new Tally(Map.of());

    static Tally read(Optional<String> text) {
        return text.map(json -> new Tally(Json.object(Json.read(json, Object.class), "Subscription statistics")))
                .orElse(BLANK);
    }

    long count(String name) {
        return ((Number) json.getOrDefault(name, 0)).longValue();
    }

    Optional<Instant> lastNotification() {
        return Json.member(json, "lastNotification").map(when -> Instant.parse((String) when));
    }

    /** @param failure empty if it arrived */
    Tally sent(Instant at, Optional<String> failure) {
        String when = at.toString();
        Tally sent = with("timesSent", count("timesSent") + 1, "lastNotification", when);
        return failure.map(why -> sent.with(
                        "status",
                        "failed",
                        "lastFailure",
                        when,
                        "lastError",
                        why,
                        "timesFailed",
                        count("timesFailed") + 1))
                .orElseGet(() -> sent.with("status", "ok", "lastSuccess", when));
    }

    Tally dropped(long changes) {
        return with("timesDropped", count("timesDropped") + changes);
    }

    Tally interrupted(Instant at) {
        return with("lastInterruption", at.toString());
    }

    private Tally with(Object... namesAndValues) {
        Map<String, Object> next = new LinkedHashMap<>(json);
        next.putAll(Json.of(namesAndValues));
        return new Tally(next);
    }
}
