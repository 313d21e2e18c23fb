package org.chancery.features.reports.engine.processmining;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.DecisionEvaluation;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;

/** The mutable state of an activity instance while its case's records are read. */
final class ActivityInstanceBuilder {

    /** The index of the record that started it. */
    final long entry;

    /** The activity instance whose end triggered it; {@code null} if the submission did. */
    final ActivityInstanceBuilder cause;

    final List<DecisionEvaluation> decisions = new ArrayList<>();
    Step step;
    boolean critical;

    private final int iteration;
    private final Instant startedAt;
    private Instant lastChange;
    private Duration waiting = Duration.ZERO;
    private boolean assigned;
    private boolean completed;

    ActivityInstanceBuilder(Step step, int iteration, long entry, Instant startedAt, ActivityInstanceBuilder cause) {
        this.step = step;
        this.iteration = iteration;
        this.entry = entry;
        this.startedAt = startedAt;
        this.lastChange = startedAt;
        this.cause = cause;
    }

    void setAssigned(Instant at, boolean nowAssigned) {
        if (!assigned && step.kind() == Kind.TASK) {
            waiting = waiting.plus(Duration.between(lastChange, at));
        }
        lastChange = at;
        assigned = nowAssigned;
    }

    void end(Instant at, boolean completedNormally) {
        setAssigned(at, false);
        completed = completedNormally;
    }

    ActivityRun build() {
        return new ActivityRun(
                step,
                iteration,
                startedAt,
                Duration.between(startedAt, lastChange),
                waiting,
                completed,
                critical,
                List.copyOf(decisions));
    }
}
