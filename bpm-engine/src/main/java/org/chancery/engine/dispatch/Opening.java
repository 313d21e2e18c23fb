package org.chancery.engine.dispatch;

import java.sql.Connection;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseNumbers;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.model.DeployedModels;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Opens a case on the office's own initiative. The twin replaces the applicant; the record identifies the actor. */
final class Opening {

    private final RuntimeService runtime;
    private final DeployedModels models;
    private final CaseNumbers numbers;
    private final Clock clock;

    Opening(RuntimeService runtime, DeployedModels models, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.numbers = new CaseNumbers(clock, "");
        this.clock = clock;
    }

    /** Opens the case, unless one already exists for the key. */
    void open(Connection connection, String service, Map<String, Object> facts, String key) {
        if (new CityCases(connection).number(key).isPresent()) {
            return;
        }
        ProcessDefinition process = models.latest(service);
        if (!models.files().process(process.getId()).exOfficio()) {
            throw new NotPermitted("city.not-ex-officio", Map.of("service", service));
        }
        if (!(facts.get(Dispatch.SUBJECT) instanceof String subject) || subject.isBlank()) {
            throw new NotPermitted("city.no-subject", Map.of());
        }
        CaseTable cases = new CaseTable(connection);
        String number = numbers.next(service, taken -> cases.byNumber(taken).isPresent());
        Actor twin = ControlRoom.TWIN;
        cases.insert(new CaseFile(
                number,
                "",
                service,
                process.getId(),
                subject.substring(subject.lastIndexOf(':') + 1),
                twin.personId(),
                twin.organisation(),
                Cases.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CityCases.hashed(key),
                ""));
        Map<String, Object> variables = Jobs.variables(facts);
        variables.put("applicant", twin.personId());
        variables.put("caseNumber", number);
        variables.put("organisation", twin.organisation());
        runtime.startProcessInstanceById(process.getId(), number, variables);
    }
}
