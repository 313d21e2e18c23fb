package org.chancery.twin.quality;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.twin.Terms;

/** The possible values of the attributes in {@link Terms}. Other attributes may have any value. */
final class Possible {

    private static final Map<String, Predicate<Object>> VALUES = Map.ofEntries(
            Map.entry(Terms.OCCUPANCY, between(0, 100)),
            Map.entry(Terms.SPEED, between(0, 250)),
            Map.entry(Terms.QUEUE, between(0, 5_000)),
            Map.entry(Terms.FLOW, between(0, 20_000)),
            Map.entry(Terms.TRAVEL_TIME, between(0, 86_400)),
            Map.entry(Terms.LONGITUDE, between(-180, 180)),
            Map.entry(Terms.LATITUDE, between(-90, 90)),
            Map.entry(Terms.AQI, between(0, 500)),
            Map.entry(Terms.PM25, between(0, 2_000)),
            Map.entry(Terms.ENERGY, between(0, 1e12)),
            Map.entry(Terms.POWER, between(0, 1e6)),
            Map.entry(Terms.PROGRAMME, oneOf("normal", "peak")),
            Map.entry(Terms.MESSAGE, oneOf("blank", "divert")),
            Map.entry(Terms.SERVICE, oneOf("normal", "priority")),
            Map.entry(Terms.SWITCH, oneOf("on", "off", "auto")),
            Map.entry(Terms.REGIME, oneOf("normal", "blue", "yellow", "orange", "red")));

    private Possible() {}

    static boolean is(String attribute, Object value) {
        Predicate<Object> possible = VALUES.get(attribute);
        return possible == null || possible.test(value);
    }

    private static Predicate<Object> between(double least, double most) {
        return value -> value instanceof Double number && number >= least && number <= most;
    }

    private static Predicate<Object> oneOf(String... words) {
        return Set.of(words)::contains;
    }
}
