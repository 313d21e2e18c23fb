package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.rules.AlertThreshold;

/**
 * Backfills the windows of a new {@link BreachDetector}. An hour of data for every device would be millions of
 * readings. A healthy device that is in no alert and cannot trigger commands therefore starts with only its latest
 * readings.
 */
record WindowBackfiller(TwinReadModel readModel) {

    private static final int MAX_PER_ATTRIBUTE = 2_000;

    /** Beyond this many readings, history is loaded only for devices that can trigger commands. */
    private static final int MAX_READINGS = 200_000;

    /** A lamp's switch reading sorts before the power reading that it explains. */
    private static final Comparator<SensorReading> REPLAY_ORDER = Comparator.comparing(SensorReading::at)
            .thenComparing(reading -> !reading.attribute().equals(CityVocabulary.SWITCH));

    /** @return the events that were replayed */
    List<TwinEvent> backfill(BreachDetector detector, Instant now) {
        List<TwinEvent> replayed = new ArrayList<>();
        for (CityEntity entity : readModel.now().entities()) {
            Collection<SensorReading> last =
                    List.copyOf(readModel.now().reported(entity.id()).values());
            if (readModel.isPersonal(entity.id())) {
                last.forEach(reading -> replayed.add(redact(reading)));
            } else if (!last.isEmpty()) {
                detector.device(entity.id())
                        .ifPresent(device ->
                                replayed.addAll(loadReadings(device, last, now, replayed.size() < MAX_READINGS)));
            }
        }
        replayed.addAll(readModel
                .faults("", now.minus(AlertThreshold.MAX_DURATION), queryEnd(now), MAX_PER_ATTRIBUTE * 10)
                .reversed());
        replayed.forEach(event -> detector.accept(event, now));
        return replayed;
    }

    /** Removes the value, as for journal listeners, because erasure cannot reach the detector's memory. */
    private static SensorReading redact(SensorReading it) {
        return new SensorReading(it.device(), it.attribute(), it.at(), "", it.sequence(), ReadingQuality.SEALED);
    }

    private List<SensorReading> loadReadings(
            MonitoredDevice device, Collection<SensorReading> last, Instant now, boolean withinLimit) {
        boolean triggersCommands =
                device.configs().stream().anyMatch(config -> !config.rule().isAboutDevice());
        Duration lookback = device.configs().stream()
                .map(config -> config.threshold().lookback())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        boolean fullHistory = triggersCommands || withinLimit && isSuspect(device, last);
        List<SensorReading> readings = new ArrayList<>();
        for (SensorReading newest : last) {
            List<SensorReading> history = fullHistory
                    ? readModel.readings(
                            newest.device(), newest.attribute(), now.minus(lookback), queryEnd(now), MAX_PER_ATTRIBUTE)
                    : List.of();
            history.stream().filter(one -> one.quality().isTimely()).forEach(readings::add);
            if (!history.contains(newest)) {
                readings.add(newest);
            }
        }
        readings.sort(REPLAY_ORDER);
        return readings;
    }

    /** Checks the latest readings on a copy, so that the device itself receives each reading only once. */
    private static boolean isSuspect(MonitoredDevice device, Collection<SensorReading> last) {
        if (device.trackers().stream().anyMatch(DeviceRuleTracker::isPendingOrBreached)
                || last.stream().anyMatch(reading -> reading.quality() != ReadingQuality.TRUSTED)) {
            return true;
        }
        MonitoredDevice probe = device.emptyCopy();
        List<DeviceRuleTracker> counted = new ArrayList<>();
        last.stream().sorted(REPLAY_ORDER).forEach(reading -> probe.accept(reading, reading.at(), counted::add));
        Instant then = probe.lastSeen();
        counted.forEach(tracker -> tracker.evaluate(then, then));
        return counted.stream().anyMatch(DeviceRuleTracker::isPendingOrBreached);
    }

    /** Returns the end of the query range, allowing for device clocks that are ahead. */
    private static Instant queryEnd(Instant now) {
        return now.plus(Duration.ofHours(1));
    }
}
