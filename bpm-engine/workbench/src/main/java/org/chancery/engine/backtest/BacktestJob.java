package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Result;
import org.chancery.engine.api.workbench.BacktestService.Run;
import org.chancery.engine.api.workbench.BacktestService.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A backtest run. It loads one case at a time and retains only the differences. Any thread may read its state. */
final class BacktestJob {

    private static final Logger LOG = LoggerFactory.getLogger(BacktestJob.class);

    final String id = UUID.randomUUID().toString();
    final String startedBy;
    /** Hash of the files under test. */
    final String filesHash;

    final ModelRevisionRef.DeployedVersion baseline;

    private final Instant started;
    private final int total;
    private final BacktestAggregator aggregator = new BacktestAggregator();
    private int halves;
    private volatile int done;
    // A flag is used because an interrupt would close file channels shared with other readers.
    private volatile boolean cancelled;
    private volatile Optional<Result> result = Optional.empty();
    private volatile State state = State.RUNNING;

    BacktestJob(
            String startedBy, String filesHash, ModelRevisionRef.DeployedVersion baseline, Instant started, int total) {
        this.startedBy = startedBy;
        this.filesHash = filesHash;
        this.baseline = baseline;
        this.started = started;
        this.total = total;
    }

    void run(BacktestEvaluator evaluator, List<BacktestCandidate> cases, List<String> skippedShards) {
        State end = State.FAILED;
        try {
            // Two passes, so that assumptions about a step do not depend on the order of cases.
            evaluateAll(evaluator, evaluateAll(evaluator, cases, true), false);
            result = cancelled ? Optional.empty() : Optional.of(aggregator.result(skippedShards));
            end = result.isPresent() ? State.FINISHED : State.CANCELLED;
        } catch (RuntimeException e) {
            LOG.warn("A backtest of {} failed after {} of {} cases", baseline.service(), done, total, e);
        } finally {
            state = end;
        }
    }

    /** @return the cases deferred until all others have been observed */
    private List<BacktestCandidate> evaluateAll(
            BacktestEvaluator evaluator, List<BacktestCandidate> cases, boolean firstPass) {
        List<BacktestCandidate> postponed = new ArrayList<>();
        for (int i = 0; i < cases.size() && !cancelled; i++) {
            BacktestAggregator.Evaluation evaluation = evaluator.evaluate(cases.get(i), firstPass);
            if (firstPass && evaluation.usedStatistics()) {
                postponed.add(cases.get(i));
            } else {
                aggregator.add(evaluation);
            }
            // a case evaluated twice counts half in each pass
            halves += !firstPass || evaluation.usedStatistics() ? 1 : 2;
            done = halves / 2;
        }
        return postponed;
    }

    void cancel() {
        cancelled = true;
    }

    Run snapshot() {
        State current = state;
        return new Run(
                id,
                startedBy,
                started,
                baseline,
                current,
                done,
                total,
                current == State.FINISHED ? result : Optional.empty());
    }

    /** Returns the case results; empty until the run has finished. */
    List<CaseResult> cases(boolean includeHidden) {
        return state == State.FINISHED ? aggregator.cases(includeHidden) : List.of();
    }
}
