package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.ngsi.Problem.Kind;
import org.chancery.twin.ngsi.Subscription.Stored;

/**
 * Creates, updates, reads and deletes subscriptions (5.8.1 to 5.8.5). Every reader sees all subscriptions and their
 * statistics. Only the owner can update one or see more of its endpoint than the host.
 */
record Subscriptions(Scribe scribe, Notifier notifier, List<String> hosts, Clock clock) {

    private static final int MOST = 100;

    Response create(Call call) {
        call.offers();
        Map<String, Object> given = Json.object(call.body(), "A subscription");
        Context context = call.context(given);
        given.putIfAbsent("id", "urn:ngsi-ld:Subscription:" + UUID.randomUUID());
        String id = Json.uri(given.get("id"), "A subscription's id");
        scribe.write(call, draft -> {
            Stored blank = new Stored(call.actor().personId(), Map.of(), context, context);
            Stored stored = amended(blank, given, context, call);
            if (call.mirror().kept(Subscription.SHELF, id).isPresent()) {
                throw Kind.EXISTS.because("Subscription " + id + " already exists.");
            }
            draft.keep(Subscription.SHELF, id, stored, MOST);
        });
        return call.created("subscriptions", id);
    }

    Response update(Call call) {
        call.offers();
        String id = id(call);
        Map<String, Object> given = Json.object(call.body(), "A subscription");
        Context context = call.context(given);
        require(given.getOrDefault("id", id).equals(id), "The id in the body does not match the URL.");
        scribe.write(call, draft -> {
            Stored before = stored(call);
            if (!isOwner(call, before)) {
                throw Kind.FORBIDDEN.because("Only the owner can change a subscription.");
            }
            draft.keep(Subscription.SHELF, id, amended(before, given, context, call), MOST);
        });
        return Call.DONE;
    }

    /** Replaces each given member (5.5.8) and validates the result. */
    private Stored amended(Stored before, Map<String, Object> given, Context context, Call call) {
        Map<String, Object> members = Json.object(before.members(), "A subscription");
        members.putAll(renamed(given, term -> Context.iri(context.stored(term))));
        members.values().removeIf(Json.NULL::equals);
        Context ofNotifications = Json.member(given, "jsonldContext")
                .map(it -> it.equals(Json.NULL)
                        ? context
                        : Contexts.resolve(Json.text(it, "jsonldContext"), call.mirror()))
                .orElse(before.ofNotifications());
        Stored after =
                new Stored(before.owner(), members, given.containsKey("q") ? context : before.ofQ(), ofNotifications);
        Subscription subscription = Subscription.of(after);
        require(
                !given.containsKey("expiresAt")
                        || !subscription.status(clock.instant()).equals("expired"),
                "expiresAt must be in the future.");
        require(
                subscription.endpoint().accept() != Media.JSON
                        || ofNotifications.link().isPresent(),
                "A notification in application/json links to one @context. Name one as jsonldContext, or accept"
                        + " application/ld+json.");
        if (!subscription.endpoint().isAmong(hosts)) {
            throw Kind.FORBIDDEN.because("Notifications go only to hosts that an administrator has listed in"
                    + " chancery.city.notify-hosts.");
        }
        return after;
    }

    Response delete(Call call) {
        call.offers();
        String id = id(call);
        scribe.write(call, draft -> {
            if (!isOwner(call, stored(call)) && !call.actor().is(Actor.Role.ADMINISTRATOR)) {
                throw Kind.FORBIDDEN.because("Only the owner or an administrator can delete a subscription.");
            }
            draft.discard(Subscription.SHELF, id);
            draft.discard(Tally.SHELF, id);
        });
        return Call.DONE;
    }

    Response retrieve(Call call) {
        call.offers();
        call.accepted(Call.PLAIN);
        Context context = call.context();
        return call.found(json(stored(call), call, context), context);
    }

    Response query(Call call) {
        call.offers(Page.PARAMETERS);
        Context context = call.context();
        Media media = call.accepted(Call.PLAIN);
        Page<String> page = Page.of(call, call.mirror().kept(Subscription.SHELF).values(), Optional::of);
        List<?> found = page.items().stream()
                .map(text -> json(Stored.read(text), call, context))
                .toList();
        return Call.found(found, media, context, page.headers(media));
    }

    private Map<String, Object> json(Stored stored, Call call, Context context) {
        Subscription subscription = Subscription.of(stored);
        Map<String, Object> json = renamed(stored.members(), iri -> context.shown(context.stored(iri)));
        json.put("status", subscription.status(clock.instant()));
        json.putIfAbsent("notificationTrigger", Subscription.USUAL_TRIGGERS);
        return changed(json, "notification", given -> {
            Map<String, Object> notification = Json.object(given, "notification");
            if (!isOwner(call, stored)) {
                notification.put(
                        "endpoint", Map.of("uri", subscription.endpoint().origin()));
            }
            notification.putAll(notifier.tally(subscription.id()).json());
            return notification;
        });
    }

    private static boolean isOwner(Call call, Stored stored) {
        return stored.owner().equals(call.actor().personId());
    }

    private static String id(Call call) {
        return Json.uri(call.segment(1), "A subscription's id");
    }

    private static Stored stored(Call call) {
        return call.mirror()
                .kept(Subscription.SHELF, id(call))
                .map(Stored::read)
                .orElseThrow(() -> Problem.notFound("subscription " + id(call)));
    }

    /** Maps all type and attribute names in a subscription, except those in {@code q}. */
    private static Map<String, Object> renamed(Map<String, Object> members, UnaryOperator<String> names) {
        UnaryOperator<Object> attributes = all ->
                Json.texts(all, "A list of attributes").stream().map(names).toList();
        UnaryOperator<Object> types = all -> Selection.Selector.alternatives(Json.text(all, "type")).stream()
                .map(each -> each.stream()
                        .map(type -> type.equals("*") ? type : names.apply(type))
                        .toList())
                .map(each -> each.size() == 1 ? each.getFirst() : "(" + String.join(";", each) + ")")
                .collect(Collectors.joining(","));
        Map<String, Object> json = changed(members, "watchedAttributes", attributes);
        json = changed(json, "notification", it -> changed(it, "attributes", attributes));
        json = changed(
                json, "geoQ", it -> changed(it, "geoproperty", name -> names.apply(Json.text(name, "geoproperty"))));
        return changed(
                json,
                "entities",
                all -> Json.list(all, "entities").stream()
                        .map(selector -> changed(selector, "type", types))
                        .toList());
    }

    private static Map<String, Object> changed(Object object, String member, UnaryOperator<Object> change) {
        Map<String, Object> copy = Json.object(object, "The parent of " + member);
        copy.computeIfPresent(member, (name, value) -> Json.NULL.equals(value) ? value : change.apply(value));
        return copy;
    }
}
