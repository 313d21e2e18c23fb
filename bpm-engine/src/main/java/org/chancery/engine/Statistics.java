package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How often and how long steps take, against their targets, and how many cases keep their limits. Analysts, process
 * operators and auditors get the figures of all; a supervisor those of the tasks offered to their departments, and of
 * the cases that have or had such a task, in their jurisdictions. Anybody else gets
 * {@link EngineException.NotPermitted}. No figure is about a person.
 *
 * <p>All of it only reads, on any thread. The database does the counting, in a time that grows with the period.
 */
public interface Statistics {

    /**
     * The tasks, subprocesses and events of one version of a process, in the order of its file.
     *
     * @param process the process's key
     * @param sha256 of its BPMN file, as {@link Models.Version} has it: shards number versions each for itself
     * @param ended which runs of a step count
     * @return empty if there is no such version
     */
    List<Step> steps(Actor actor, String process, String sha256, Period ended);

    /** How the cases that are open now stand to their promised limit, by service; services without any are left out. */
    List<Open> open(Actor actor);

    /** The cases that were closed in a period, by service; services without any are left out. */
    List<Closed> closed(Actor actor, Period period);

    /** From an instant up to, and without, another. */
    record Period(Instant from, Instant until) {}

    /** How a step's durations stand to its own target; never to other steps. */
    enum Standing {
        /** It has no target, or was not completed in the period. */
        UNJUDGED,
        /** Nine in ten runs kept it, or more. */
        WITHIN,
        /** The median keeps it, the 90th percentile does not. */
        SOMETIMES_OVER,
        /** The median is above it. */
        OVER;

        /** Exact, since it is told from counts. */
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
     * @param name as the diagram has it; may be empty
     * @param work whether it is a task or a subprocess, and no event
     * @param target the model's {@code targetDuration}: elapsed time, nights and holidays included
     * @param completed the runs that came to their end in the period
     * @param overTarget how many of those took longer than the target
     * @param interrupted runs that were cut short in the period; they are in no duration
     * @param now what stands there at present, whatever the period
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

        /** With other runs of the same step. */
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

    /** @param overTarget runs that are still open and older than the target */
    record Present(long tokens, long overTarget, long incidents) {

        public Present plus(Present more) {
            return new Present(tokens + more.tokens, overTarget + more.overTarget, incidents + more.incidents);
        }
    }

    /**
     * Each case is in one of the counts.
     *
     * @param withoutLimit those whose clock has not begun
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
     * Each case is in one of the counts.
     *
     * @param durations from filing to the end, pauses included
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
