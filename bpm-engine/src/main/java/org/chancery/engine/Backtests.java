package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds changed files against cases of the past: each case is played again from its records, once under the version in
 * force and once under the files. What people, workers and works answered is taken from the record, with the time that it
 * took; gateways, decisions, mappings, timers and the legal clock are evaluated anew. A case counts only if playing it
 * under its own version gives what its records tell (ADR 0045).
 *
 * <p>Nothing is written. A run lives in the memory of the node that was asked, and reads all shards that run there. For
 * analysts, administrators and auditors; all others get {@link EngineException.NotPermitted}. For any thread.
 */
public interface Backtests {

    int MOST_CASES = 10_000;

    /**
     * Begins a run, and returns at once.
     *
     * @return its id
     * @throws EngineException.NotPermitted if no version of the service is in force, the files cannot be read, or two
     *     runs are under way at this node
     */
    String start(Actor actor, Order order);

    /** Stops a run after the case in hand. For whoever started it, and administrators. */
    void cancel(Actor actor, String run);

    /** @throws EngineException.NotFound also if it is not among the last eight of this node */
    Run run(Actor actor, String run);

    /** The newest run of just these files against the version that is in force, in whatever state. */
    Optional<Run> last(Actor actor, ModelFiles files);

    /** The last backtest of just these files that ran to its end at this node, against the version that is in force. */
    Optional<Summary> finished(Actor actor, ModelFiles files);

    /**
     * The cases of a finished run that are not the same, the newest first. Those in which the files read a withheld fact
     * are listed only for whoever may see every case: a condition of the analyst's choice would tell that fact.
     */
    List<Case> cases(Actor actor, String run);

    /**
     * @param service key of the process
     * @param since cases that were filed before this are left out
     * @param most how many of the newest are tried, 1 to {@link #MOST_CASES}
     * @param open whether cases that have not ended are tried too, as far as they have come
     */
    record Order(String service, ModelFiles files, Instant since, int most, boolean open) {

        public Order {
            if (most < 1 || most > MOST_CASES) {
                throw new IllegalArgumentException("invalid backtest size: " + most + " cases");
            }
        }
    }

    enum State {
        RUNNING,
        FINISHED,
        CANCELLED,
        /** The ledger or the database could not be read. */
        FAILED
    }

    /**
     * @param by person id
     * @param against the version with which the files are compared
     * @param done how many cases were tried so far, of {@code total}
     * @param result once it is finished
     */
    record Run(
            String id,
            String by,
            Instant started,
            Edition.Deployed against,
            State state,
            int done,
            int total,
            Optional<Result> result) {}

    /**
     * @param outcomes of the changed cases that have ended, those with another status, end event or output of a decision
     * @param median change of the time from filing to end, among the cases in which it changes
     * @param kinds the most frequent first, as are {@code doubts} and {@code assumed}
     * @param concealed how many cases only whoever may see every case finds in the list
     * @param shardsLeftOut names of those that did not run at this node
     */
    record Result(
            Summary summary,
            int outcomes,
            Optional<Duration> median,
            List<Count<Change>> kinds,
            List<Count<Doubt>> doubts,
            List<Count<Assumption>> assumed,
            int concealed,
            List<String> shardsLeftOut) {}

    /**
     * @param cases how many were tried
     * @param changed for how many something differs, the better and the worse among them
     * @param better how many applicants would have fared better, and {@code worse}
     * @param undecided of how many it cannot be told; these are not among the changed
     */
    record Summary(int cases, int changed, int better, int worse, int undecided) {}

    record Count<T>(T of, int cases) {}

    /**
     * An applicant fares better who is granted more of what was applied for (all, rather than a part; a part, rather than
     * nothing), or who gets the same status and the same last outputs of all decisions sooner. Worse is the reverse.
     */
    enum Verdict {
        SAME,
        BETTER,
        WORSE,
        /** Something differs that is neither, or the case is still open. */
        CHANGED,
        UNDECIDED
    }

    /**
     * @param open whether it has not ended, and is compared as it would stand now
     * @param differences twenty at most; of an undecided case, those that were certain before the doubt arose
     */
    record Case(
            String number,
            Instant filed,
            boolean open,
            Verdict verdict,
            List<Difference> differences,
            Optional<Doubt> doubt) {}

    /** Before and after as its kind says; empty if there is no such value. */
    record Difference(Change change, String before, String after) {}

    /** @param subject as its kind says */
    record Change(Kind kind, String subject) {}

    enum Kind {
        /** No subject; names of {@link Cases.Status}. */
        STATUS,
        /** An end event's id; how often it was reached. */
        END,
        /** {@code DECISION/OUTPUT}; its values in turn. */
        DECISION,
        /** As {@link #DECISION}, of an output that is no public fact; no values. */
        WITHHELD_DECISION,
        /** The id of a flow from a gateway that chooses; how often it was taken. */
        BRANCH,
        /** The id of an activity or event; how often it was completed. */
        STEP,
        /** A timer's id; how often it ran out. */
        TIMER,
        /** {@code promised} or {@code statutory}; the dates, ISO 8601, one for each time that the clock was started. */
        DEADLINE,
        /** {@code promised} or {@code statutory}; {@code kept} or {@code missed}. */
        LATE,
        /** No subject; from filing to end, ISO 8601. */
        DURATION
    }

    /**
     * Why a case is undecided.
     *
     * @param element where; empty if it concerns the whole case
     * @param fact name of the value that is not known; empty if it is about none
     */
    record Doubt(Reason reason, String element, String fact) {}

    enum Reason {
        /** Its way depends on a value that nobody gave. */
        UNKNOWN_FACT,
        /** A work would run that it never had, or under other circumstances, and may decide anything. */
        UNKNOWN_WORK,
        /** It would wait for an answer or a message longer than it did, when none had come. */
        NOT_ANSWERED,
        /** A step that no case had, and that has no target. */
        NO_DURATION,
        /** An element, or an expression, that backtests do not interpret. */
        NOT_INTERPRETED,
        /** The engine would get stuck: no way out of a gateway, two rows of a unique table, a loop without end. */
        STUCK,
        /** Its clock was paused or extended when none would have run, or its days cannot be counted. */
        CLOCK,
        /** Somebody changed its course or its values by hand. */
        BY_HAND,
        /** It was migrated, and neither version alone gives its way. */
        MIGRATED,
        /** Under its own version it does not come out as its records tell. */
        NOT_REPRODUCED,
        /** It has not ended, and so far nothing differs. */
        OPEN
    }

    /**
     * How long a step is taken to last in cases that never had it. What would have been answered there is unknown.
     *
     * @param typical whether it is the median of the tried cases that had it; otherwise its target
     */
    record Assumption(String element, Duration takes, boolean typical) {}
}
