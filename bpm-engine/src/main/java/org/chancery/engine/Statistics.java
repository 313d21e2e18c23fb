package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports step counts and durations against their targets, and how many cases meet their time limits. Analysts, process
 * operators and auditors see all statistics. A supervisor sees those for their departments' tasks, and for cases in
 * their jurisdictions that have or had such a task. Others get {@link EngineException.NotPermitted}. No statistic is
 * about an individual.
 *
 * <p>Read-only and thread-safe. The database does the aggregation, and its cost grows with the period.
 */
public interface Statistics {

    /**
     * Returns statistics for the tasks, subprocesses and events of a process version, in file order.
     *
     * @param process the process key
     * @param sha256 hash of its BPMN file, as in {@link Models.Version}; version numbers differ between shards
     * @param ended only activity instances that ended in this period count
     * @return empty if there is no such version
     */
    List<Step> steps(Actor actor, String process, String sha256, Period ended);

    /** Counts open cases by service and status against the promised limit. Omits services without any. */
    List<Open> open(Actor actor);

    /** Counts the cases closed in a period, by service. Omits services without any. */
    List<Closed> closed(Actor actor, Period period);

    /** A time interval that includes its start and excludes its end. */
    record Period(Instant from, Instant until) {}

    /** Rates a step's durations against its own target, never against other steps. */
    enum Standing {
        /** The step has no target or was not completed in the period. */
        UNJUDGED,
        /** At least 90 per cent of instances met the target. */
        WITHIN,
        /** The median meets the target, but the 90th percentile does not. */
        SOMETIMES_OVER,
        /** The median exceeds the target. */
        OVER;

        /** Derives the status from counts, so it is exact. */
        static Standing of(Durations completed, long overTarget) {
            if (completed.count() == 0) {
                return UNJUDGED;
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
     * @param work true for a task or subprocess, false for an event
     * @param target the model's {@code targetDuration}: elapsed time, including nights and holidays
     * @param completed durations of the instances completed in the period
     * @param overTarget how many of them exceeded the target
     * @param interrupted instances interrupted in the period; excluded from the durations
     * @param now the current load, independent of the period
     */
    record Step(
            String element,
            String name,
            boolean work,
            Optional<Duration> target,
            Durations completed,
            long overTarget,
            long interrupted,
            Present now) {

        public Standing standing() {
            return target.isEmpty() ? Standing.UNJUDGED : Standing.of(completed, overTarget);
        }

        /** Returns the sum of these and other statistics for the same step. */
        public Step plus(Step more) {
            return new Step(
                    element,
                    name,
                    work,
                    target,
                    completed.plus(more.completed),
                    overTarget + more.overTarget,
                    interrupted + more.interrupted,
                    now.plus(more.now));
        }
    }

    /** @param overTarget open instances that are older than the target */
    record Present(long tokens, long overTarget, long incidents) {

        public Present plus(Present more) {
            return new Present(tokens + more.tokens, overTarget + more.overTarget, incidents + more.incidents);
        }
    }

    /**
     * Counts of open cases; each case is in exactly one.
     *
     * @param withoutLimit cases whose clock has not started
     */
    record Open(String service, long onTime, long atRisk, long late, long paused, long withoutLimit) {

        public long all() {
            return onTime + atRisk + late + paused + withoutLimit;
        }

        public Open plus(Open more) {
            return new Open(
                    service,
                    onTime + more.onTime,
                    atRisk + more.atRisk,
                    late + more.late,
                    paused + more.paused,
                    withoutLimit + more.withoutLimit);
        }
    }

    /**
     * Counts of closed cases; each case is in exactly one.
     *
     * @param durations from submission to end, including pauses
     */
    record Closed(String service, long inTime, long late, long withoutLimit, Durations durations) {

        public Closed plus(Closed more) {
            return new Closed(
                    service,
                    inTime + more.inTime,
                    late + more.late,
                    withoutLimit + more.withoutLimit,
                    durations.plus(more.durations));
        }
    }
}
