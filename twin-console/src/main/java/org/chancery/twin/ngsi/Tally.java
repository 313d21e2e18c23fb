package org.chancery.twin.ngsi;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The delivery statistics of a subscription (5.2.14.2), with three extensions. {@code lastError} is the reason for the
 * last failure, and {@code timesDropped} counts changes lost to overflow. {@code lastInterruption} is when a node last
 * became leader; earlier changes may not have been notified. Zero counts are omitted. Immutable.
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

    /** @param failure empty if the notification was delivered */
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
