package org.chancery.features.city.twin.ngsi;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ImportBatchResult;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.chancery.features.city.twin.ImportBatchResult.EntityOutcome;
import org.locationtech.jts.algorithm.locate.SimplePointInAreaLocator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;

/** Merges the entities of one import batch into the city. It does not write unchanged ones. Not thread-safe. */
final class EntityMerger {

    /** The district of a city that has none of its own. */
    private static final CityEntity WHOLE_CITY =
            CityEntity.of(CityVocabulary.DISTRICT, "whole-city").withName("全市", "Whole city");

    /** About a kilometre, for devices at the edge of the map. */
    private static final double MARGIN_DEGREES = 0.01;

    private final NgsiExchange exchange;
    private final EntityChangeSet changes;
    private final CityState city;

    /** By id, including those of this batch. */
    private final Map<String, CityEntity> districts = new LinkedHashMap<>();

    EntityMerger(NgsiExchange exchange, EntityChangeSet changes) {
        this.exchange = exchange;
        this.changes = changes;
        city = exchange.readModel().now();
        city.ofType(CityVocabulary.DISTRICT).forEach(district -> districts.put(district.id(), district));
    }

    EntityOutcome merge(Object json) {
        try {
            EntityFragment fragment = EntityFragment.parse(NgsiJson.normalize(json), exchange);
            Optional<CityEntity> before = changes.find(fragment.requireId());
            CityEntity after = linkToDistrict(before.map(known -> update(known, fragment))
                    .orElseGet(() -> fragment.toEntity(fragment.requireId())));
            NgsiException.require(city.domains().type(after.type()).isPresent(), ImportBatchResult.UNKNOWN_TYPE);
            if (before.filter(after::equals).isPresent()) {
                return new EntityOutcome(Change.UNCHANGED, "", List.of());
            }
            if (before.isPresent()) {
                requireRoutesIntact(before.get(), after);
                changes.put(after, fragment.attributes().keySet());
            } else {
                changes.create(after);
            }
            if (after.type().equals(CityVocabulary.DISTRICT)) {
                districts.put(after.id(), after);
            }
            List<String> unknown = fragment.attributes().keySet().stream()
                    .flatMap(name -> after.links(name).stream())
                    .filter(id -> city.entity(id).isEmpty())
                    .toList();
            return new EntityOutcome(before.isPresent() ? Change.UPDATED : Change.CREATED, "", unknown);
        } catch (NgsiException problem) {
            return new EntityOutcome(Change.REJECTED, problem.getMessage(), List.of());
        }
    }

    /** Drops the links that followed from the old data: a road's signal, and the district of an entity that moves. */
    private CityEntity update(CityEntity known, EntityFragment fragment) {
        boolean fromNetwork = fragment.attributes().containsKey(CityVocabulary.NEXT_ROADS);
        CityEntity updated = fragment.appendTo(fromNetwork ? known.without(CityVocabulary.ENDS_AT) : known);
        boolean staleDistrict = !updated.location().equals(known.location())
                && !fragment.attributes().containsKey(CityVocabulary.IN_DISTRICT)
                && known.links(CityVocabulary.IN_DISTRICT).equals(findDistrict(known));
        return staleDistrict ? updated.without(CityVocabulary.IN_DISTRICT) : updated;
    }

    private CityEntity linkToDistrict(CityEntity entity) {
        if (districts.isEmpty()
                && !entity.attributes().containsKey(CityVocabulary.IN_DISTRICT)
                && city.domains()
                        .type(entity.type())
                        .filter(type -> type.requires().contains(CityVocabulary.IN_DISTRICT))
                        .isPresent()) {
            entity.location().ifPresent(this::createWholeCity);
        }
        return entity.attributes().containsKey(CityVocabulary.IN_DISTRICT)
                ? entity
                : entity.withLinks(CityVocabulary.IN_DISTRICT, findDistrict(entity));
    }

    /** Many extracts have no boundaries. Creates a district around the roads and buildings, if the device is there. */
    private void createWholeCity(Geometry device) {
        Envelope extent = new Envelope();
        Stream.of(CityVocabulary.ROAD, CityVocabulary.BUILDING)
                .flatMap(type -> city.ofType(type).stream())
                .flatMap(entity -> entity.location().stream())
                .forEach(place -> extent.expandToInclude(place.getEnvelopeInternal()));
        extent.expandBy(MARGIN_DEGREES);
        if (extent.contains(device.getEnvelopeInternal())) {
            CityEntity district = WHOLE_CITY.withLocation(device.getFactory().toGeometry(extent));
            changes.create(district);
            districts.put(district.id(), district);
        }
    }

    /** Returns the id of the district in which the entity lies, if any. */
    private List<String> findDistrict(CityEntity entity) {
        if (entity.type().equals(CityVocabulary.DISTRICT) || entity.location().isEmpty()) {
            return List.of();
        }
        Coordinate centre = entity.location().orElseThrow().getCentroid().getCoordinate();
        return districts.values().stream()
                .filter(district -> district.location()
                        .filter(area -> SimplePointInAreaLocator.isContained(centre, area))
                        .isPresent())
                .sorted(Comparator.comparing(district -> district.id().equals(WHOLE_CITY.id())))
                .limit(1)
                .map(CityEntity::id)
                .toList();
    }

    /** A corridor or diversion with a gap would miss incidents, and a moved detector would raise its alerts. */
    private void requireRoutesIntact(CityEntity before, CityEntity after) {
        List<String> lost = Stream.of(CityVocabulary.NEXT_ROADS, CityVocabulary.ENDS_AT, CityVocabulary.OBSERVES)
                .flatMap(name -> before.links(name).stream()
                        .filter(id -> !after.links(name).contains(id)))
                .toList();
        for (String target : lost) {
            for (String corridor : before.links(CityVocabulary.ON_CORRIDOR)) {
                NgsiException.require(
                        city.entity(target)
                                .filter(other ->
                                        other.links(CityVocabulary.ON_CORRIDOR).contains(corridor))
                                .isEmpty(),
                        "The corridor %s needs the link from %s to %s. Delete the corridor, import again, and redraw it."
                                .formatted(
                                        city.entity(corridor)
                                                .map(it -> it.name("en"))
                                                .orElse(corridor),
                                        before.id(),
                                        target));
            }
            for (CityEntity sign : city.ofType(CityVocabulary.SIGN)) {
                NgsiException.require(
                        !sign.links(CityVocabulary.DIVERSION).containsAll(List.of(before.id(), target)),
                        "The diversion of %s needs the link from %s to %s. Delete the diversion, import again, and redraw it."
                                .formatted(sign.name("en"), before.id(), target));
            }
        }
    }
}
