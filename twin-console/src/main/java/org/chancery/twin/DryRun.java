package org.chancery.twin;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.chancery.engine.Dispatch;
import org.chancery.twin.quality.Assessor;
import org.chancery.twin.rules.DryWatch;

/**
 * Runs readings through the twin's quality checks and alert rules at full speed, without sending, storing or raising
 * anything. Not thread-safe.
 */
public final class DryRun {

    private final Assessor assessor;
    private final DryWatch watch;

    /** @param opensCase whether the alert opens a case automatically */
    public record Alert(String rule, String subject, List<String> members, boolean opensCase) {}

    /**
     * @param decide see {@link Dispatch#decide}
     * @param zone the time zone of the hours in the rule tables
     * @throws IllegalArgumentException if a rule table is invalid
     */
    public DryRun(
            Collection<Entity> city,
            BiFunction<String, Map<String, Object>, Dispatch.Answer> decide,
            ZoneId zone,
            Instant start) {
        assessor = new Assessor(city);
        watch = new DryWatch(city, decide, zone, start);
    }

    /**
     * @param readings the readings received since the last step, before quality assessment
     * @param faults the message faults since the last step
     * @return the alerts that would be active now
     */
    public List<Alert> step(Instant now, List<Reading> readings, List<Fault> faults) {
        List<Event> events = new ArrayList<>(assessor.assess(readings));
        events.addAll(faults);
        return watch.step(now, events);
    }
}
