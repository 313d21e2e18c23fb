package org.chancery.twin.rules;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.chancery.rules.Window.Standing;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/**
 * Decides, for one per-device rule, which devices get their own alert. When many fail together, the cause is shared, so
 * they are grouped by district. Devices about to breach count too, and grouping persists for a while, so neither the
 * first to fail nor the last to recover opens a case.
 */
final class Crowd {

    /** The placeholder for devices without a district. */
    private static final String NO_DISTRICT = Terms.id(Terms.DISTRICT, "none");

    /** The times until which recent individual alerts count towards the limit. */
    private final Deque<Instant> lately = new ArrayDeque<>();

    private Instant until = Instant.MIN;

    /**
     * Assigns an alert subject to each device in breach.
     *
     * @param troubled must not be empty
     */
    void place(List<Track> troubled, Instant now) {
        lately.removeIf(now::isAfter);
        List<Track> waiting = troubled.stream().filter(track -> !isAlone(track)).toList();
        if (waiting.isEmpty()) {
            return;
        }
        int most =
                waiting.stream().mapToInt(track -> track.row.mostAtOnce()).min().orElseThrow();
        if (waiting.size() + lately.size() > most) {
            hold(waiting.getFirst(), now);
        }
        for (Track track : waiting) {
            if (track.standing() != Standing.BREACHED) {
                continue;
            }
            Entity device = track.device.entity();
            if (now.isAfter(until)) {
                track.subject = device.id();
                lately.add(now.plus(track.threshold.reach()));
            } else {
                track.subject =
                        device.links(Terms.IN_DISTRICT).stream().findFirst().orElse(NO_DISTRICT);
            }
        }
    }

    /** Keeps grouping active for the lookback period of this tracker's window. */
    void hold(Track track, Instant now) {
        until = now.plus(track.threshold.reach());
    }

    static boolean isAlone(Track track) {
        return track.device.entity().id().equals(track.subject);
    }
}
