package org.chancery.features.city.engine.alert;

import java.sql.Connection;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.features.city.engine.alert.AlertHistory.Entry;

/** Writes an actor's step to the alert tables and to the current transaction's ledger record. */
record AlertEventRecorder(Connection connection, Actor actor, String alert, Instant now) {

    AlertRepository repository() {
        return new AlertRepository(connection);
    }

    void write(AlertEventType kind, String reason) {
        write(kind, reason, "", UnaryOperator.identity());
    }

    /** @param customizer adds further fields to the public transition */
    void write(AlertEventType kind, String reason, String detail, UnaryOperator<BusinessTransition> customizer) {
        repository().insertStep(alert, new Entry(kind, now, actor.personId(), reason, detail));
        BusinessTransition transition = new BusinessTransition(kind.transitionType(), now)
                .with("alert", alert)
                .with("ground", reason.isEmpty() ? null : reason);
        CaseEventRecorder.annotate(connection, customizer.apply(transition));
    }
}
