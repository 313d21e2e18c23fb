package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed and validated subscription (5.2.12).
 *
 * @param watched empty for all attributes
 * @param interval the period of notifications about all selected entities, which replace change notifications
 */
record Subscription(
        String id,
        String owner,
        Selection selection,
        Set<String> watched,
        Set<Trigger> triggers,
        Representation shape,
        Endpoint endpoint,
        boolean paused,
        Optional<Instant> expiry,
        Optional<Duration> throttling,
        Optional<Duration> interval) {

    static final String SHELF = "ngsi-subscriptions";
    static final List<String> USUAL_TRIGGERS = List.of("attributeCreated", "attributeUpdated");

    private static final Set<String> MEMBERS = Set.of(("id type subscriptionName description entities"
                    + " watchedAttributes notificationTrigger timeInterval q geoQ isActive notification expiresAt"
                    + " throttling jsonldContext")
            .split(" "));

    enum Trigger {
        ENTITY_CREATED,
        ENTITY_DELETED,
        ATTRIBUTE_CREATED,
        ATTRIBUTE_UPDATED,
        ATTRIBUTE_DELETED;

        static Set<Trigger> called(String name) {
            return switch (name) {
                case "entityCreated" -> Set.of(ENTITY_CREATED);
                case "entityDeleted" -> Set.of(ENTITY_DELETED);
                case "entityUpdated" -> Set.of(ATTRIBUTE_CREATED, ATTRIBUTE_UPDATED, ATTRIBUTE_DELETED);
                case "attributeCreated" -> Set.of(ATTRIBUTE_CREATED);
                case "attributeUpdated" -> Set.of(ATTRIBUTE_UPDATED);
                case "attributeDeleted" -> Set.of(ATTRIBUTE_DELETED);
                default -> throw Problem.bad(name + " is not a valid notificationTrigger.");
            };
        }
    }

    /**
     * The persisted form of a subscription.
     *
     * @param owner a person's pseudonym
     * @param members as submitted, but with types and attributes expanded to IRIs
     * @param ofQ the context of {@code q}
     * @param ofNotifications the context of notifications
     */
    record Stored(String owner, Map<String, Object> members, Context ofQ, Context ofNotifications) {

        static Stored read(String text) {
            return Json.read(text, Stored.class);
        }
    }

    static Subscription of(Stored stored) {
        Map<String, Object> json = Json.object(stored.members(), "a Subscription", MEMBERS);
        require("Subscription".equals(json.get("type")), "The type must be Subscription.");
        require(
                json.containsKey("entities") || json.containsKey("watchedAttributes"),
                "A subscription requires entities or watchedAttributes.");
        require(
                !json.containsKey("timeInterval")
                        || List.of("watchedAttributes", "throttling", "notificationTrigger").stream()
                                .noneMatch(json::containsKey),
                "timeInterval cannot be combined with watchedAttributes, throttling or notificationTrigger.");
        List.of("subscriptionName", "description")
                .forEach(name -> Json.member(json, name).ifPresent(text -> Json.text(text, name)));
        Map<String, Object> notification = Json.object(
                json.get("notification"),
                "notification",
                Set.of("attributes", "format", "endpoint", "sysAttrs", "showChanges"));
        Context context = stored.ofQ();
        Object triggers = json.getOrDefault("notificationTrigger", USUAL_TRIGGERS);
        return new Subscription(
                Json.uri(json.get("id"), "A subscription's id"),
                stored.owner(),
                Selection.read(json, context),
                Selection.names(json, "watchedAttributes", context),
                Set.copyOf(Json.texts(triggers, "notificationTrigger").stream()
                        .flatMap(name -> Trigger.called(name).stream())
                        .toList()),
                shape(notification, stored),
                Endpoint.read(notification.get("endpoint")),
                !Json.truth(json.getOrDefault("isActive", true), "isActive"),
                Json.member(json, "expiresAt").map(when -> Json.instant(when, "expiresAt")),
                seconds(json, "throttling", 0.001),
                seconds(json, "timeInterval", 1));
    }

    private static Representation shape(Map<String, Object> notification, Stored stored) {
        for (String option : List.of("sysAttrs", "showChanges")) {
            if (Json.truth(notification.getOrDefault(option, false), option)) {
                throw Problem.unsupported(option);
            }
        }
        String format = Json.text(notification.getOrDefault("format", "normalized"), "format");
        if (format.equals("concise")) {
            throw Problem.unsupported("format concise");
        }
        require(format.matches("normalized|keyValues|simplified"), "format must be normalized or keyValues.");
        return new Representation(
                stored.ofNotifications(),
                !format.equals("normalized"),
                Selection.names(notification, "attributes", stored.ofQ()),
                List.of());
    }

    private static Optional<Duration> seconds(Map<String, Object> json, String name, double least) {
        return Json.member(json, name).map(given -> {
            if (given instanceof Number seconds && seconds.doubleValue() >= least && seconds.doubleValue() <= 1e9) {
                return Duration.ofMillis(Math.round(seconds.doubleValue() * 1000));
            }
            throw Problem.bad(name + " must be a number of seconds, at least " + least + ".");
        });
    }

    boolean watches(String attribute) {
        return watched.isEmpty() || watched.contains(attribute);
    }

    boolean isActive(Instant now) {
        return status(now).equals("active");
    }

    String status(Instant now) {
        return expiry.filter(end -> !now.isBefore(end)).isPresent() ? "expired" : paused ? "paused" : "active";
    }
}
