package org.chancery.features.reports.api;

import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;

/**
 * Reports step counts and durations against their targets, and how many cases meet their time limits. Analysts, process
 * operators and auditors see all statistics. A supervisor sees those for their departments' tasks, and for cases in
 * their jurisdictions that have or had such a task. Others get {@link EngineException.NotPermitted}. No statistic is
 * about an individual.
 *
 * <p>Read-only and thread-safe. The database does the aggregation, and its cost grows with the period.
 */
public interface StatisticsService {

    /**
     * Returns statistics for the tasks, subprocesses and events of a process version, in file order.
     *
     * @param process the process key
     * @param sha256 hash of its BPMN file, as in {@link ModelService.Version}; version numbers differ between shards
     * @param ended only activity instances that ended in this period count
     * @return empty if there is no such version
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    List<Step> steps(Actor actor, String process, String sha256, Period ended);

    /** Counts open cases by service and status against the promised limit. Omits services without any. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    List<OpenCases> openCases(Actor actor);

    /** Counts the cases closed in a period, by service. Omits services without any. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    List<ClosedCases> closedCases(Actor actor, Period period);

    /** A time interval that includes its start and excludes its end. */
    record Period(Instant from, Instant until) {}

    /** Rates a step's durations against its own target, never against other steps. */
    enum TargetStatus {
        /** The step has no target or was not completed in the period. */
        NOT_ASSESSED,
        /** At least 90 per cent of instances met the target. */
        WITHIN,
        /** The median meets the target, but the 90th percentile does not. */
        SOMETIMES_OVER,
        /** The median exceeds the target. */
        OVER;

        /** Derives the status from counts, so it is exact. */
        static TargetStatus of(DurationHistogram completed, long overTarget) {
            if (completed.count() == 0) {
                return NOT_ASSESSED;
            }
            long within = completed.count() - overTarget;
            if (within < completed.rank(50)) {
                return OVER;
            }
            return within < completed.rank(90) ? SOMETIMES_OVER : WITHIN;
        }
    }

    /**
     * @param name the name in the diagram; may be empty
     * @param activity true for a task or subprocess, false for an event
     * @param target the model's {@code targetDuration}: elapsed time, including nights and holidays
     * @param completed durations of the instances completed in the period
     * @param overTarget how many of them exceeded the target
     * @param interrupted instances interrupted in the period; excluded from the durations
     * @param current the current load, independent of the period
     */
    record Step(
            String element,
            String name,
            boolean activity,
            Optional<Duration> target,
            DurationHistogram completed,
            long overTarget,
            long interrupted,
            CurrentLoad current) {

        public TargetStatus status() {
            return target.isEmpty() ? TargetStatus.NOT_ASSESSED : TargetStatus.of(completed, overTarget);
        }

        /** Returns the sum of these and other statistics for the same step. */
        public Step plus(Step other) {
            return new Step(
                    element,
                    name,
                    activity,
                    target,
                    completed.plus(other.completed),
                    overTarget + other.overTarget,
                    interrupted + other.interrupted,
                    current.plus(other.current));
        }
    }

    /** @param overTarget open instances that are older than the target */
    record CurrentLoad(long tokens, long overTarget, long incidents) {

        public CurrentLoad plus(CurrentLoad other) {
            return new CurrentLoad(tokens + other.tokens, overTarget + other.overTarget, incidents + other.incidents);
        }
    }

    /**
     * Counts of open cases; each case is in exactly one.
     *
     * @param withoutLimit cases whose clock has not started
     */
    record OpenCases(String service, long onTime, long atRisk, long late, long paused, long withoutLimit) {

        public long total() {
            return onTime + atRisk + late + paused + withoutLimit;
        }

        public OpenCases plus(OpenCases other) {
            return new OpenCases(
                    service,
                    onTime + other.onTime,
                    atRisk + other.atRisk,
                    late + other.late,
                    paused + other.paused,
                    withoutLimit + other.withoutLimit);
        }
    }

    /**
     * Counts of closed cases; each case is in exactly one.
     *
     * @param durations from submission to end, including pauses
     */
    record ClosedCases(String service, long inTime, long late, long withoutLimit, DurationHistogram durations) {

        public ClosedCases plus(ClosedCases other) {
            return new ClosedCases(
                    service,
                    inTime + other.inTime,
                    late + other.late,
                    withoutLimit + other.withoutLimit,
                    durations.plus(other.durations));
        }
    }
}
