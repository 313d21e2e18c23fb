package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ImportBatchResult;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.chancery.features.city.twin.ImportBatchResult.EntityOutcome;
import org.chancery.features.city.twin.NgsiService;
import org.locationtech.jts.algorithm.locate.SimplePointInAreaLocator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/**
 * Handles {@code entityOperations/import}, our extension of the batch upsert (5.6.8). It has a preview, does not write
 * unchanged entities, and links each entity without a district to the one in which it lies.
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
        Consumer<EntityChangeSet> operation =
                changes -> items.forEach(item -> outcomes.add(importEntity(item, exchange, changes)));
        if (exchange.booleanParameter("preview")) {
            writer.preview(exchange, operation);
        } else {
            writer.write(exchange, operation);
        }
        return NgsiExchange.jsonResponse(200, new ImportBatchResult(outcomes, capacity, centre));
    }

    private static EntityOutcome importEntity(Object item, NgsiExchange exchange, EntityChangeSet changes) {
        try {
            EntityFragment fragment = EntityFragment.parse(NgsiJson.normalize(item), exchange);
            Optional<CityEntity> before = changes.find(fragment.requireId());
            boolean fromNetwork =
                    fragment.attributes().containsKey(CityVocabulary.NEXT_ROADS); // it knows the road's end
            CityEntity after = linkToDistrict(
                    before.map(known -> fromNetwork ? known.without(CityVocabulary.ENDS_AT) : known)
                            .map(fragment::appendTo)
                            .orElseGet(() -> fragment.toEntity(fragment.requireId())),
                    exchange.readModel().now());
            if (before.filter(after::equals).isPresent()) {
                return new EntityOutcome(Change.UNCHANGED, "", List.of());
            }
            if (before.isPresent()) {
                changes.put(after, fragment.attributes().keySet());
            } else {
                changes.create(after);
            }
            List<String> unknown = fragment.attributes().keySet().stream()
                    .flatMap(name -> after.links(name).stream())
                    .filter(id -> exchange.readModel().now().entity(id).isEmpty())
                    .toList();
            return new EntityOutcome(before.isPresent() ? Change.UPDATED : Change.CREATED, "", unknown);
        } catch (NgsiException problem) {
            return new EntityOutcome(Change.REJECTED, problem.getMessage(), List.of());
        }
    }

    private static CityEntity linkToDistrict(CityEntity entity, CityState city) {
        if (entity.type().equals(CityVocabulary.DISTRICT)
                || entity.attributes().containsKey(CityVocabulary.IN_DISTRICT)
                || entity.location().isEmpty()) {
            return entity;
        }
        Coordinate centre = entity.location().orElseThrow().getCentroid().getCoordinate();
        return city.ofType(CityVocabulary.DISTRICT).stream()
                .filter(district -> district.location()
                        .filter(area -> SimplePointInAreaLocator.isContained(centre, area))
                        .isPresent())
                .findFirst()
                .map(district -> entity.withRelationship(CityVocabulary.IN_DISTRICT, List.of(district.id())))
                .orElse(entity);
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
