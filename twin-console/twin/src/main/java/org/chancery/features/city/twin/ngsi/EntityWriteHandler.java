package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.EntityAttribute;
import org.chancery.features.city.twin.NgsiService.Response;

/** Creates, updates and deletes single entities (5.6.1 to 5.6.6, 5.6.17 to 5.6.19). */
record EntityWriteHandler(EntityWriter writer) {

    Response create(NgsiExchange exchange) {
        exchange.allowParameters();
        EntityFragment fragment = EntityFragment.parse(exchange.body(), exchange);
        writer.write(exchange, changes -> changes.create(fragment));
        return exchange.created("entities", fragment.requireId());
    }

    Response delete(NgsiExchange exchange) {
        exchange.allowParameters();
        String id = entityId(exchange);
        writer.write(exchange, changes -> changes.remove(id));
        return NgsiExchange.NO_CONTENT;
    }

    Response replace(NgsiExchange exchange) {
        return change(exchange, (fragment, entity) -> fragment.toEntity(entity.id()));
    }

    Response merge(NgsiExchange exchange) {
        return change(exchange, EntityFragment::mergeInto);
    }

    Response update(NgsiExchange exchange) {
        return change(exchange, EntityFragment::update);
    }

    private Response change(NgsiExchange exchange, BiFunction<EntityFragment, CityEntity, CityEntity> operation) {
        exchange.allowParameters();
        String id = entityId(exchange);
        EntityFragment fragment = EntityFragment.parse(exchange.body(), exchange);
        writer.write(
                exchange,
                changes -> changes.put(
                        operation.apply(fragment, changes.require(id)),
                        fragment.attributes().keySet()));
        return NgsiExchange.NO_CONTENT;
    }

    Response append(NgsiExchange exchange) {
        exchange.allowParameters("options");
        boolean overwrite = exchange.choices("options", "noOverwrite").isEmpty();
        String id = entityId(exchange);
        EntityFragment fragment = EntityFragment.parse(exchange.body(), exchange);
        List<String> skipped = new ArrayList<>();
        writer.write(exchange, changes -> skipped.addAll(append(changes, id, fragment, overwrite)));
        if (skipped.isEmpty()) {
            return NgsiExchange.NO_CONTENT;
        }
        // the response has no context, so names are full IRIs
        List<String> updated = fragment.attributes().keySet().stream()
                .filter(name -> !skipped.contains(name))
                .map(JsonLdContext::toIri)
                .toList();
        List<?> notUpdated = skipped.stream()
                .map(name -> NgsiJson.of(
                        "attributeName", JsonLdContext.toIri(name), "reason", "The attribute already exists."))
                .toList();
        return NgsiExchange.jsonResponse(207, NgsiJson.of("updated", updated, "notUpdated", notUpdated));
    }

    /** @return the attributes that were not overwritten */
    static List<String> append(EntityChangeSet changes, String id, EntityFragment fragment, boolean overwrite) {
        CityEntity entity = changes.require(id);
        EntityFragment applied = overwrite ? fragment : fragment.withoutExisting(entity);
        changes.put(applied.appendTo(entity), fragment.attributes().keySet());
        return fragment.attributes().keySet().stream()
                .filter(name -> !applied.attributes().containsKey(name))
                .toList();
    }

    Response patchAttribute(NgsiExchange exchange) {
        return changeAttribute(exchange, EntityFragment::patch);
    }

    Response replaceAttribute(NgsiExchange exchange) {
        return changeAttribute(exchange, EntityFragment::appendTo);
    }

    private Response changeAttribute(
            NgsiExchange exchange, BiFunction<EntityFragment, CityEntity, CityEntity> operation) {
        exchange.allowParameters();
        String id = entityId(exchange);
        EntityFragment fragment = EntityFragment.ofAttribute(exchange.segment(3), exchange);
        Set<String> names = fragment.attributes().keySet();
        writer.write(
                exchange,
                changes -> changes.put(operation.apply(fragment, requireAttributes(changes, id, names)), names));
        return NgsiExchange.NO_CONTENT;
    }

    /** Deletes an attribute. {@code deleteAll} has no effect, since an attribute has only one instance. */
    Response deleteAttribute(NgsiExchange exchange) {
        exchange.allowParameters("deleteAll");
        String id = entityId(exchange);
        Set<String> names = Set.of(NgsiAttributeCodec.toWritableName(exchange.segment(3), exchange.context()));
        writer.write(exchange, changes -> {
            CityEntity entity = requireAttributes(changes, id, names);
            Map<String, EntityAttribute> remaining = new LinkedHashMap<>(entity.attributes());
            remaining.keySet().removeAll(names);
            changes.put(new CityEntity(id, entity.type(), remaining), names);
        });
        return NgsiExchange.NO_CONTENT;
    }

    private static CityEntity requireAttributes(EntityChangeSet changes, String id, Set<String> names) {
        CityEntity entity = changes.require(id);
        changes.requireWritable(entity, names);
        if (!entity.attributes().keySet().containsAll(names)) {
            throw NgsiException.notFound("such attribute of " + id);
        }
        return entity;
    }

    private static String entityId(NgsiExchange exchange) {
        return NgsiJson.asUri(exchange.segment(1), "An entity's id");
    }
}
