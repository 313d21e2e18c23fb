package org.chancery.engine.deadline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.Limits;
import org.chancery.engine.Limits.Days;

/**
 * The events of a clock since it started. Together with the calendar, they determine its deadlines.
 *
 * @param open whether the end of its last pause has yet to be recorded
 */
record Course(
        Limits limits,
        Instant from,
        List<Pause> pauses,
        boolean open,
        boolean extended,
        Map<Limit, Instant> escalated) {

    static Course started(Limits limits, Instant from) {
        return new Course(limits, from, List.of(), false, false, Map.of());
    }

    Days statutory() {
        Days law = limits.statutory();
        return extended ? new Days(law.count() + limits.extension(), law.kind()) : law;
    }

    /** A pause expires on time even if no leader was available to record it. */
    boolean isPaused(Instant now) {
        return open && !now.isAfter(pauses.getLast().until());
    }

    List<Limits.Ground> unusedGrounds() {
        return limits.grounds().keySet().stream()
                .filter(ground -> pauses.stream().noneMatch(pause -> pause.ground() == ground))
                .toList();
    }

    Course paused(Pause pause) {
        List<Pause> all = new ArrayList<>(pauses);
        all.add(pause);
        return new Course(limits, from, List.copyOf(all), true, extended, escalated);
    }

    Course resumed(Instant at) {
        List<Pause> all = new ArrayList<>(pauses);
        Pause last = all.removeLast();
        // A new leader's clock may be slightly behind the previous leader's.
        all.add(new Pause(last.ground(), last.from(), at.isBefore(last.from()) ? last.from() : at));
        return new Course(limits, from, List.copyOf(all), false, extended, escalated);
    }

    Course lengthened() {
        return new Course(limits, from, pauses, open, true, escalated);
    }

    Course escalated(Limit limit, Instant at) {
        Map<Limit, Instant> all = new EnumMap<>(Limit.class);
        all.putAll(escalated);
        all.put(limit, at);
        return new Course(limits, from, pauses, open, extended, Map.copyOf(all));
    }
}
