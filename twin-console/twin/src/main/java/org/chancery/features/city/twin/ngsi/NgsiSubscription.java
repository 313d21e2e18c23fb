package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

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
record NgsiSubscription(
        String id,
        String owner,
        EntityFilter selection,
        Set<String> watched,
        Set<Trigger> triggers,
        EntityRepresentation representation,
        SubscriptionEndpoint endpoint,
        boolean paused,
        Optional<Instant> expiry,
        Optional<Duration> throttling,
        Optional<Duration> interval) {

    static final String COLLECTION = "ngsi-subscriptions";
    static final List<String> DEFAULT_TRIGGERS = List.of("attributeCreated", "attributeUpdated");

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

        static Set<Trigger> parse(String name) {
            return switch (name) {
                case "entityCreated" -> Set.of(ENTITY_CREATED);
                case "entityDeleted" -> Set.of(ENTITY_DELETED);
                case "entityUpdated" -> Set.of(ATTRIBUTE_CREATED, ATTRIBUTE_UPDATED, ATTRIBUTE_DELETED);
                case "attributeCreated" -> Set.of(ATTRIBUTE_CREATED);
                case "attributeUpdated" -> Set.of(ATTRIBUTE_UPDATED);
                case "attributeDeleted" -> Set.of(ATTRIBUTE_DELETED);
                default -> throw NgsiException.badData(name + " is not a valid notificationTrigger.");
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
    record Stored(String owner, Map<String, Object> members, JsonLdContext ofQ, JsonLdContext ofNotifications) {

        static Stored parse(String text) {
            return NgsiJson.read(text, Stored.class);
        }
    }

    static NgsiSubscription of(Stored stored) {
        Map<String, Object> json = NgsiJson.asObject(stored.members(), "a Subscription", MEMBERS);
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
                .forEach(name -> NgsiJson.member(json, name).ifPresent(text -> NgsiJson.asString(text, name)));
        Map<String, Object> notification = NgsiJson.asObject(
                json.get("notification"),
                "notification",
                Set.of("attributes", "format", "endpoint", "sysAttrs", "showChanges"));
        JsonLdContext context = stored.ofQ();
        Object triggers = json.getOrDefault("notificationTrigger", DEFAULT_TRIGGERS);
        return new NgsiSubscription(
                NgsiJson.asUri(json.get("id"), "A subscription's id"),
                stored.owner(),
                EntityFilter.parse(json, context),
                EntityFilter.parseNames(json, "watchedAttributes", context),
                Set.copyOf(NgsiJson.asStrings(triggers, "notificationTrigger").stream()
                        .flatMap(name -> Trigger.parse(name).stream())
                        .toList()),
                parseRepresentation(notification, stored),
                SubscriptionEndpoint.parse(notification.get("endpoint")),
                !NgsiJson.asBoolean(json.getOrDefault("isActive", true), "isActive"),
                NgsiJson.member(json, "expiresAt").map(when -> NgsiJson.asInstant(when, "expiresAt")),
                parseSeconds(json, "throttling", 0.001),
                parseSeconds(json, "timeInterval", 1));
    }

    private static EntityRepresentation parseRepresentation(Map<String, Object> notification, Stored stored) {
        for (String option : List.of("sysAttrs", "showChanges")) {
            if (NgsiJson.asBoolean(notification.getOrDefault(option, false), option)) {
                throw NgsiException.unsupported(option);
            }
        }
        String format = NgsiJson.asString(notification.getOrDefault("format", "normalized"), "format");
        if (format.equals("concise")) {
            throw NgsiException.unsupported("format concise");
        }
        require(format.matches("normalized|keyValues|simplified"), "format must be normalized or keyValues.");
        return new EntityRepresentation(
                stored.ofNotifications(),
                !format.equals("normalized"),
                EntityFilter.parseNames(notification, "attributes", stored.ofQ()),
                List.of());
    }

    private static Optional<Duration> parseSeconds(Map<String, Object> json, String name, double min) {
        return NgsiJson.member(json, name).map(given -> {
            if (given instanceof Number seconds && seconds.doubleValue() >= min && seconds.doubleValue() <= 1e9) {
                return Duration.ofMillis(Math.round(seconds.doubleValue() * 1000));
            }
            throw NgsiException.badData(name + " must be a number of seconds, at least " + min + ".");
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
