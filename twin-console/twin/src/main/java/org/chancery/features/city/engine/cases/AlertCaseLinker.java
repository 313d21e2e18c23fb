package org.chancery.features.city.engine.cases;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertSource.CaseRequest;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;

/** Finds or opens the case of one of the city's alerts. */
public record AlertCaseLinker(CaseRequest request) {

    /** An open case with the same subject is reused, because two cases could issue conflicting commands. */
    public Optional<String> findOpenCase() {
        return cityCases().cases(request.actor().orElseThrow(), Optional.empty()).stream()
                .filter(open -> open.service().equals(request.breach().service()))
                .filter(open -> open.subject().equals(request.breach().caseSubject()))
                .map(CityCase::number)
                .findFirst();
    }

    public String openCase() {
        Actor actor = request.actor().orElseThrow();
        Breach breach = request.breach();
        Map<String, Object> facts = Map.ofEntries(
                Map.entry(CityCaseService.SUBJECT, breach.caseSubject()),
                Map.entry("alert", request.alert().id()),
                Map.entry("evidence", breach.evidence()),
                Map.entry("rule", breach.rule()),
                Map.entry("priority", request.alert().priority()),
                Map.entry("value", breach.value()),
                Map.entry("threshold", breach.threshold()),
                Map.entry("reason", request.reason()));
        cityCases().open(actor, breach.service(), facts, request.key());
        return cityCases().findCaseNumber(actor, request.key()).orElseThrow();
    }

    private CityCaseService cityCases() {
        return request.context().services().direct().service(CityCaseService.class);
    }
}
