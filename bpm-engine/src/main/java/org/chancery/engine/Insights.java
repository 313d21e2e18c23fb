package org.chancery.engine;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Standing;

/**
 * What the ledger's records tell of how a service runs (ADR 0047). Admitted is whom {@link Statistics} admits: a
 * supervisor gets the cases that had a task of their departments, in their jurisdictions, and of those cases only these
 * tasks; anybody else gets {@link EngineException.NotPermitted}. Nothing here names a person, not even by a key.
 *
 * <p>All of it only reads, on any thread, in a time that grows with the number of cases and in memory that does not.
 */
public interface Insights {

    long count(Actor actor, Selection selection);

    /**
     * Tells one case after the other: shard by shard, and there in the order of their ends.
     *
     * @param reader is called outside any transaction; answers whether to go on
     */
    void histories(Actor actor, Selection selection, Predicate<CaseHistory> reader);

    /** @param goesOn is told after each case how many are read; if it says no, the answer is of those alone */
    Analysis analyse(Actor actor, Selection selection, LongPredicate goesOn);

    /**
     * The cases that ended in a period. One that was migrated belongs to the version in which it ended.
     *
     * @param sha256 of the BPMN file, as {@link Models.Version} has it
     */
    record Selection(String service, String sha256, Period ended) {}

    /**
     * @param durations of the cases, from filing to the end
     * @param wholeTime their sum
     * @param variants the most frequent first; at most {@link #MOST_VARIANTS}, those that were met first
     * @param bottlenecks the steps that took time, without subprocesses; most time on the critical path first
     */
    record Analysis(Durations durations, Duration wholeTime, List<Variant> variants, List<Bottleneck> bottlenecks) {

        public static final int MOST_VARIANTS = 1000;

        /** How many cases are in none of the variants, since there were too many of those. */
        public long unsorted() {
            return durations.count()
                    - variants.stream().mapToLong(Variant::cases).sum();
        }
    }

    /**
     * Cases that took the same flows, came to each step equally often and had the same outcome. The order is no part of
     * it, so branches that run side by side make one variant however they interleave; nor is it how many instances an
     * activity had.
     *
     * @param steps in the order in which the first such case came to them
     * @param flows ids of sequence flows
     */
    record Variant(List<Passage> steps, Set<String> flows, Cases.Status outcome, Durations durations) {

        public long cases() {
            return durations.count();
        }
    }

    /** @param cutShort whether any of its visits was */
    record Passage(Step step, int times, boolean cutShort) {}

    /**
     * @param completed the durations of the visits that came to their end
     * @param overTarget how many of those took longer than the step's target
     * @param waiting the sum of the time in which those were tasks that nobody held
     * @param working the sum of the rest of their time
     * @param criticalCases in how many cases it lay on the {@linkplain CaseHistory.Visit#critical critical path}
     * @param criticalTime the sum of its time there; a part of {@link Analysis#wholeTime} that no other step has
     * @param repeats visits that were not a case's first to this step
     * @param repeatTime the sum of their durations
     */
    record Bottleneck(
            Step step,
            Durations completed,
            long overTarget,
            Duration waiting,
            Duration working,
            long criticalCases,
            Duration criticalTime,
            long repeats,
            Duration repeatTime) {

        public Standing standing() {
            return step.target().isEmpty() ? Standing.UNJUDGED : Standing.of(completed, overTarget);
        }
    }
}
