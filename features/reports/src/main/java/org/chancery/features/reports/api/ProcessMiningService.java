package org.chancery.features.reports.api;

import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.TargetStatus;

/**
 * Analyses how a service runs, based on ledger records (ADR 0047). Access rules match {@link StatisticsService}: a
 * supervisor sees only their departments' tasks, in cases of their jurisdictions that had such a task. Users without
 * access get {@link EngineException.NotPermitted}. Results never identify a person, even by key.
 *
 * <p>Read-only and thread-safe. Running time grows with the number of cases; memory use does not.
 */
public interface ProcessMiningService {

    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    long count(Actor actor, Selection selection);

    /**
     * Streams case histories shard by shard, in order of end time within each shard.
     *
     * @param reader called outside any transaction; returns whether to continue
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    void forEachHistory(Actor actor, Selection selection, Predicate<CaseHistory> reader);

    /**
     * @param shouldContinue called after each case with the number read so far; if it returns false, the result covers
     *     only those
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, PROCESS_OPERATOR, AUDITOR, SUPERVISOR},
            denial = "statistics.roles")
    Analysis analyse(Actor actor, Selection selection, LongPredicate shouldContinue);

    /**
     * Selects the cases that ended in a period. A migrated case belongs to the version in which it ended.
     *
     * @param sha256 hash of the BPMN file, as in {@link ModelService.Version}
     */
    record Selection(String service, String sha256, Period ended) {}

    /**
     * @param durations case durations from submission to end
     * @param totalTime their sum
     * @param variants most frequent first; limited to the first {@link #MAX_VARIANTS} encountered
     * @param bottlenecks the steps that took time, excluding subprocesses; most time on the critical path first
     */
    record Analysis(
            DurationHistogram durations, Duration totalTime, List<Variant> variants, List<Bottleneck> bottlenecks) {

        public static final int MAX_VARIANTS = 1000;

        /** Returns the number of cases that belong to no variant because the variant limit was reached. */
        public long unclassified() {
            return durations.count()
                    - variants.stream().mapToLong(Variant::cases).sum();
        }
    }

    /**
     * Cases that took the same flows, reached each step equally often and had the same outcome. Order is ignored, so
     * parallel branches form one variant however they interleave. The instance count of a multi-instance activity is
     * also ignored.
     *
     * @param steps in the order in which the first such case reached them
     * @param flows sequence flow ids
     */
    record Variant(
            List<VariantStep> steps, Set<String> flows, CaseService.Status outcome, DurationHistogram durations) {

        public long cases() {
            return durations.count();
        }
    }

    /** @param interrupted whether any of the step's activity instances was interrupted */
    record VariantStep(Step step, int times, boolean interrupted) {}

    /**
     * @param completed the durations of completed activity instances
     * @param overTarget how many of them exceeded the step's target
     * @param waiting their total time as unassigned tasks
     * @param working the rest of their total time
     * @param criticalCases the number of cases with the step on the
     *     {@linkplain CaseHistory.ActivityRun#critical critical path}
     * @param criticalTime its total time on that path; a share of {@link Analysis#totalTime} that overlaps with no
     *     other step
     * @param repeats activity instances after a case's first at this step
     * @param repeatTime their total duration
     */
    record Bottleneck(
            Step step,
            DurationHistogram completed,
            long overTarget,
            Duration waiting,
            Duration working,
            long criticalCases,
            Duration criticalTime,
            long repeats,
            Duration repeatTime) {

        public TargetStatus status() {
            return step.target().isEmpty() ? TargetStatus.NOT_ASSESSED : TargetStatus.of(completed, overTarget);
        }
    }
}
