package org.chancery.features.city.twin.ngsi;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The delivery statistics of a subscription (5.2.14.2), with three extensions. {@code lastError} is the reason for the
 * last failure, and {@code timesDropped} counts changes lost to overflow. {@code lastInterruption} is when a node last
 * became leader; earlier changes may not have been notified. Zero counts are omitted. Immutable.
 */
record SubscriptionStats(Map<String, Object> json) {

    static final String COLLECTION = "ngsi-tallies";
    static final SubscriptionStats EMPTY = new SubscriptionStats(Map.of());

    static SubscriptionStats parse(Optional<String> text) {
        return text.map(json -> new SubscriptionStats(
                        NgsiJson.asObject(NgsiJson.read(json, Object.class), "Subscription statistics")))
                .orElse(EMPTY);
    }

    long count(String name) {
        return ((Number) json.getOrDefault(name, 0)).longValue();
    }

    Optional<Instant> lastNotification() {
        return NgsiJson.member(json, "lastNotification").map(when -> Instant.parse((String) when));
    }

    /** @param failure empty if the notification was delivered */
    SubscriptionStats withSent(Instant at, Optional<String> failure) {
        String when = at.toString();
        SubscriptionStats sent = with("timesSent", count("timesSent") + 1, "lastNotification", when);
        return failure.map(reason -> sent.with(
                        "status",
                        "failed",
                        "lastFailure",
                        when,
                        "lastError",
                        reason,
                        "timesFailed",
                        count("timesFailed") + 1))
                .orElseGet(() -> sent.with("status", "ok", "lastSuccess", when));
    }

    SubscriptionStats withDropped(long changes) {
        return with("timesDropped", count("timesDropped") + changes);
    }

    SubscriptionStats withInterruption(Instant at) {
        return with("lastInterruption", at.toString());
    }

    private SubscriptionStats with(Object... namesAndValues) {
        Map<String, Object> next = new LinkedHashMap<>(json);
        next.putAll(NgsiJson.of(namesAndValues));
        return new SubscriptionStats(next);
    }
}
