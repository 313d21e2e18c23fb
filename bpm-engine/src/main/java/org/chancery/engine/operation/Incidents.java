package org.chancery.engine.operation;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Operations.Note;
import org.chancery.engine.Operations.Source;
import org.chancery.engine.Seals;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.operation.IncidentTable.Stuck;
import org.operaton.bpm.engine.ProcessEngine;

/** What is done about incidents. */
record Incidents(ProcessEngine engine, ClearText clear, InstantSource clock) {

    private static final int TRACE_LINES = 40;

    Optional<String> trace(Connection connection, String id) {
        return new IncidentTable(connection)
                .byId(id)
                .filter(stuck -> stuck.incident().source() == Source.JOB)
                .map(stuck -> engine.getManagementService().getJobExceptionStacktrace(id))
                // what caused a refusal of ours may quote what was entered
                .map(trace -> trace.lines()
                        .filter(line -> line.startsWith("\tat "))
                        .limit(TRACE_LINES)
                        .map(String::strip)
                        .collect(Collectors.joining("\n")));
    }

    /** One attempt: if the fault is not mended, the operator learns of it at once. */
    void retry(Connection connection, Order order, String id) {
        Stuck stuck = new IncidentTable(connection)
                .byId(id)
                .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
        order.tell(
                connection,
                new Transition("retried", clock.instant())
                        .of(stuck.root().isEmpty() ? null : stuck.root())
                        .with("element", stuck.incident().element()));
        switch (stuck.incident().source()) {
            case JOB -> engine.getManagementService().setJobRetries(id, 1);
            case WORKER -> engine.getExternalTaskService().setRetries(id, 1);
            case MESSAGE -> throw new NotPermitted("operation.by-itself", Map.of());
        }
    }

    void note(Connection connection, Order order, String id, String text) {
        IncidentTable incidents = new IncidentTable(connection);
        Cause cause = incidents.cause(id).orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
        List<CaseFile> cases = incidents.of(cause, Integer.MAX_VALUE).stream()
                .flatMap(incident -> new CaseTable(connection).byNumber(incident.caseNumber()).stream())
                .toList();
        incidents.note(id, new Note(fit(connection, cases, text), order.actor().personId(), clock.instant()));
        order.tell(
                connection,
                new Transition("incident-noted", clock.instant())
                        .with("service", cause.service())
                        .with("element", cause.element()));
    }

    /** In one wording for all that is wrong with it: the refusal must not tell an operator who is in a case. */
    private String fit(Connection connection, List<CaseFile> cases, String text) {
        try {
            return clear.of(connection, cases, text);
        } catch (InvalidInput unfit) {
            throw new InvalidInput(List.of(new InvalidInput.Problem(
                    "note", "operation.note", Map.of("min", Seals.SHORTEST_GROUND, "max", Seals.LONGEST_GROUND))));
        }
    }
}
