package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.NgsiService.MAX_BATCH_SIZE;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.NgsiService.Response;

/**
 * Handles batch operations (5.6.7 to 5.6.10, 5.6.20). Entities are processed in order, fail independently and share one
 * commit.
 */
record EntityBatchHandler(EntityWriter writer) {

    Response create(NgsiExchange exchange) {
        exchange.allowParameters();
        Set<String> created = new LinkedHashSet<>();
        return processBatch(exchange, created, (changes, json) -> {
            EntityFragment fragment = EntityFragment.parse(json, exchange);
            changes.create(fragment);
            created.add(fragment.requireId());
        });
    }

    Response upsert(NgsiExchange exchange) {
        exchange.allowParameters("options");
        Set<String> options = exchange.choices("options", "replace", "update");
        NgsiException.require(options.size() < 2, "options must be replace or update, not both.");
        Set<String> created = new LinkedHashSet<>();
        return processBatch(exchange, created, (changes, json) -> {
            EntityFragment fragment = EntityFragment.parse(json, exchange);
            String id = fragment.requireId();
            if (changes.find(id).isEmpty()) {
                changes.create(fragment);
                created.add(id);
            } else {
                CityEntity next =
                        options.contains("update") ? fragment.appendTo(changes.require(id)) : fragment.toEntity(id);
                changes.put(next, fragment.attributes().keySet());
            }
        });
    }

    Response update(NgsiExchange exchange) {
        exchange.allowParameters("options");
        boolean overwrite = exchange.choices("options", "noOverwrite").isEmpty();
        return processBatch(exchange, Set.of(), (changes, json) -> {
            EntityFragment fragment = EntityFragment.parse(json, exchange);
            List<String> skipped = EntityWriteHandler.append(changes, fragment.requireId(), fragment, overwrite);
            if (!skipped.isEmpty()) {
                throw NgsiException.Kind.EXISTS.exception("Not overwritten: "
                        + skipped.stream().map(fragment.context()::toClientName).toList()
                        + ". Any others were appended.");
            }
        });
    }

    Response merge(NgsiExchange exchange) {
        exchange.allowParameters();
        return processBatch(exchange, Set.of(), (changes, json) -> {
            EntityFragment fragment = EntityFragment.parse(json, exchange);
            changes.put(
                    fragment.mergeInto(changes.require(fragment.requireId())),
                    fragment.attributes().keySet());
        });
    }

    Response delete(NgsiExchange exchange) {
        exchange.allowParameters();
        return processBatch(
                exchange, Set.of(), (changes, json) -> changes.remove(NgsiJson.asUri(json, "An entity's id")));
    }

    /** @param created filled by the operation */
    private Response processBatch(
            NgsiExchange exchange, Set<String> created, BiConsumer<EntityChangeSet, Object> operation) {
        List<?> items = exchange.batchBody();
        if (items.size() > MAX_BATCH_SIZE) {
            throw NgsiException.Kind.TOO_LARGE.exception(
                    "A batch has at most " + MAX_BATCH_SIZE + " entities. Send it in parts.");
        }
        exchange.requireOneContext();
        Set<Object> success = new LinkedHashSet<>();
        List<Map<String, Object>> errors = new ArrayList<>();
        writer.write(exchange, changes -> {
            for (Object item : items) {
                Object id = item instanceof Map<?, ?> entity ? entity.get("id") : item;
                try {
                    operation.accept(changes, NgsiJson.normalize(item));
                    success.add(id);
                } catch (NgsiException problem) {
                    errors.add(NgsiJson.of("entityId", id instanceof String ? id : "", "error", problem.toJson()));
                }
            }
        });
        if (!errors.isEmpty()) {
            return NgsiExchange.jsonResponse(207, NgsiJson.of("success", success, "errors", errors));
        }
        return created.isEmpty() ? NgsiExchange.NO_CONTENT : NgsiExchange.jsonResponse(201, created);
    }
}
