package org.chancery.twin.ngsi;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/**
 * Builds the NGSI-LD view of an entity, with static, reported and desired values as attributes. Queries, counts and
 * notifications use only this view, so they cannot leak what it omits.
 */
final class Portrait {

    private Portrait() {}

    static Entity of(Entity entity, State state) {
        return of(entity, state, List.of());
    }

    /** @param news readings and commands that override the state, which may already be newer */
    static Entity of(Entity entity, State state, List<Event> news) {
        if (entity.isPersonal()) {
            return entity; // a confirmed command would also reveal a reading
        }
        Map<String, Reading> reported = new LinkedHashMap<>(state.reported(entity.id()));
        Map<String, Order> desired = new LinkedHashMap<>(state.desired(entity.id()));
        for (Event event : news) {
            if (event instanceof Reading reading) {
                reported.put(reading.attribute(), reading);
            } else if (event instanceof Order order) {
                desired.put(order.attribute(), order);
            }
        }
        Map<String, Attribute> all = new LinkedHashMap<>(entity.attributes());
        reported.forEach((name, reading) -> all.put(name, attribute(reading)));
        desired.forEach((name, order) -> all.put(Vocabulary.desired(name), attribute(order)));
        if (moves(reported)) {
            place(reported.get(Terms.LONGITUDE), reported.get(Terms.LATITUDE))
                    .ifPresent(place -> all.put(Terms.LOCATION, place));
        }
        return new Entity(entity.id(), entity.type(), all);
    }

    /** Returns whether a device reports its own position. */
    static boolean moves(Map<String, Reading> reported) {
        return reported.containsKey(Terms.LONGITUDE) && reported.containsKey(Terms.LATITUDE);
    }

    static Optional<Attribute> place(Reading east, Reading north) {
        return east.value() instanceof Double x && north.value() instanceof Double y
                ? Optional.of(new Attribute.GeoProperty(
                        Geometries.point(x, y), Map.of("observedAt", east.at().toString())))
                : Optional.empty();
    }

    static boolean counts(Reading reading) {
        return reading.quality().verdict() != Quality.Verdict.REJECT;
    }

    static Attribute attribute(Reading reading) {
        Map<String, Object> more = Json.of("observedAt", reading.at().toString());
        if (Vocabulary.UNITS.containsKey(reading.attribute())) {
            more.put("unitCode", Vocabulary.UNITS.get(reading.attribute()));
        }
        boolean trusted = reading.quality().verdict() == Quality.Verdict.TRUST;
        more.put(Vocabulary.QUALITY, property(trusted ? "trusted" : "suspect"));
        if (!trusted) {
            more.put(Vocabulary.DOUBT, property(word(reading.quality())));
        }
        return new Attribute.Property(reading.value(), more);
    }

    private static Attribute attribute(Order order) {
        Map<String, Object> more = Json.of("observedAt", order.at().toString());
        more.put(Vocabulary.STAGE, property(word(order.stage())));
        more.put(Vocabulary.CASE, property(order.caseNumber()));
        if (!order.reason().isEmpty()) {
            more.put("reason", property(order.reason()));
        }
        return new Attribute.Property(order.value(), more);
    }

    private static Map<String, Object> property(String value) {
        return Json.of("type", "Property", "value", value);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
