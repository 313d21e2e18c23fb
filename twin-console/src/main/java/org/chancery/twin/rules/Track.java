package org.chancery.twin.rules;

import java.time.Duration;
import java.time.Instant;
import org.chancery.rules.Threshold;
import org.chancery.rules.Window;
import org.chancery.rules.Window.Standing;

/** The evaluation state of one rule for one device. */
final class Track {

    /** A device may miss this many reports before its data counts as missing, whatever the table says. */
    private static final int PERIODS = 3;

    final Device device;
    final Row row;

    /** The configured threshold, with the silence adjusted to the device's reporting period. */
    final Threshold threshold;

    /** The subject of the alert that includes this device; null if there is none. */
    String subject;

    private final Window window;
    private Standing standing = Standing.CALM;
    private double value;
    private Instant counted = Instant.MIN;

    Track(Device device, Row row) {
        this.device = device;
        this.row = row;
        Threshold given = row.threshold();
        long silence = Math.clamp(
                PERIODS * device.period().toSeconds(), given.silence().toSeconds(), Threshold.LONGEST.toSeconds());
        this.threshold = new Threshold(
                given.measure(),
                given.raise(),
                given.clear(),
                given.window(),
                given.debounce(),
                Duration.ofSeconds(silence));
        this.window = new Window(threshold);
    }

    void resume(String alertSubject, Instant now) {
        subject = alertSubject;
        standing = Standing.BREACHED;
        window.resume(now);
    }

    void add(Instant at, double amount) {
        window.add(at, amount);
    }

    /** Counts a report once, however many of its values are faulty. */
    void count(Instant at) {
        if (!at.equals(counted)) {
            counted = at;
            window.add(at, 1);
        }
    }

    /** @param since when monitoring started; earlier silence cannot be verified */
    void judge(Instant now, Instant since) {
        if (row.rule() != Rule.SILENT) {
            standing = window.judge(now);
            value = Double.isNaN(window.value()) ? threshold.raise() : window.value();
        } else if (device.heard() != null) {
            value = now.getEpochSecond() - device.heard().getEpochSecond();
            double watched = Math.min(value, now.getEpochSecond() - since.getEpochSecond());
            if (standing != Standing.BREACHED || value <= limit()) {
                boolean lasted = watched > limit() + threshold.debounce().toSeconds();
                standing = lasted ? Standing.BREACHED : watched > limit() ? Standing.STIRRED : Standing.CALM;
            }
        }
    }

    Standing standing() {
        return standing;
    }

    boolean isTroubled() {
        return standing == Standing.STIRRED || standing == Standing.BREACHED;
    }

    double value() {
        return value;
    }

    /** Returns the limit that {@link #value} is compared with. */
    double limit() {
        return row.rule() == Rule.SILENT ? threshold.silence().toSeconds() : threshold.raise();
    }
}
