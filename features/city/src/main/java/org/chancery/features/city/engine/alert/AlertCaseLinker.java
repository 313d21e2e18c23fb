package org.chancery.features.city.engine.alert;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.features.city.api.AlertService.Breach;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;

/** Links an alert to a case in the transaction that records the step, so the two are always consistent. */
record AlertCaseLinker(CityCaseService cityCases) {

    /** Reuses an open case with the same subject, because two cases could issue conflicting commands. */
    void linkOrOpen(AlertEventRecorder recorder, AlertHistory alert, String reason) {
        Breach breach = alert.breach();
        cityCases.cases(recorder.actor(), Optional.empty()).stream()
                .filter(open -> open.service().equals(breach.service()))
                .filter(open -> open.subject().equals(breach.caseSubject()))
                .map(CityCase::number)
                .findFirst()
                .ifPresentOrElse(
                        number -> recorder.write(AlertEventType.CASE_JOINED, reason, number, UnaryOperator.identity()),
                        () -> open(recorder, alert, reason));
    }

    private void open(AlertEventRecorder recorder, AlertHistory alert, String reason) {
        Breach breach = alert.breach();
        Map<String, Object> facts = Map.ofEntries(
                Map.entry(CityCaseService.SUBJECT, breach.caseSubject()),
                Map.entry("alert", alert.id()),
                Map.entry("evidence", breach.evidence()),
                Map.entry("rule", breach.rule()),
                Map.entry("priority", alert.priority()),
                Map.entry("value", breach.value()),
                Map.entry("threshold", breach.threshold()),
                Map.entry("reason", reason));
        String key = "alert " + alert.id() + " " + alert.caseCount();
        cityCases.open(recorder.actor(), breach.service(), facts, key);
        CaseEntity caseEntity = cityCases
                .findCaseNumber(recorder.actor(), key)
                .flatMap(new CaseRepository(recorder.connection())::findByNumber)
                .orElseThrow();
        recorder.write(
                AlertEventType.CASE_OPENED,
                reason,
                caseEntity.number(),
                transition -> transition.forCase(caseEntity.rootId()).with("evidence", breach.evidence()));
    }
}
