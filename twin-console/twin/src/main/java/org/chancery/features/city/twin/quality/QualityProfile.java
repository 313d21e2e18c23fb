package org.chancery.features.city.twin.quality;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * The expected behaviour of one attribute of one device type. Lamps have no profile: one that is dark, or lit by day,
 * reports correctly and needs an inspection.
 *
 * @param frozenAfter no working sensor reports an identical value for this long, unless it has nothing to measure
 * @param agreement how far one reading may lie outside the range of its neighbours
 * @param drift the same for the mean over several hours
 */
record QualityProfile(Duration frozenAfter, Optional<Tolerance> agreement, Optional<Drift> drift) {

    /** The larger of an absolute amount, in the attribute's unit, and a fraction of the larger value. */
    record Tolerance(double absolute, double relative) {

        double at(double level) {
            return Math.max(absolute, relative * level);
        }
    }

    /** @param timeConstant that of the exponential moving average */
    record Drift(Tolerance tolerance, Duration timeConstant) {}

    private static final Duration TRAFFIC = Duration.ofMinutes(15);
    private static final Duration AIR = Duration.ofHours(2);
    private static final Duration METERED = Duration.ofHours(6);

    private static final Map<String, Map<String, QualityProfile>> ALL = Map.of(
            CityVocabulary.DETECTOR,
            Map.of(
                    CityVocabulary.OCCUPANCY, new QualityProfile(TRAFFIC, within(15, 0.5), Optional.empty()),
                    CityVocabulary.QUEUE, new QualityProfile(TRAFFIC, within(10, 0.6), Optional.empty()),
                    CityVocabulary.SPEED, new QualityProfile(TRAFFIC, within(25, 0.5), Optional.empty()),
                    CityVocabulary.TRAVEL_TIME, new QualityProfile(TRAFFIC, within(90, 0.7), Optional.empty()),
                    CityVocabulary.FLOW, new QualityProfile(TRAFFIC, Optional.empty(), Optional.empty())),
            CityVocabulary.AIR_STATION,
            Map.of(
                    CityVocabulary.AQI, new QualityProfile(AIR, within(40, 0.35), drift(16, 0.24, 2)),
                    CityVocabulary.PM25, new QualityProfile(AIR, within(35, 0.45), drift(12, 0.3, 2))),
            CityVocabulary.METER,
            Map.of(
                    CityVocabulary.POWER, new QualityProfile(METERED, Optional.empty(), drift(0.05, 0.3, 3)),
                    CityVocabulary.ENERGY, new QualityProfile(METERED, Optional.empty(), Optional.empty())));

    static Optional<QualityProfile> of(String type, String attribute) {
        return Optional.ofNullable(ALL.getOrDefault(type, Map.of()).get(attribute));
    }

    private static Optional<Tolerance> within(double absolute, double relative) {
        return Optional.of(new Tolerance(absolute, relative));
    }

    private static Optional<Drift> drift(double absolute, double relative, int hours) {
        return Optional.of(new Drift(new Tolerance(absolute, relative), Duration.ofHours(hours)));
    }
}
