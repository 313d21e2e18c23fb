package org.chancery.features.city.twin.quality;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.features.city.twin.CityVocabulary;

/** The possible values of the attributes in {@link CityVocabulary}. Other attributes may have any value. */
final class ValueRanges {

    private static final Map<String, Predicate<Object>> VALUES = Map.ofEntries(
            Map.entry(CityVocabulary.OCCUPANCY, between(0, 100)),
            Map.entry(CityVocabulary.SPEED, between(0, 250)),
            Map.entry(CityVocabulary.QUEUE, between(0, 5_000)),
            Map.entry(CityVocabulary.FLOW, between(0, 20_000)),
            Map.entry(CityVocabulary.TRAVEL_TIME, between(0, 86_400)),
            Map.entry(CityVocabulary.LONGITUDE, between(-180, 180)),
            Map.entry(CityVocabulary.LATITUDE, between(-90, 90)),
            Map.entry(CityVocabulary.AQI, between(0, 500)),
            Map.entry(CityVocabulary.PM25, between(0, 2_000)),
            Map.entry(CityVocabulary.ENERGY, between(0, 1e12)),
            Map.entry(CityVocabulary.POWER, between(0, 1e6)),
            Map.entry(CityVocabulary.SERVICE, oneOf("normal", "priority")),
            Map.entry(CityVocabulary.SWITCH, oneOf("on", "off", "auto")),
            Map.entry(CityVocabulary.REGIME, oneOf("normal", "blue", "yellow", "orange", "red")));

    private ValueRanges() {}

    static boolean isPossible(String attribute, Object value) {
        Predicate<Object> possible = VALUES.get(attribute);
        return possible == null || possible.test(value);
    }

    private static Predicate<Object> between(double min, double max) {
        return value -> value instanceof Double number && number >= min && number <= max;
    }

    private static Predicate<Object> oneOf(String... allowed) {
        return Set.of(allowed)::contains;
    }
}
