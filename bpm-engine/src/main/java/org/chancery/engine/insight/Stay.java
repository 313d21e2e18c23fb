package org.chancery.engine.insight;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Ruling;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.CaseHistory.Visit;

/** The mutable state of an activity instance while its case's records are read. */
final class Stay {

    /** The index of the record that started it. */
    final long entry;

    /** The activity instance whose end triggered it; {@code null} if the submission did. */
    final Stay cause;

    final List<Ruling> rulings = new ArrayList<>();
    Step step;
    boolean critical;

    private final int round;
    private final Instant begun;
    private Instant last;
    private Duration waiting = Duration.ZERO;
    private boolean held;
    private boolean completed;

    Stay(Step step, int round, long entry, Instant begun, Stay cause) {
        this.step = step;
        this.round = round;
        this.entry = entry;
        this.begun = begun;
        this.last = begun;
        this.cause = cause;
    }

    void hold(Instant at, boolean bySomebody) {
        if (!held && step.kind() == Kind.TASK) {
            waiting = waiting.plus(Duration.between(last, at));
        }
        last = at;
        held = bySomebody;
    }

    void end(Instant at, boolean whole) {
        hold(at, false);
        completed = whole;
    }

    Visit visit() {
        return new Visit(
                step, round, begun, Duration.between(begun, last), waiting, completed, critical, List.copyOf(rulings));
    }
}
