package org.chancery.twin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.chancery.rules.Threshold;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/**
 * Backfills the windows of a new {@link Lookout}. An hour of data for every device would be millions of readings. A
 * healthy device that is in no alert and cannot trigger commands therefore starts with only its latest readings.
 */
record Past(Mirror mirror) {

    private static final int MOST_OF_AN_ATTRIBUTE = 2_000;

    /** Beyond this many readings, history is loaded only for devices that can trigger commands. */
    private static final int MOST = 200_000;

    /** A lamp's switch reading sorts before the power reading that it explains. */
    private static final Comparator<Reading> IN_ORDER = Comparator.comparing(Reading::at)
            .thenComparing(reading -> !reading.attribute().equals(Terms.SWITCH));

    /** @return the events that were replayed */
    List<Event> refill(Lookout lookout, Instant now) {
        List<Event> shown = new ArrayList<>();
        for (Entity entity : mirror.now().entities()) {
            Collection<Reading> last =
                    List.copyOf(mirror.now().reported(entity.id()).values());
            if (mirror.isPersonal(entity.id())) {
                last.forEach(reading -> shown.add(heard(reading)));
            } else if (!last.isEmpty()) {
                lookout.device(entity.id())
                        .ifPresent(device -> shown.addAll(readings(device, last, now, shown.size() < MOST)));
            }
        }
        shown.addAll(mirror.faults("", now.minus(Threshold.LONGEST), end(now), MOST_OF_AN_ATTRIBUTE * 10)
                .reversed());
        shown.forEach(event -> lookout.see(event, now));
        return shown;
    }

    /** Removes the value, as for journal listeners, because erasure cannot reach the detector's memory. */
    private static Reading heard(Reading it) {
        return new Reading(it.device(), it.attribute(), it.at(), "", it.sequence(), Quality.SEALED);
    }

    private List<Reading> readings(Device device, Collection<Reading> last, Instant now, boolean room) {
        boolean ordering = device.rows().stream().anyMatch(row -> row.rule().service() != Service.IOT);
        Duration reach = device.rows().stream()
                .map(row -> row.threshold().reach())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        boolean whole = ordering || room && looksUnwell(device, last);
        List<Reading> readings = new ArrayList<>();
        for (Reading newest : last) {
            List<Reading> past = whole
                    ? mirror.readings(
                            newest.device(), newest.attribute(), now.minus(reach), end(now), MOST_OF_AN_ATTRIBUTE)
                    : List.of();
            past.stream().filter(one -> one.quality().isTimely()).forEach(readings::add);
            if (!past.contains(newest)) {
                readings.add(newest);
            }
        }
        readings.sort(IN_ORDER);
        return readings;
    }

    /** Checks the latest readings on a copy, so that the device itself receives each reading only once. */
    private static boolean looksUnwell(Device device, Collection<Reading> last) {
        if (device.tracks().stream().anyMatch(Track::isTroubled)
                || last.stream().anyMatch(reading -> reading.quality() != Quality.TRUSTED)) {
            return true;
        }
        Device probe = device.afresh();
        List<Track> counted = new ArrayList<>();
        last.stream().sorted(IN_ORDER).forEach(reading -> probe.see(reading, reading.at(), counted::add));
        Instant then = probe.heard();
        counted.forEach(track -> track.judge(then, then));
        return counted.stream().anyMatch(Track::isTroubled);
    }

    /** Returns the end of the query range, allowing for device clocks that are ahead. */
    private static Instant end(Instant now) {
        return now.plus(Duration.ofHours(1));
    }
}
