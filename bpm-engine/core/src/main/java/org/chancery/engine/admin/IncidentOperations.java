package org.chancery.engine.admin;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.admin.IncidentRepository.IncidentRow;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Source;
import org.chancery.engine.spi.record.BusinessTransition;
import org.operaton.bpm.engine.ProcessEngine;

/** Inspects and retries incidents. */
record IncidentOperations(ProcessEngine engine, InstantSource clock) {

    private static final int MAX_TRACE_LINES = 40;

    Optional<String> stackTrace(Connection connection, String id) {
        return new IncidentRepository(connection)
                .findById(id)
                .filter(row -> row.incident().source() == Source.JOB)
                .map(row -> engine.getManagementService().getJobExceptionStacktrace(id))
                // stack frames only: an exception message could quote user input
                .map(trace -> trace.lines()
                        .filter(line -> line.startsWith("\tat "))
                        .limit(MAX_TRACE_LINES)
                        .map(String::strip)
                        .collect(Collectors.joining("\n")));
    }

    /** Grants a single retry, so the operator sees immediately if the problem is not fixed. */
    void retry(Connection connection, OperationContext operation, String id) {
        IncidentRow row = new IncidentRepository(connection)
                .findById(id)
                .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
        operation.record(
                connection,
                new BusinessTransition("retried", clock.instant())
                        .forCase(row.root().isEmpty() ? null : row.root())
                        .with("element", row.incident().element()));
        switch (row.incident().source()) {
            case JOB -> engine.getManagementService().setJobRetries(id, 1);
            case WORKER -> engine.getExternalTaskService().setRetries(id, 1);
            case TASK -> throw new NotPermitted("task.unclaimable", Map.of());
            case MESSAGE -> throw new NotPermitted("operation.automatic-retry", Map.of());
        }
    }
}
