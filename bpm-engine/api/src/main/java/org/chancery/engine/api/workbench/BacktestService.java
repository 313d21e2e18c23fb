package org.chancery.engine.api.workbench;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;

/**
 * Tests changed model files against past cases. Each case is simulated from its records twice: under the active version
 * and under the changed files. Results and durations of user tasks, external workers and service task handlers come
 * from the records; gateways, decisions, mappings, timers and the legal clock are re-evaluated. A case counts only if
 * simulating it under its own version reproduces its records (ADR 0045).
 *
 * <p>Nothing is persisted. A run is held in memory on the node that received the request and reads all shards running
 * there. Restricted to analysts, administrators and auditors; others get {@link EngineException.NotPermitted}.
 * Thread-safe.
 */
public interface BacktestService {

    int MAX_CASES = 10_000;

    /**
     * Starts a run and returns immediately.
     *
     * @return the run id
     * @throws EngineException.NotPermitted if the service has no active version, the files are unreadable, or two runs
     *     are already in progress on this node
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    String start(Actor actor, Request request);

    /** Cancels a run after the current case. Restricted to the user who started it and administrators. */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    void cancel(Actor actor, String run);

    /** @throws EngineException.NotFound if the run is not among this node's last eight */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Run get(Actor actor, String run);

    /** Returns the latest run of exactly these files against the active version, in any state. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Optional<Run> findLatest(Actor actor, ModelFiles files);

    /** Returns the summary of this node's last finished run of exactly these files against the active version. */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    Optional<Summary> findLatestSummary(Actor actor, ModelFiles files);

    /**
     * Returns the changed and undecided cases of a finished run, newest first. Cases in which the files read a withheld
     * fact are listed only for users who may see every case, because an analyst could craft a condition that leaks the
     * fact.
     */
    @Permission(
            value = OBJECT,
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<CaseResult> cases(Actor actor, String run);

    /**
     * @param service the process key
     * @param since cases submitted earlier are excluded
     * @param maxCases the number of most recent cases to simulate, 1 to {@link #MAX_CASES}
     * @param includeOpen whether to include open cases, up to their current state
     */
    record Request(String service, ModelFiles files, Instant since, int maxCases, boolean includeOpen) {

        public Request {
            if (maxCases < 1 || maxCases > MAX_CASES) {
                throw new IllegalArgumentException("invalid backtest size: " + maxCases + " cases");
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
     * @param baseline the version that the files are compared with
     * @param done cases simulated so far, out of {@code total}
     * @param result present once the run has finished
     */
    record Run(
            String id,
            String by,
            Instant started,
            ModelRevisionRef.DeployedVersion baseline,
            State state,
            int done,
            int total,
            Optional<Result> result) {}

    /**
     * @param outcomes the number of changed, ended cases with a different status, end event or decision output
     * @param median the median change in total duration, among cases whose duration changes
     * @param kinds most frequent first, like the other counts
     * @param hidden the number of cases listed only for users who may see every case
     * @param skippedShards names of the shards that were not running on this node
     */
    record Result(
            Summary summary,
            int outcomes,
            Optional<Duration> median,
            List<Count<Change>> kinds,
            List<Count<Uncertainty>> uncertainties,
            List<Count<Assumption>> assumptions,
            int hidden,
            List<String> skippedShards) {}

    /**
     * @param cases the number of cases simulated
     * @param changed cases with any difference, including better and worse ones
     * @param better cases with a better outcome for the applicant; likewise {@code worse}
     * @param undecided cases whose outcome cannot be determined; not counted as changed
     */
    record Summary(int cases, int changed, int better, int worse, int undecided) {}

    record Count<T>(T item, int cases) {}

    /**
     * The effect on the applicant. An outcome is better if more of the application is granted (all rather than part,
     * part rather than nothing), or if the same status and final decision outputs are reached sooner. Worse is the
     * reverse.
     */
    enum Verdict {
        SAME,
        BETTER,
        WORSE,
        /** The case differs, but is neither better nor worse or is still open. */
        CHANGED,
        UNDECIDED
    }

    /**
     * @param open whether the case is still open and is compared as of now
     * @param differences at most twenty; for an undecided case, those established before the uncertainty arose
     */
    record CaseResult(
            String number,
            Instant submitted,
            boolean open,
            Verdict verdict,
            List<Difference> differences,
            Optional<Uncertainty> uncertainty) {}

    /** A change with its old and new values. Their meaning depends on the kind; a missing value is empty. */
    record Difference(Change change, String before, String after) {}

    /** @param subject meaning depends on the kind */
    record Change(Kind kind, String subject) {}

    enum Kind {
        /** No subject. Values: {@link CaseService.Status} names. */
        STATUS,
        /** Subject: an end event id. Values: times reached. */
        END,
        /** Subject: {@code DECISION/OUTPUT}. Values: its results, in order. */
        DECISION,
        /** Like {@link #DECISION}, for an output that is not public. No values. */
        WITHHELD_DECISION,
        /** Subject: the id of a flow from a branching gateway. Values: times taken. */
        BRANCH,
        /** Subject: an activity or event id. Values: times completed. */
        STEP,
        /** Subject: a timer id. Values: times fired. */
        TIMER,
        /** Subject: {@code promised} or {@code statutory}. Values: one ISO 8601 date per clock start. */
        DEADLINE,
        /** Subject: {@code promised} or {@code statutory}. Values: {@code kept} or {@code missed}. */
        LATE,
        /** No subject. Values: the ISO 8601 duration from submission to end. */
        DURATION
    }

    /**
     * The reason a case is undecided.
     *
     * @param element the affected element; empty for the whole case
     * @param fact the name of the unknown value; empty if not applicable
     */
    record Uncertainty(Reason reason, String element, String fact) {}

    enum Reason {
        /** The path depends on a value that was never supplied. */
        UNKNOWN_FACT,
        /** A handler would run that never ran in this case, or ran in another context, so its result is unknown. */
        UNKNOWN_HANDLER,
        /** The case would wait longer than it did for a response or message that had not arrived. */
        NOT_ANSWERED,
        /** A step has no target duration and occurs in no past case. */
        NO_DURATION,
        /** An element or expression is not supported by backtests. */
        NOT_INTERPRETED,
        /** Execution would be stuck: no matching gateway flow, two hits in a unique table, or an infinite loop. */
        STUCK,
        /** The clock was paused or extended when it would not be running, or its days cannot be counted. */
        CLOCK,
        /** The case's execution state or variables were modified manually. */
        MANUALLY_MODIFIED,
        /** The case was migrated, and neither version alone reproduces its path. */
        MIGRATED,
        /** Simulating the case under its own version does not reproduce its records. */
        NOT_REPRODUCED,
        /** The draft changes or removes a module's declaration, whose file name is given as the fact. */
        DECLARATION_CHANGED,
        /** The case is still open and has no differences so far. */
        OPEN
    }

    /**
     * The assumed duration of a step in cases that never executed it. The step's outputs are unknown.
     *
     * @param typical true for the median of the simulated cases that executed it, false for its target duration
     */
    record Assumption(String element, Duration duration, boolean typical) {}
}
