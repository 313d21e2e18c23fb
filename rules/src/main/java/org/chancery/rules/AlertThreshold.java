package org.chancery.rules;

import java.time.Duration;
import java.util.stream.Stream;

/**
 * Defines when readings are in breach. High values are in breach if {@code raise} is above {@code clear}, otherwise low
 * values are. Between the two the state does not change (hysteresis).
 *
 * @param window the period over which readings are aggregated
 * @param debounce how long a breach or a recovery must last before it counts
 * @param silence the time without a reading after which a mean is unknown
 */
public record AlertThreshold(
        Aggregation measure, double raise, double clear, Duration window, Duration debounce, Duration silence) {

    /** Upper limit for window, debounce and silence. */
    public static final Duration MAX_DURATION = Duration.ofDays(1);

    public enum Aggregation {
        /** The mean of a level, such as occupancy. */
        MEAN,
        /** The sum of events. Without events it is zero, never missing. */
        TOTAL
    }

    /** @throws IllegalArgumentException if a value is invalid; the message is in English */
    public AlertThreshold {
        if (!Double.isFinite(raise) || !Double.isFinite(clear) || raise == clear) {
            throw new IllegalArgumentException("raise and clear must be two different numbers");
        }
        if (measure == Aggregation.TOTAL && (clear < 0 || raise < clear)) {
            throw new IllegalArgumentException("for a total, clear must be zero or more and raise must be above clear");
        }
        if (!window.isPositive() || !silence.isPositive() || debounce.isNegative()) {
            throw new IllegalArgumentException(
                    "window and silence must be positive, and debounce must not be negative");
        }
        if (Stream.of(window, debounce, silence).anyMatch(span -> span.compareTo(MAX_DURATION) > 0)) {
            throw new IllegalArgumentException("window, debounce and silence must not exceed one day");
        }
    }

    public boolean raises(double value) {
        return raise > clear ? value >= raise : value <= raise;
    }

    public boolean clears(double value) {
        return raise > clear ? value <= clear : value >= clear;
    }

    /** Returns the maximum age of a reading that can affect an evaluation. */
    public Duration lookback() {
        return window.plus(debounce).plus(silence);
    }
}
