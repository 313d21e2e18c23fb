package org.chancery.twin.quality;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Terms;

/**
 * The expected behaviour of one attribute of one device type. Lamps have no profile: one that is dark, or lit by day,
 * reports correctly and needs an inspection.
 *
 * @param frozenAfter no working sensor reports an identical value for this long, unless it has nothing to measure
 * @param agreement how far one reading may lie outside the range of its neighbours
 * @param drift the same tolerance for the mean over several hours
 */
record Measure(Duration frozenAfter, Optional<Tolerance> agreement, Optional<Tolerance> drift) {

    /** The larger of an absolute amount, in the attribute's unit, and a fraction of the larger value. */
    record Tolerance(double amount, double share) {

        double at(double level) {
            return Math.max(amount, share * level);
        }
    }

    private static final Duration TRAFFIC = Duration.ofMinutes(15);
    private static final Duration AIR = Duration.ofHours(2);
    private static final Duration METERED = Duration.ofHours(6);

    private static final Map<String, Map<String, Measure>> ALL = Map.of(
            Terms.DETECTOR,
            Map.of(
                    Terms.OCCUPANCY, new Measure(TRAFFIC, within(15, 0.5), Optional.empty()),
                    Terms.QUEUE, new Measure(TRAFFIC, within(10, 0.6), Optional.empty()),
                    Terms.SPEED, new Measure(TRAFFIC, within(25, 0.5), Optional.empty()),
                    Terms.TRAVEL_TIME, new Measure(TRAFFIC, within(90, 0.7), Optional.empty()),
                    Terms.FLOW, new Measure(TRAFFIC, Optional.empty(), Optional.empty())),
            Terms.AIR_STATION,
            Map.of(
                    Terms.AQI, new Measure(AIR, within(40, 0.35), within(20, 0.2)),
                    Terms.PM25, new Measure(AIR, within(35, 0.45), within(15, 0.25))),
            Terms.METER,
            Map.of(
                    Terms.POWER, new Measure(METERED, Optional.empty(), within(0.05, 0.3)),
                    Terms.ENERGY, new Measure(METERED, Optional.empty(), Optional.empty())));

    static Optional<Measure> of(String type, String attribute) {
        return Optional.ofNullable(ALL.getOrDefault(type, Map.of()).get(attribute));
    }

    private static Optional<Tolerance> within(double amount, double share) {
        return Optional.of(new Tolerance(amount, share));
    }
}
