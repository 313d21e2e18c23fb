package org.chancery.engine.api.transparency;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.sla.SlaPolicy;

/** Provides what people without an account may learn about services and cases. Thread-safe. */
public interface PublicCaseService {

    /** The period that {@link #performance} covers. */
    Duration PERFORMANCE_PERIOD = Duration.ofDays(90);

    /** Returns what a service's models say about applying for it. */
    @Permission(PUBLIC)
    Guide guide(@RouteById String definitionId);

    /** Returns the code with which anyone can {@link #track} a case. Empty unless the user is its applicant or applied for them. */
    @Permission(OBJECT)
    Optional<String> findTrackingCode(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns a case's status and dates. Its title is left empty.
     *
     * @param code case, spaces and hyphens are ignored
     * @throws EngineException.NotFound if there is no such case or the code is wrong, without saying which
     */
    @Permission(PUBLIC)
    CaseService.Summary track(@RouteByCase String caseNumber, String code);

    /**
     * Returns, by service, the cases that ended recently and were neither withdrawn nor terminated. Each shard
     * contributes at most its newest 50,000, so callers should cache the result.
     *
     * @throws EngineException.NotCurrent if a shard is unavailable
     */
    @Permission(PUBLIC)
    Map<String, Performance> performance();

    /**
     * @param fields the required fields of the application form
     * @param departments the groups that have a task, in the model's order
     * @param limits those of the first step that starts a legal clock
     * @param legalBasis the provisions that the process names
     */
    record Guide(List<Field> fields, List<String> departments, Optional<SlaPolicy> limits, List<String> legalBasis) {}

    /** @param label the untranslated label */
    record Field(String key, String label) {}

    /**
     * @param durations the time from application to end of each case
     * @param withDeadline how many of them had a deadline
     * @param late how many of those missed it
     */
    record Performance(List<Duration> durations, long withDeadline, long late) {

        public Performance {
            durations = durations.stream().sorted().toList();
        }

        /** Returns the median; for an even count, the longer of the two in the middle. */
        public Duration median() {
            return durations.get(durations.size() / 2);
        }

        public Performance plus(Performance other) {
            return new Performance(
                    Stream.concat(durations.stream(), other.durations.stream()).toList(),
                    withDeadline + other.withDeadline,
                    late + other.late);
        }
    }
}
