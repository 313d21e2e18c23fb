package org.chancery.rules;

import java.time.Duration;
import java.util.stream.Stream;

/**
 * When readings are in breach. If {@code raise} is above {@code clear} high values are, otherwise low ones; between the
 * two nothing changes (hysteresis).
 *
 * @param window over which readings are taken together
 * @param debounce how long a breach, and its end, must last before it counts
 * @param silence after which, without a reading, nothing is known of a mean
 */
public record Threshold(
        Measure measure, double raise, double clear, Duration window, Duration debounce, Duration silence) {

    /** No window, debounce or silence is longer. */
    public static final Duration LONGEST = Duration.ofDays(1);

    public enum Measure {
        /** Of a level, such as an occupancy. */
        MEAN,
        /** Of things that happen. Where nothing happened it is zero, and never missing. */
        TOTAL
    }

    /** @throws IllegalArgumentException with what is wrong, in English */
    public Threshold {
        if (!Double.isFinite(raise) || !Double.isFinite(clear) || raise == clear) {
            throw new IllegalArgumentException("raise and clear must be two different numbers");
        }
        if (measure == Measure.TOTAL && (clear < 0 || raise < clear)) {
            throw new IllegalArgumentException("for a total, clear must be zero or more and raise must be above clear");
        }
        if (!window.isPositive() || !silence.isPositive() || debounce.isNegative()) {
            throw new IllegalArgumentException("window and silence must be positive, and debounce must not be negative");
        }
        if (Stream.of(window, debounce, silence).anyMatch(span -> span.compareTo(LONGEST) > 0)) {
            throw new IllegalArgumentException("window, debounce and silence must not exceed one day");
        }
    }

    public boolean raises(double value) {
        return raise > clear ? value >= raise : value <= raise;
    }

    public boolean clears(double value) {
        return raise > clear ? value <= clear : value >= clear;
    }

    /** How far back readings can bear on a judgement. */
    public Duration reach() {
        return window.plus(debounce).plus(silence);
    }
}
