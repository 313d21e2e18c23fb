package org.chancery.twin.ngsi;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;
import org.chancery.twin.ngsi.Subscription.Trigger;

/**
 * One entity in a notification (5.3.1).
 *
 * @param change empty for a periodic notification
 */
record Notice(Entity portrait, Optional<Change> change, Instant at) {

    Map<String, Object> json(Subscription subscription) {
        Representation shape = subscription.shape();
        boolean gone = change.filter(it -> it.after().isEmpty()).isPresent();
        Entity shown = gone ? new Entity(portrait.id(), portrait.type(), Map.of()) : portrait;
        Map<String, Object> more = gone ? Json.of("deletedAt", at.toString()) : Json.of();
        if (subscription.triggers().contains(Trigger.ATTRIBUTE_DELETED)) {
            change.ifPresent(it -> it.attributes().forEach((name, fate) -> {
                if (fate == Trigger.ATTRIBUTE_DELETED && subscription.watches(name) && shape.shows(name)) {
                    String type = Attributes.type(
                            it.before().orElseThrow().attributes().get(name));
                    Object none = type.equals("LanguageProperty") ? Map.of("@none", Json.NULL) : Json.NULL;
                    more.put(
                            shape.context().shown(name),
                            shape.json(Json.of("type", type, Attributes.holder(type), none)));
                }
            }));
        }
        Map<String, Object> members = shape.json(shown);
        members.putAll(more);
        return switch (subscription.endpoint().accept()) {
            case JSON -> members;
            case JSON_LD -> shape.context().within(members);
            case GEO_JSON -> Representation.feature(members, portrait, Terms.LOCATION);
        };
    }
}
