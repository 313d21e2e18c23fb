package org.chancery.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.chancery.twin.Quality;
import org.chancery.twin.ingest.Keyring.Holder;

/**
 * Distinguishes a delayed message from one with a slow clock. The two look alike, so a delay is accepted only if the
 * twin caused it or the device has shown a correct clock. Rules ignore the readings in both cases. Not thread-safe;
 * valid only while this node leads.
 */
final class Timing {

    /** The time and sequence number at which a device's clock was correct. */
    private record Shown(Instant time, long sequence) {}

    private final Duration skew;
    private final Map<String, Shown> clocks = new HashMap<>();

    /** Devices whose last message was skewed. An overload, which any enrolled device can cause, must not hide that. */
    private final Set<String> shifted = new HashSet<>();

    private Instant heldUpUntil = Instant.EPOCH;

    Timing(Duration skew) {
        this.skew = skew;
    }

    void heldUpUntil(Instant now) {
        heldUpUntil = now;
    }

    /**
     * Records a correct clock message. A wrong or stale one is ignored; the reports that follow will raise the fault.
     */
    void hearClock(Holder device, Line clock, Instant arrived) {
        if (isTimely(clock, arrived)) {
            clocks.put(device.id(), new Shown(clock.time(), Sequences.sequence(device, clock.number())));
        }
    }

    /** @param follows whether the report is no older than the device's last non-rejected one */
    Quality of(Holder device, Line report, Instant arrived, boolean follows) {
        boolean timely = isTimely(report, arrived);
        if (timely || follows && report.time().isBefore(arrived) && hasWaited(device, report)) {
            shifted.remove(device.id());
            return timely ? Quality.TRUSTED : Quality.LATE;
        }
        shifted.add(device.id());
        return Quality.CLOCK_SHIFTED;
    }

    private boolean hasWaited(Holder device, Line report) {
        Shown clock = clocks.get(device.id());
        boolean stored = clock != null
                && report.time().isBefore(clock.time())
                && Sequences.sequence(device, report.number()) <= clock.sequence();
        return stored || report.time().isBefore(heldUpUntil) && !shifted.contains(device.id());
    }

    private boolean isTimely(Line line, Instant arrived) {
        return Duration.between(arrived, line.time()).abs().compareTo(skew) <= 0;
    }
}
