package org.chancery.demo.town;

import java.time.Duration;
import java.util.Map;

/** A fault that can be injected into a {@link org.chancery.demo.town.SimulatedCity}. Devices are identified by id. */
public sealed interface FaultInjection {

    /** The device reports these values, by attribute and with realistic noise, regardless of what it measures. */
    record Spoofed(String device, Map<String, Double> values) implements FaultInjection {}

    /** The device repeats its next report indefinitely. */
    record Stuck(String device) implements FaultInjection {}

    /** @param by added to the timestamps of the device's reports; may be negative */
    record ClockShifted(String device, Duration by) implements FaultInjection {}

    /** An eavesdropper resends each of the device's messages. Has no effect in a simulation without a twin. */
    record Replayed(String device) implements FaultInjection {}

    /** The device reports nothing, but still applies commands. */
    record Silent(String device) implements FaultInjection {}

    /** The device answers every command with {@code refused} and does not apply it. */
    record Rejecting(String device) implements FaultInjection {}

    /** The lamp draws no power, regardless of its switch. */
    record LampFailed(String device) implements FaultInjection {}

    /** Replaces the weather with air of about this index, less the effect of the regimes active at the posts. */
    record Smog(int aqi) implements FaultInjection {}
}
