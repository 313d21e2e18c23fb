package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.time.Instant;
import org.chancery.rules.AlertThreshold;
import org.chancery.rules.ThresholdWindow;
import org.chancery.rules.ThresholdWindow.Status;

/** The evaluation state of one rule for one device. */
final class DeviceRuleTracker {

    /** A device may miss this many reports before its data counts as missing, whatever the table says. */
    private static final int MAX_MISSED_REPORTS = 3;

    final MonitoredDevice device;
    final AlertRuleConfig config;

    /** The configured threshold, with the silence adjusted to the device's reporting period. */
    final AlertThreshold threshold;

    /** The subject of the alert that includes this device; null if there is none. */
    String subject;

    private final ThresholdWindow window;
    private Status status = Status.NORMAL;
    private double value;
    private Instant lastCounted = Instant.MIN;

    DeviceRuleTracker(MonitoredDevice device, AlertRuleConfig config) {
        this.device = device;
        this.config = config;
        AlertThreshold configured = config.threshold();
        long silence = Math.clamp(
                MAX_MISSED_REPORTS * device.period().toSeconds(),
                configured.silence().toSeconds(),
                AlertThreshold.MAX_DURATION.toSeconds());
        this.threshold = new AlertThreshold(
                configured.measure(),
                configured.raise(),
                configured.clear(),
                configured.window(),
                configured.debounce(),
                Duration.ofSeconds(silence));
        this.window = new ThresholdWindow(threshold);
    }

    void resume(String alertSubject, Instant now) {
        subject = alertSubject;
        status = Status.BREACHED;
        window.resume(now);
    }

    void add(Instant at, double amount) {
        window.add(at, amount);
    }

    /** Counts a report once, however many of its values are faulty. */
    void count(Instant at) {
        if (!at.equals(lastCounted)) {
            lastCounted = at;
            window.add(at, 1);
        }
    }

    /** @param since when monitoring started; earlier silence cannot be verified */
    void evaluate(Instant now, Instant since) {
        if (config.rule() != AlertRule.SILENT) {
            status = window.evaluate(now);
            value = Double.isNaN(window.value()) ? threshold.raise() : window.value();
        } else if (device.lastSeen() != null) {
            value = now.getEpochSecond() - device.lastSeen().getEpochSecond();
            double observedSilence = Math.min(value, now.getEpochSecond() - since.getEpochSecond());
            if (status != Status.BREACHED || value <= limit()) {
                boolean debounced =
                        observedSilence > limit() + threshold.debounce().toSeconds();
                status = debounced ? Status.BREACHED : observedSilence > limit() ? Status.PENDING : Status.NORMAL;
            }
        }
    }

    Status status() {
        return status;
    }

    boolean isPendingOrBreached() {
        return status == Status.PENDING || status == Status.BREACHED;
    }

    double value() {
        return value;
    }

    /** Returns the limit that {@link #value} is compared with. */
    double limit() {
        return config.rule() == AlertRule.SILENT ? threshold.silence().toSeconds() : threshold.raise();
    }
}
