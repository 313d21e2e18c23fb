package org.chancery.features.city.twin.alerting;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.quality.ReadingQualityAssessor;

/**
 * Runs readings through the twin's quality checks and alert rules at full speed, without sending, storing or raising
 * anything. Not thread-safe.
 */
public final class AlertDryRun {

    private final ReadingQualityAssessor assessor;
    private final DryRunEvaluator evaluator;

    /** @param opensCase whether the alert opens a case automatically */
    public record Alert(String rule, String subject, List<String> members, boolean opensCase) {}

    /**
     * @param decide see {@link CityCaseService#evaluateDecision}
     * @param zone the time zone of the hours in the rule tables
     * @throws IllegalArgumentException if a rule table is invalid
     */
    public AlertDryRun(
            Collection<CityEntity> city,
            BiFunction<String, Map<String, Object>, DecisionResult> decide,
            ZoneId zone,
            Instant start) {
        assessor = new ReadingQualityAssessor(city);
        evaluator = new DryRunEvaluator(city, decide, zone, start);
    }

    /**
     * @param readings the readings received since the last step, before quality assessment
     * @param faults the message faults since the last step
     * @return the alerts that would be active now
     */
    public List<Alert> step(Instant now, List<SensorReading> readings, List<IngestFault> faults) {
        List<TwinEvent> events = new ArrayList<>(assessor.assess(readings));
        events.addAll(faults);
        return evaluator.step(now, events);
    }
}
