package org.chancery.demo.town;

import java.util.SplittableRandom;

/** Rounding and deterministic noise for simulated sensors. */
final class SensorNoise {

    private SensorNoise() {}

    static double round(double value, int decimals) {
        double scale = Math.pow(10, decimals);
        return Math.round(value * scale) / scale;
    }

    /** Returns a value from -1 to 1, determined by the source and time. */
    static double noise(long source, long moment) {
        return new SplittableRandom(source * 0x9E3779B97F4A7C13L + moment).nextDouble(-1, 1);
    }

    /** Returns noise that moves smoothly from one value to the next over the given number of seconds. */
    static double drift(long source, long second, long seconds) {
        long knot = Math.floorDiv(second, seconds);
        double share = (1 - Math.cos(Math.PI * Math.floorMod(second, seconds) / seconds)) / 2;
        return noise(source, knot) * (1 - share) + noise(source, knot + 1) * share;
    }
}
