package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.module.CaseRuntime;
import org.chancery.features.city.api.CityCaseService;

/** Opens a case on the office's own initiative. The twin replaces the applicant; the record identifies the actor. */
final class CityCaseStarter {

    private final CaseRuntime runtime;
    private final DeployedModels models;
    private final Clock clock;

    CityCaseStarter(CaseRuntime runtime, DeployedModels models, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.clock = clock;
    }

    /** Opens the case, unless one already exists for the key. */
    void open(Connection connection, String service, Map<String, Object> facts, String key) {
        if (new CityCaseRepository(connection).findNumber(key).isPresent()) {
            return;
        }
        String definitionId = models.requireActiveDefinition(service);
        if (!models.process(definitionId).exOfficio()) {
            throw new NotPermitted("city.not-ex-officio", Map.of("service", service));
        }
        if (!(facts.get(CityCaseService.SUBJECT) instanceof String subject) || subject.isBlank()) {
            throw new NotPermitted("city.no-subject", Map.of());
        }
        String number = runtime.newCaseNumber(connection, service);
        Actor twin = Actor.TWIN;
        CaseEntity opened = new CaseEntity(
                number,
                "",
                service,
                definitionId,
                subject.substring(subject.lastIndexOf(':') + 1),
                twin.personId(),
                twin.organisation(),
                CaseService.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CityCaseRepository.hashKey(key),
                "");
        EngineTransaction.of(connection).cases().insert(opened);
        Map<String, Object> variables = TwinExternalTaskClient.toVariables(facts);
        variables.put("applicant", twin.personId());
        variables.put("caseNumber", number);
        variables.put("organisation", twin.organisation());
        runtime.startProcess(opened, variables);
    }
}
