package org.chancery.features.reports.engine.processmining;

import java.time.Duration;
import java.util.List;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.ProcessMiningService.Bottleneck;

/** Accumulates the waiting, working, critical-path and rework time of one step. */
final class StepTimeAccumulator {

    private final Step step;
    private final DurationAccumulator completed = new DurationAccumulator();
    private long overTarget;
    private long criticalCases;
    private long repeats;
    private Duration waiting = Duration.ZERO;
    private Duration critical = Duration.ZERO;
    private Duration repeated = Duration.ZERO;

    StepTimeAccumulator(Step step) {
        this.step = step;
    }

    /** @param activities all instances of the step in one case */
    void add(List<ActivityRun> activities) {
        criticalCases += activities.stream().anyMatch(ActivityRun::critical) ? 1 : 0;
        activities.forEach(this::add);
    }

    private void add(ActivityRun activity) {
        if (activity.completed()) {
            boolean over = step.target()
                    .filter(target -> activity.duration().compareTo(target) > 0)
                    .isPresent();
            completed.add(activity.duration(), over);
            overTarget += over ? 1 : 0;
            waiting = waiting.plus(activity.waiting());
        }
        if (activity.critical()) {
            critical = critical.plus(activity.duration());
        }
        if (activity.iteration() > 1) {
            repeats++;
            repeated = repeated.plus(activity.duration());
        }
    }

    boolean hasDuration() {
        return completed.sum().isPositive() || critical.isPositive();
    }

    Bottleneck toBottleneck() {
        return new Bottleneck(
                step,
                completed.durations(),
                overTarget,
                waiting,
                completed.sum().minus(waiting),
                criticalCases,
                critical,
                repeats,
                repeated);
    }
}
