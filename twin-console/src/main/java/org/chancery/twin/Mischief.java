package org.chancery.twin;

import java.time.Duration;
import java.util.Map;

/** What can be made to go wrong in a {@link SimulatedCity}. Devices are named by their ids. */
public sealed interface Mischief {

    /** It reports about these numbers, by attribute, whatever it measures; they waver as true ones would. */
    record Spoofed(String device, Map<String, Double> values) implements Mischief {}

    /** It repeats its next report for ever. */
    record Stuck(String device) implements Mischief {}

    /** @param by what its reports are dated later than they are; negative for earlier */
    record ClockShifted(String device, Duration by) implements Mischief {}

    /** Somebody who listens in sends each of its messages a second time. Nothing happens in a town that no twin watches. */
    record Replayed(String device) implements Mischief {}

    /** It reports nothing; orders still act. */
    record Silent(String device) implements Mischief {}

    /** It answers every order with {@code refused}, and goes on as it did. */
    record Refusing(String device) implements Mischief {}

    /** It draws no power, whatever its switch says. */
    record LampFailed(String device) implements Mischief {}

    /** Instead of the weather, air of about this index lies over the town, less what its posts' regimes take off. */
    record Smog(int aqi) implements Mischief {}
}
