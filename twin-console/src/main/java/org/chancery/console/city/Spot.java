package org.chancery.console.city;

import java.time.Instant;
import java.util.Optional;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;
import org.locationtech.jts.geom.Geometry;

/**
 * An entity as shown on the map at one time.
 *
 * @param place its own location, its last reported position, or the location of its container
 * @param district the district's entity id; empty if there is none
 * @param amount its primary value
 */
record Spot(Entity entity, Optional<Geometry> place, String district, Grade grade, Optional<Amount> amount) {

    /** @param value a number or a string */
    record Amount(String attribute, Object value, Instant at) {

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

    boolean is(String type) {
        return entity.type().equals(type);
    }

    boolean isDevice() {
        return entity.value(Terms.PERIOD).isPresent();
    }

    /** Returns the primary value if it is numeric, recent and trusted. */
    Optional<Double> trusted() {
        return grade == Grade.DOUBTED || grade == Grade.SILENT ? Optional.empty() : amount.flatMap(Amount::number);
    }

    Spot graded(Grade other, Optional<Amount> by) {
        return new Spot(entity, place, district, other, by);
    }
}
