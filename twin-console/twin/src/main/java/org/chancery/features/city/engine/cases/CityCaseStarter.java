package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseNumberGenerator;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.features.city.api.CityCaseService;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Opens a case on the office's own initiative. The twin replaces the applicant; the record identifies the actor. */
final class CityCaseStarter {

    private final RuntimeService runtime;
    private final DefaultModelService models;
    private final CaseNumberGenerator numbers;
    private final Clock clock;

    CityCaseStarter(RuntimeService runtime, DefaultModelService models, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.numbers = new CaseNumberGenerator(clock, "");
        this.clock = clock;
    }

    /** Opens the case, unless one already exists for the key. */
    void open(Connection connection, String service, Map<String, Object> facts, String key) {
        if (new CityCaseRepository(connection).findNumber(key).isPresent()) {
            return;
        }
        ProcessDefinition process = models.requireLatestActive(service);
        if (!models.files().process(process.getId()).exOfficio()) {
            throw new NotPermitted("city.not-ex-officio", Map.of("service", service));
        }
        if (!(facts.get(CityCaseService.SUBJECT) instanceof String subject) || subject.isBlank()) {
            throw new NotPermitted("city.no-subject", Map.of());
        }
        CaseRepository cases = new CaseRepository(connection);
        String number =
                numbers.next(service, candidate -> cases.findSummary(candidate).isPresent());
        Actor twin = Actor.TWIN;
        cases.insert(new CaseEntity(
                number,
                "",
                service,
                process.getId(),
                subject.substring(subject.lastIndexOf(':') + 1),
                twin.personId(),
                twin.organisation(),
                CaseService.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CityCaseRepository.hashKey(key),
                ""));
        Map<String, Object> variables = TwinExternalTaskClient.toVariables(facts);
        variables.put("applicant", twin.personId());
        variables.put("caseNumber", number);
        variables.put("organisation", twin.organisation());
        runtime.startProcessInstanceById(process.getId(), number, variables);
    }
}
