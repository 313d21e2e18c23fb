package org.chancery.features.city.console.dashboard;

import java.time.Instant;
import java.util.Optional;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Geometry;

/**
 * An entity as shown on the map at one time.
 *
 * @param place its own location, its last reported position, or the location of its container
 * @param district the district's entity id; empty if there is none
 * @param amount its primary value
 */
record MapFeature(
        CityEntity entity, Optional<Geometry> place, String district, ConditionGrade grade, Optional<Metric> amount) {

    /** @param value a number or a string */
    record Metric(String attribute, Object value, Instant at) {

        Optional<Double> number() {
            return value instanceof Double number ? Optional.of(number) : Optional.empty();
        }
    }

    String id() {
        return entity.id();
    }

    String type() {
        return entity.type();
    }

    boolean isStreet() {
        return hasType(CityVocabulary.ROAD) || hasType(CityVocabulary.WALKWAY);
    }

    boolean hasType(String type) {
        return entity.type().equals(type);
    }

    /** Returns whether it has a name other than its id. */
    boolean isNamed() {
        return entity.attributes().containsKey(CityVocabulary.NAME)
                && !id().endsWith(":" + CityVocabulary.encodeKey(entity.name("en")));
    }

    boolean isDevice() {
        return entity.value(CityVocabulary.PERIOD).isPresent();
    }

    /** Returns the primary value if it is numeric, recent and trusted. */
    Optional<Double> trustedValue() {
        return grade == ConditionGrade.DOUBTED || grade == ConditionGrade.SILENT
                ? Optional.empty()
                : amount.flatMap(Metric::number);
    }

    MapFeature withGrade(ConditionGrade newGrade, Optional<Metric> newMetric) {
        return new MapFeature(entity, place, district, newGrade, newMetric);
    }
}
