package org.chancery.features.alerts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertSource;
import org.chancery.features.alerts.Audience;
import org.chancery.features.alerts.engine.AlertHistory.Entry;

/**
 * Writes an alert's steps to its tables and to the current transaction's ledger record.
 *
 * @param actor empty for the node itself
 */
record AlertEventRecorder(Connection connection, Optional<Actor> actor, String alert, Instant now) {

    AlertRepository repository() {
        return new AlertRepository(connection);
    }

    void raise(Audience audience, Breach breach, List<String> members) {
        repository().insert(alert, audience, breach, now);
        repository().insertMembers(alert, 0, members, now);
        write(
                AlertEventType.RAISED,
                "",
                "",
                transition -> transition
                        .with("rule", breach.rule())
                        .with("priority", breach.priority())
                        .with("evidence", breach.evidence())
                        .withCommitment("subject", breach.subject()));
    }

    /** @param evidence the hash of further evidence, if there is any */
    void addMembers(AlertHistory history, List<String> added, Optional<String> evidence) {
        repository().insertMembers(alert, history.breach().members().size(), added, now);
        write(
                AlertEventType.JOINED,
                "",
                "",
                transition -> transition.with("count", added.size()).with("evidence", evidence.orElse(null)));
    }

    void clear(AlertEventType kind, String reason) {
        repository().markCleared(alert, now);
        write(kind, reason);
    }

    /** Joins the open case with the same subject, or else has the alert's source open one. */
    void linkCase(ModuleContext context, AlertHistory history, String reason) {
        AlertSource source = EngineModules.implementing(AlertSource.class).stream()
                .filter(module -> module.serves(history.audience()))
                .findFirst()
                .orElseThrow(() -> new NotFound("alert", alert));
        Breach breach = history.breach();
        var request = new AlertSource.CaseRequest(
                context,
                connection,
                actor,
                history.toAlert(now),
                breach,
                reason,
                "alert " + alert + " " + history.caseCount());
        Optional<String> open = source.findOpenCase(request);
        if (open.isPresent()) {
            write(AlertEventType.CASE_JOINED, reason, open.get(), UnaryOperator.identity());
            return;
        }
        String number = source.openCase(request);
        String root = EngineTransaction.of(connection)
                .cases()
                .findByNumber(number)
                .orElseThrow()
                .rootId();
        write(
                AlertEventType.CASE_OPENED,
                reason,
                number,
                transition -> transition.forCase(root).with("evidence", breach.evidence()));
    }

    void write(AlertEventType kind, String reason) {
        write(kind, reason, "", UnaryOperator.identity());
    }

    /** @param customizer adds further fields to the public transition */
    void write(AlertEventType kind, String reason, String detail, UnaryOperator<BusinessTransition> customizer) {
        repository()
                .insertStep(
                        alert, new Entry(kind, now, actor.map(Actor::personId).orElse(""), reason, detail));
        BusinessTransition transition = new BusinessTransition(kind.transitionType(), now)
                .with("alert", alert)
                .with("ground", reason.isEmpty() ? null : reason);
        CaseEventRecorder.annotate(connection, customizer.apply(transition));
    }
}
