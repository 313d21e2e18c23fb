package org.chancery.engine.operation;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Source;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.operation.IncidentTable.Stuck;
import org.operaton.bpm.engine.ProcessEngine;

/** Inspects and retries incidents. */
record Incidents(ProcessEngine engine, InstantSource clock) {

    private static final int TRACE_LINES = 40;

    Optional<String> trace(Connection connection, String id) {
        return new IncidentTable(connection)
                .byId(id)
                .filter(stuck -> stuck.incident().source() == Source.JOB)
                .map(stuck -> engine.getManagementService().getJobExceptionStacktrace(id))
                // stack frames only: an exception message could quote user input
                .map(trace -> trace.lines()
                        .filter(line -> line.startsWith("\tat "))
                        .limit(TRACE_LINES)
                        .map(String::strip)
                        .collect(Collectors.joining("\n")));
    }

    /** Grants a single retry, so the operator sees immediately if the problem is not fixed. */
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
}
