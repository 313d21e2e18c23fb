package org.chancery.engine.sla;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.Days;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.Pause;

/**
 * The events of a clock since it started. Together with the calendar, they determine its deadlines.
 *
 * @param pauseOpen whether the end of its last pause has yet to be recorded
 */
record SlaClockHistory(
        SlaPolicy policy,
        Instant from,
        List<Pause> pauses,
        boolean pauseOpen,
        boolean extended,
        Map<Limit, Instant> escalated) {

    static SlaClockHistory start(SlaPolicy policy, Instant from) {
        return new SlaClockHistory(policy, from, List.of(), false, false, Map.of());
    }

    Days statutory() {
        Days base = policy.statutory();
        return extended ? new Days(base.count() + policy.extension(), base.kind()) : base;
    }

    /** A pause expires on time even if no leader was available to record it. */
    boolean isPaused(Instant now) {
        return pauseOpen && !now.isAfter(pauses.getLast().until());
    }

    List<SlaPolicy.PauseReason> unusedPauseReasons() {
        return policy.grounds().keySet().stream()
                .filter(reason -> pauses.stream().noneMatch(pause -> pause.reason() == reason))
                .toList();
    }

    SlaClockHistory withPause(Pause pause) {
        List<Pause> all = new ArrayList<>(pauses);
        all.add(pause);
        return new SlaClockHistory(policy, from, List.copyOf(all), true, extended, escalated);
    }

    SlaClockHistory withResume(Instant at) {
        List<Pause> all = new ArrayList<>(pauses);
        Pause last = all.removeLast();
        // A new leader's clock may be slightly behind the previous leader's.
        all.add(new Pause(last.reason(), last.from(), at.isBefore(last.from()) ? last.from() : at));
        return new SlaClockHistory(policy, from, List.copyOf(all), false, extended, escalated);
    }

    SlaClockHistory withExtension() {
        return new SlaClockHistory(policy, from, pauses, pauseOpen, true, escalated);
    }

    SlaClockHistory withEscalation(Limit limit, Instant at) {
        Map<Limit, Instant> all = new EnumMap<>(Limit.class);
        all.putAll(escalated);
        all.put(limit, at);
        return new SlaClockHistory(policy, from, pauses, pauseOpen, extended, Map.copyOf(all));
    }
}
