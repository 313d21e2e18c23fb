package org.chancery.engine.casework;

import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Cases.View;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casework.CasePosition.Visit;
import org.chancery.engine.casework.PastRows.Row;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.rights.CaseRights.Sight;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Rebuilds a case as of one of its records from the ledger's row images, not from the current database rows. Current
 * permissions and erasures apply.
 */
final class CasePast {

    private static final String EXECUTIONS = "ACT_RU_EXECUTION";
    private static final String INCIDENTS = "ACT_RU_INCIDENT";
    private static final String VISITS = "ACT_HI_ACTINST";
    private static final String VARIABLES = "ACT_HI_VARINST";
    private static final String OF_ROOT = "PROC_INST_ID_";
    private static final long CANCELLED = 2;

    private final Ledger ledger;
    private final Function<Leaf, Optional<PrivatePart>> opening;
    private final DeployedFiles files;
    private final CaseFields fields;

    CasePast(Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening, DeployedFiles files, CaseFields fields) {
        this.ledger = ledger;
        this.opening = opening;
        this.files = files;
        this.fields = fields;
    }

    /**
     * @param now the case's current state
     * @param leaves indexes of its records up to the requested one, ascending
     */
    View view(CaseFile now, Sight sight, List<Long> leaves) {
        PastRows rows = new PastRows(Set.of("CH_CASE", "CH_FIELD", EXECUTIONS, INCIDENTS, VISITS, VARIABLES));
        leaves.forEach(leaf ->
                opening.apply(ledger.leaf(leaf)).ifPresent(part -> part.images().forEach(rows::apply)));
        CaseFile then = rows.of("CH_CASE", "NUMBER_", now.number())
                .findFirst()
                .map(row -> file(now, row))
                .orElseThrow(() -> new EngineException.NotFound("case", now.number()));
        return new View(
                then.summary(),
                then.definitionId(),
                tokens(then, rows),
                passed(then, rows),
                incidents(then, rows),
                fields.of(then, sight, variables(then, rows), personal(then, rows)));
    }

    private static CaseFile file(CaseFile now, Row row) {
        return new CaseFile(
                now.number(),
                row.text("ROOT_ID_"),
                row.text("SERVICE_"),
                row.text("DEFINITION_ID_"),
                row.text("TITLE_"),
                now.applicant(),
                now.org(),
                Status.valueOf(row.text("STATUS_")),
                Instant.ofEpochMilli(row.number("STARTED_AT_")),
                moment(row, "ENDED_AT_"),
                moment(row, "PROMISED_AT_"),
                moment(row, "STATUTORY_AT_"),
                now.idempotencyKey(),
                now.filedContent());
    }

    private static Optional<Instant> moment(Row row, String column) {
        return row.has(column) ? Optional.of(Instant.ofEpochMilli(row.number(column))) : Optional.empty();
    }

    /** Returns the elements of the executions that have no children. */
    private static List<String> tokens(CaseFile then, PastRows rows) {
        List<Row> executions = rows.of(EXECUTIONS, OF_ROOT, then.rootId())
                .filter(execution -> !execution.is("IS_EVENT_SCOPE_")) // a subprocess that ended and may be compensated
                .toList();
        Set<String> enclosing = new HashSet<>();
        executions.forEach(execution -> enclosing.add(execution.text("PARENT_ID_")));
        return executions.stream()
                .filter(execution -> !enclosing.contains(execution.text("ID_")))
                .filter(execution -> execution.has("ACT_ID_"))
                .map(execution -> CasePosition.drawn(execution.text("ACT_ID_")))
                .distinct()
                .sorted()
                .toList();
    }

    private List<String> passed(CaseFile then, PastRows rows) {
        return CasePosition.passed(
                rows.of(VISITS, OF_ROOT, then.rootId())
                        .map(visit -> new Visit(
                                visit.text("ACT_ID_"),
                                visit.number("START_TIME_"),
                                visit.has("END_TIME_") && visit.number("ACT_INST_STATE_") != CANCELLED
                                        ? Optional.of(visit.number("END_TIME_"))
                                        : Optional.empty()))
                        .toList(),
                files.process(then.definitionId()));
    }

    private static Map<String, String> incidents(CaseFile then, PastRows rows) {
        Map<String, String> incidents = new HashMap<>();
        rows.of(INCIDENTS, OF_ROOT, then.rootId())
                .forEach(incident -> incidents.put(incident.text("ACTIVITY_ID_"), incident.text("INCIDENT_MSG_")));
        return incidents;
    }

    private static Map<String, Object> variables(CaseFile then, PastRows rows) {
        Map<String, Object> variables = new HashMap<>();
        rows.of(VARIABLES, OF_ROOT, then.rootId())
                .filter(variable -> !variable.text("STATE_").equals("DELETED"))
                .forEach(variable -> variables.put(variable.text("NAME_"), value(variable)));
        return variables;
    }

    /** Converts a row to the value that the engine would return: a string, number, boolean, date or null. */
    private static Object value(Row variable) {
        return switch (variable.text("VAR_TYPE_")) {
            case "string" -> variable.values().get("TEXT_");
            case "boolean" -> variable.has("LONG_") ? variable.number("LONG_") == 1 : null;
            case "date" -> variable.has("LONG_") ? new Date(variable.number("LONG_")) : null;
            case "double" -> variable.values().get("DOUBLE_");
            default -> variable.values().get("LONG_");
        };
    }

    private Map<String, FieldTable.Opened> personal(CaseFile then, PastRows rows) {
        return fields.opened(
                then.number(),
                rows.of("CH_FIELD", "CASE_NUMBER_", then.number())
                        .map(row -> new FieldTable.Stored(row.text("FIELD_"), row.text("PERSON_ID_"), (byte[])
                                row.values().get("CIPHERTEXT_")))
                        .toList());
    }
}
