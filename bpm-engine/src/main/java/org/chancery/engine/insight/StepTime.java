package org.chancery.engine.insight;

import java.time.Duration;
import java.util.List;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.CaseHistory.Visit;
import org.chancery.engine.Insights.Bottleneck;

/** Accumulates the waiting, working, critical-path and rework time of one step. */
final class StepTime {

    private final Step step;
    private final Times completed = new Times();
    private long overTarget;
    private long criticalCases;
    private long repeats;
    private Duration waiting = Duration.ZERO;
    private Duration critical = Duration.ZERO;
    private Duration repeated = Duration.ZERO;

    StepTime(Step step) {
        this.step = step;
    }

    /** @param visits all instances of the step in one case */
    void add(List<Visit> visits) {
        criticalCases += visits.stream().anyMatch(Visit::critical) ? 1 : 0;
        visits.forEach(this::add);
    }

    private void add(Visit visit) {
        if (visit.completed()) {
            boolean over = step.target()
                    .filter(target -> visit.duration().compareTo(target) > 0)
                    .isPresent();
            completed.add(visit.duration(), over);
            overTarget += over ? 1 : 0;
            waiting = waiting.plus(visit.waiting());
        }
        if (visit.critical()) {
            critical = critical.plus(visit.duration());
        }
        if (visit.round() > 1) {
            repeats++;
            repeated = repeated.plus(visit.duration());
        }
    }

    boolean tookTime() {
        return completed.sum().isPositive() || critical.isPositive();
    }

    Bottleneck bottleneck() {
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
