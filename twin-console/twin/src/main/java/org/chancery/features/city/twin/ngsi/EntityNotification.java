package org.chancery.features.city.twin.ngsi;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ngsi.NgsiSubscription.Trigger;

/**
 * One entity in a notification (5.3.1).
 *
 * @param change empty for a periodic notification
 */
record EntityNotification(CityEntity entity, Optional<EntityChange> change, Instant at) {

    Map<String, Object> toJson(NgsiSubscription subscription) {
        EntityRepresentation representation = subscription.representation();
        boolean deleted = change.filter(it -> it.after().isEmpty()).isPresent();
        CityEntity shown = deleted ? new CityEntity(entity.id(), entity.type(), Map.of()) : entity;
        Map<String, Object> extra = deleted ? NgsiJson.of("deletedAt", at.toString()) : NgsiJson.of();
        if (subscription.triggers().contains(Trigger.ATTRIBUTE_DELETED)) {
            change.ifPresent(it -> it.changedAttributes().forEach((name, trigger) -> {
                if (trigger == Trigger.ATTRIBUTE_DELETED
                        && subscription.watches(name)
                        && representation.includes(name)) {
                    String type = NgsiAttributeCodec.typeOf(
                            it.before().orElseThrow().attributes().get(name));
                    Object nullValue = type.equals("LanguageProperty") ? Map.of("@none", NgsiJson.NULL) : NgsiJson.NULL;
                    extra.put(
                            representation.context().toClientName(name),
                            representation.toJson(
                                    NgsiJson.of("type", type, NgsiAttributeCodec.contentMember(type), nullValue)));
                }
            }));
        }
        Map<String, Object> members = representation.toJson(shown);
        members.putAll(extra);
        return switch (subscription.endpoint().accept()) {
            case JSON -> members;
            case JSON_LD -> representation.context().embedIn(members);
            case GEO_JSON -> EntityRepresentation.toFeature(members, entity, CityVocabulary.LOCATION);
        };
    }
}
