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
 * Tells a message that was held up from one of a slow clock. By themselves the two look alike, so a delay is believed only
 * if the twin has caused it, or if the device has shown a clock that is right. Either way no rule acts on the readings.
 * For one thread, and for as long as this node leads.
 */
final class Timing {

    /** A device's clock was right at this time, when it had counted so far. */
    private record Shown(Instant time, long sequence) {}

    private final Duration skew;
    private final Map<String, Shown> clocks = new HashMap<>();

    /** Those whose last message had a shifted clock: an overload, which anybody enrolled can cause, does not hide that. */
    private final Set<String> shifted = new HashSet<>();

    private Instant heldUpUntil = Instant.EPOCH;

    Timing(Duration skew) {
        this.skew = skew;
    }

    void heldUpUntil(Instant now) {
        heldUpUntil = now;
    }

    /** One that is wrong or old shows nothing, and is no fault: the reports behind it will be. */
    void hearClock(Holder device, Line clock, Instant arrived) {
        if (isTimely(clock, arrived)) {
            clocks.put(device.id(), new Shown(clock.time(), Sequences.sequence(device, clock.number())));
        }
    }

    /** @param follows whether it is of no earlier time than the device's last that was believed */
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
