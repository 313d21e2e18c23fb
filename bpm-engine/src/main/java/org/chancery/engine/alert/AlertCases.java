package org.chancery.engine.alert;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.engine.Alerts.Breach;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;

/** Links an alert to a case in the transaction that records the step, so the two are always consistent. */
record AlertCases(Dispatch dispatch) {

    /** Reuses an open case with the same subject, because two cases could issue conflicting commands. */
    void give(Pen pen, Course alert, String reason) {
        Breach breach = alert.breach();
        dispatch.cases(pen.actor(), Optional.empty()).stream()
                .filter(open -> open.service().equals(breach.service()))
                .filter(open -> open.subject().equals(breach.caseSubject()))
                .map(CityCase::number)
                .findFirst()
                .ifPresentOrElse(
                        number -> pen.write(Kind.CASE_JOINED, reason, number, UnaryOperator.identity()),
                        () -> open(pen, alert, reason));
    }

    private void open(Pen pen, Course alert, String reason) {
        Breach breach = alert.breach();
        Map<String, Object> facts = Map.ofEntries(
                Map.entry(Dispatch.SUBJECT, breach.caseSubject()),
                Map.entry("alert", alert.id()),
                Map.entry("evidence", breach.evidence()),
                Map.entry("rule", breach.rule()),
                Map.entry("priority", alert.priority()),
                Map.entry("value", breach.value()),
                Map.entry("threshold", breach.threshold()),
                Map.entry("reason", reason));
        String key = "alert " + alert.id() + " " + alert.cases();
        dispatch.open(pen.actor(), breach.service(), facts, key);
        CaseFile file = dispatch.caseOf(pen.actor(), key)
                .flatMap(new CaseTable(pen.connection())::byNumber)
                .orElseThrow();
        pen.write(
                Kind.CASE_OPENED,
                reason,
                file.number(),
                told -> told.of(file.rootId()).with("evidence", breach.evidence()));
    }
}
