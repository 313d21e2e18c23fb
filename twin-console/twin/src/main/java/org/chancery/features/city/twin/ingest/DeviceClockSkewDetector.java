package org.chancery.features.city.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ingest.DeviceKeyCache.EnrolledDevice;

/**
 * Distinguishes a delayed message from one with a slow clock. The two look alike, so a delay is accepted only if the
 * twin caused it or the device has shown a correct clock. Rules ignore the readings in both cases. Not thread-safe;
 * valid only while this node leads.
 */
final class DeviceClockSkewDetector {

    /** The time and sequence number at which a device's clock was correct. */
    private record ClockCheck(Instant time, long sequence) {}

    private final Duration skew;
    private final Map<String, ClockCheck> clocks = new HashMap<>();

    /** Devices whose last message was skewed. An overload, which any enrolled device can cause, must not hide that. */
    private final Set<String> shifted = new HashSet<>();

    private Instant delayedUntil = Instant.EPOCH;

    DeviceClockSkewDetector(Duration skew) {
        this.skew = skew;
    }

    void markDelayedUntil(Instant now) {
        delayedUntil = now;
    }

    /**
     * Records a correct clock message. A wrong or stale one is ignored; the reports that follow will raise the fault.
     */
    void onClockMessage(EnrolledDevice device, DeviceMessage clock, Instant arrivedAt) {
        if (isTimely(clock, arrivedAt)) {
            clocks.put(device.id(), new ClockCheck(clock.time(), SequenceTracker.sequence(device, clock.number())));
        }
    }

    /** @param inOrder whether the report is no older than the device's last non-rejected one */
    ReadingQuality classify(EnrolledDevice device, DeviceMessage report, Instant arrivedAt, boolean inOrder) {
        boolean timely = isTimely(report, arrivedAt);
        if (timely || inOrder && report.time().isBefore(arrivedAt) && wasDelayed(device, report)) {
            shifted.remove(device.id());
            return timely ? ReadingQuality.TRUSTED : ReadingQuality.LATE;
        }
        shifted.add(device.id());
        return ReadingQuality.CLOCK_SHIFTED;
    }

    private boolean wasDelayed(EnrolledDevice device, DeviceMessage report) {
        ClockCheck clock = clocks.get(device.id());
        boolean buffered = clock != null
                && report.time().isBefore(clock.time())
                && SequenceTracker.sequence(device, report.number()) <= clock.sequence();
        return buffered || report.time().isBefore(delayedUntil) && !shifted.contains(device.id());
    }

    private boolean isTimely(DeviceMessage message, Instant arrivedAt) {
        return Duration.between(arrivedAt, message.time()).abs().compareTo(skew) <= 0;
    }
}
