package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;
import org.chancery.features.city.twin.ngsi.NgsiSubscription.Stored;

/**
 * Creates, updates, reads and deletes subscriptions (5.8.1 to 5.8.5). Every reader sees all subscriptions and their
 * statistics. Only the owner can update one or see more of its endpoint than the host.
 */
record SubscriptionHandler(
        EntityWriter writer, SubscriptionDispatcher dispatcher, List<String> allowedHosts, Clock clock) {

    private static final int MAX_SUBSCRIPTIONS = 100;

    Response create(NgsiExchange exchange) {
        exchange.allowParameters();
        Map<String, Object> given = NgsiJson.asObject(exchange.body(), "A subscription");
        JsonLdContext context = exchange.context(given);
        given.putIfAbsent("id", "urn:ngsi-ld:Subscription:" + UUID.randomUUID());
        String id = NgsiJson.asUri(given.get("id"), "A subscription's id");
        writer.write(exchange, changes -> {
            Stored blank = new Stored(exchange.actor().personId(), Map.of(), context, context);
            Stored stored = applyPatch(blank, given, context, exchange);
            if (exchange.readModel().document(NgsiSubscription.COLLECTION, id).isPresent()) {
                throw Kind.EXISTS.exception("Subscription " + id + " already exists.");
            }
            changes.putDocument(NgsiSubscription.COLLECTION, id, stored, MAX_SUBSCRIPTIONS);
        });
        return exchange.created("subscriptions", id);
    }

    Response update(NgsiExchange exchange) {
        exchange.allowParameters();
        String id = subscriptionId(exchange);
        Map<String, Object> given = NgsiJson.asObject(exchange.body(), "A subscription");
        JsonLdContext context = exchange.context(given);
        require(given.getOrDefault("id", id).equals(id), "The id in the body does not match the URL.");
        writer.write(exchange, changes -> {
            Stored before = requireStored(exchange);
            if (!isOwner(exchange, before)) {
                throw Kind.FORBIDDEN.exception("Only the owner can change a subscription.");
            }
            changes.putDocument(
                    NgsiSubscription.COLLECTION, id, applyPatch(before, given, context, exchange), MAX_SUBSCRIPTIONS);
        });
        return NgsiExchange.NO_CONTENT;
    }

    /** Replaces each given member (5.5.8) and validates the result. */
    private Stored applyPatch(Stored before, Map<String, Object> given, JsonLdContext context, NgsiExchange exchange) {
        Map<String, Object> members = NgsiJson.asObject(before.members(), "A subscription");
        members.putAll(mapNames(given, term -> JsonLdContext.toIri(context.toStoredName(term))));
        members.values().removeIf(NgsiJson.NULL::equals);
        JsonLdContext notificationContext = NgsiJson.member(given, "jsonldContext")
                .map(it -> it.equals(NgsiJson.NULL)
                        ? context
                        : JsonLdContextHandler.resolve(NgsiJson.asString(it, "jsonldContext"), exchange.readModel()))
                .orElse(before.ofNotifications());
        Stored after = new Stored(
                before.owner(), members, given.containsKey("q") ? context : before.ofQ(), notificationContext);
        NgsiSubscription subscription = NgsiSubscription.of(after);
        require(
                !given.containsKey("expiresAt")
                        || !subscription.status(clock.instant()).equals("expired"),
                "expiresAt must be in the future.");
        require(
                subscription.endpoint().accept() != NgsiMediaType.JSON
                        || notificationContext.linkHeader().isPresent(),
                "A notification in application/json links to one @context. Name one as jsonldContext, or accept"
                        + " application/ld+json.");
        if (!subscription.endpoint().isAllowedBy(allowedHosts)) {
            throw Kind.FORBIDDEN.exception("Notifications go only to hosts that an administrator has listed in"
                    + " chancery.city.notify-hosts.");
        }
        return after;
    }

    Response delete(NgsiExchange exchange) {
        exchange.allowParameters();
        String id = subscriptionId(exchange);
        writer.write(exchange, changes -> {
            if (!isOwner(exchange, requireStored(exchange)) && !exchange.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
                throw Kind.FORBIDDEN.exception("Only the owner or an administrator can delete a subscription.");
            }
            changes.deleteDocument(NgsiSubscription.COLLECTION, id);
            changes.deleteDocument(SubscriptionStats.COLLECTION, id);
        });
        return NgsiExchange.NO_CONTENT;
    }

    Response retrieve(NgsiExchange exchange) {
        exchange.allowParameters();
        exchange.negotiate(NgsiExchange.JSON_TYPES);
        JsonLdContext context = exchange.context();
        return exchange.ok(toJson(requireStored(exchange), exchange, context), context);
    }

    Response query(NgsiExchange exchange) {
        exchange.allowParameters(NgsiPage.PARAMETERS);
        JsonLdContext context = exchange.context();
        NgsiMediaType media = exchange.negotiate(NgsiExchange.JSON_TYPES);
        NgsiPage<String> page = NgsiPage.of(
                exchange,
                exchange.readModel().documents(NgsiSubscription.COLLECTION).values(),
                Optional::of);
        List<?> found = page.items().stream()
                .map(text -> toJson(Stored.parse(text), exchange, context))
                .toList();
        return NgsiExchange.ok(found, media, context, page.headers(media));
    }

    private Map<String, Object> toJson(Stored stored, NgsiExchange exchange, JsonLdContext context) {
        NgsiSubscription subscription = NgsiSubscription.of(stored);
        Map<String, Object> json = mapNames(stored.members(), iri -> context.toClientName(context.toStoredName(iri)));
        json.put("status", subscription.status(clock.instant()));
        json.putIfAbsent("notificationTrigger", NgsiSubscription.DEFAULT_TRIGGERS);
        return mapMember(json, "notification", given -> {
            Map<String, Object> notification = NgsiJson.asObject(given, "notification");
            if (!isOwner(exchange, stored)) {
                notification.put(
                        "endpoint", Map.of("uri", subscription.endpoint().origin()));
            }
            notification.putAll(dispatcher.stats(subscription.id()).json());
            return notification;
        });
    }

    private static boolean isOwner(NgsiExchange exchange, Stored stored) {
        return stored.owner().equals(exchange.actor().personId());
    }

    private static String subscriptionId(NgsiExchange exchange) {
        return NgsiJson.asUri(exchange.segment(1), "A subscription's id");
    }

    private static Stored requireStored(NgsiExchange exchange) {
        return exchange.readModel()
                .document(NgsiSubscription.COLLECTION, subscriptionId(exchange))
                .map(Stored::parse)
                .orElseThrow(() -> NgsiException.notFound("subscription " + subscriptionId(exchange)));
    }

    /** Maps all type and attribute names in a subscription, except those in {@code q}. */
    private static Map<String, Object> mapNames(Map<String, Object> members, UnaryOperator<String> names) {
        UnaryOperator<Object> attributes = all -> NgsiJson.asStrings(all, "A list of attributes").stream()
                .map(names)
                .toList();
        UnaryOperator<Object> types =
                all -> EntityFilter.Selector.parseAlternatives(NgsiJson.asString(all, "type")).stream()
                        .map(each -> each.stream()
                                .map(type -> type.equals("*") ? type : names.apply(type))
                                .toList())
                        .map(each -> each.size() == 1 ? each.getFirst() : "(" + String.join(";", each) + ")")
                        .collect(Collectors.joining(","));
        Map<String, Object> json = mapMember(members, "watchedAttributes", attributes);
        json = mapMember(json, "notification", it -> mapMember(it, "attributes", attributes));
        json = mapMember(
                json,
                "geoQ",
                it -> mapMember(it, "geoproperty", name -> names.apply(NgsiJson.asString(name, "geoproperty"))));
        return mapMember(
                json,
                "entities",
                all -> NgsiJson.asList(all, "entities").stream()
                        .map(selector -> mapMember(selector, "type", types))
                        .toList());
    }

    private static Map<String, Object> mapMember(Object object, String member, UnaryOperator<Object> change) {
        Map<String, Object> copy = NgsiJson.asObject(object, "The parent of " + member);
        copy.computeIfPresent(member, (name, value) -> NgsiJson.NULL.equals(value) ? value : change.apply(value));
        return copy;
    }
}
