package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ImportBatchResult;
import org.chancery.features.city.twin.ImportBatchResult.EntityOutcome;
import org.chancery.features.city.twin.NgsiService;
import org.locationtech.jts.geom.Geometry;

/**
 * Handles {@code entityOperations/import}, our extension of the batch upsert (5.6.8). It has a preview, and stops
 * early if the merged entities would exceed the size of one write.
 */
record EntityImportHandler(EntityWriter writer) {

    NgsiService.Response importBatch(NgsiExchange exchange) {
        exchange.allowParameters("preview");
        if (!exchange.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
            throw NgsiException.Kind.FORBIDDEN.exception("Only administrators can import. Nothing was changed.");
        }
        List<?> items = exchange.batchBody();
        NgsiException.require(
                items.size() <= NgsiService.MAX_BATCH_SIZE,
                "A batch has at most " + NgsiService.MAX_BATCH_SIZE + " entities.");
        CityState city = exchange.readModel().now();
        int capacity = NgsiService.MAX_ENTITIES - city.entities().size();
        List<Double> centre = findCentre(city);
        List<EntityOutcome> outcomes = new ArrayList<>();
        Consumer<EntityChangeSet> operation = changes -> {
            EntityMerger merger = new EntityMerger(exchange, changes);
            for (int i = 0; i < items.size() && changes.hasRoom(); i++) {
                outcomes.add(merger.merge(items.get(i)));
            }
        };
        if (exchange.booleanParameter("preview")) {
            writer.preview(exchange, operation);
        } else {
            writer.write(exchange, operation);
        }
        return NgsiExchange.jsonResponse(200, new ImportBatchResult(outcomes, capacity, centre));
    }

    private static List<Double> findCentre(CityState city) {
        return Stream.of(CityVocabulary.DISTRICT, CityVocabulary.ROAD, CityVocabulary.BUILDING)
                .flatMap(type -> city.ofType(type).stream())
                .flatMap(entity -> entity.location().stream())
                .findFirst()
                .map(Geometry::getCentroid)
                .map(point -> List.of(point.getX(), point.getY()))
                .orElse(List.of());
    }
}
