package org.chancery.engine.alert;

import java.sql.Connection;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor;
import org.chancery.engine.alert.Course.Entry;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.Transition;

/** Writes an actor's step to the alert tables and to the current transaction's ledger record. */
record Pen(Connection connection, Actor actor, String alert, Instant now) {

    AlertTable table() {
        return new AlertTable(connection);
    }

    void write(Kind kind, String reason) {
        write(kind, reason, "", UnaryOperator.identity());
    }

    /** @param telling adds further fields to the public transition */
    void write(Kind kind, String reason, String detail, UnaryOperator<Transition> telling) {
        table().step(alert, new Entry(kind, now, actor.personId(), reason, detail));
        Transition told =
                new Transition(kind.type(), now).with("alert", alert).with("ground", reason.isEmpty() ? null : reason);
        CaseTransitions.annotate(connection, telling.apply(told));
    }
}
