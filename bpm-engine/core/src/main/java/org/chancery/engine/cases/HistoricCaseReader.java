package org.chancery.engine.cases;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.CaseService.View;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.authorization.CaseAccessPolicy.Visibility;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.disclosure.FieldFilter;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.rowimage.HistoricRowSet;
import org.chancery.engine.rowimage.HistoricRowSet.Row;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Rebuilds a case as of one of its records from the ledger's row images, not from the current database rows. Current
 * permissions and erasures apply.
 */
final class HistoricCaseReader {

    private static final String EXECUTIONS = "ACT_RU_EXECUTION";
    private static final String INCIDENTS = "ACT_RU_INCIDENT";
    private static final String PROCESS_INSTANCE_COLUMN = "PROC_INST_ID_";

    private final Ledger ledger;
    private final Function<Leaf, Optional<PrivatePart>> decryptor;
    private final DeploymentResourceCache files;
    private final CaseFieldReader fields;

    HistoricCaseReader(
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> decryptor,
            DeploymentResourceCache files,
            CaseFieldReader fields) {
        this.ledger = ledger;
        this.decryptor = decryptor;
        this.files = files;
        this.fields = fields;
    }

    /**
     * @param current the case's current state
     * @param leaves indexes of its records up to the requested one, ascending
     */
    View view(
            TransactionRunner transactions,
            CaseEntity current,
            Visibility visibility,
            FieldFilter filter,
            List<Long> leaves) {
        HistoricRowSet rows = new HistoricRowSet();
        leaves.forEach(leaf -> decryptor
                .apply(ledger.leaf(leaf))
                .ifPresent(part -> part.imagesWithHistory().forEach(rows::apply)));
        CaseEntity historic = rows.select("CH_CASE", "NUMBER_", current.number())
                .findFirst()
                .map(row -> toEntity(current, row))
                .orElseThrow(() -> new EngineException.NotFound("case", current.number()));
        return new View(
                historic.summary(),
                historic.definitionId(),
                tokens(historic, rows),
                passedElements(historic, rows),
                incidents(historic, rows),
                transactions.run(connection -> fields.read(
                        connection,
                        historic,
                        visibility,
                        filter,
                        variables(historic, rows),
                        personalFields(historic, rows))));
    }

    private static CaseEntity toEntity(CaseEntity current, Row row) {
        return new CaseEntity(
                current.number(),
                row.text("ROOT_ID_"),
                row.text("SERVICE_"),
                row.text("DEFINITION_ID_"),
                row.text("TITLE_"),
                current.applicant(),
                current.org(),
                Status.valueOf(row.text("STATUS_")),
                Instant.ofEpochMilli(row.number("STARTED_AT_")),
                instant(row, "ENDED_AT_"),
                instant(row, "PROMISED_AT_"),
                instant(row, "STATUTORY_AT_"),
                current.idempotencyKey(),
                current.contentHash());
    }

    private static Optional<Instant> instant(Row row, String column) {
        return row.has(column) ? Optional.of(Instant.ofEpochMilli(row.number(column))) : Optional.empty();
    }

    /** Returns the elements of the executions that have no children. */
    private static List<String> tokens(CaseEntity historic, HistoricRowSet rows) {
        List<Row> executions = rows.select(EXECUTIONS, PROCESS_INSTANCE_COLUMN, historic.rootId())
                .filter(execution ->
                        !execution.isTrue("IS_EVENT_SCOPE_")) // a subprocess that ended and may be compensated
                .toList();
        Set<String> enclosing = new HashSet<>();
        executions.forEach(execution -> enclosing.add(execution.text("PARENT_ID_")));
        return executions.stream()
                .filter(execution -> !enclosing.contains(execution.text("ID_")))
                .filter(execution -> execution.has("ACT_ID_"))
                .map(execution -> CasePositionReader.diagramId(execution.text("ACT_ID_")))
                .distinct()
                .sorted()
                .toList();
    }

    private List<String> passedElements(CaseEntity historic, HistoricRowSet rows) {
        return CasePositionReader.passedElements(
                CaseHistoryService.activities(rows, historic.rootId()), files.process(historic.definitionId()));
    }

    private static Map<String, String> incidents(CaseEntity historic, HistoricRowSet rows) {
        Map<String, String> incidents = new HashMap<>();
        rows.select(INCIDENTS, PROCESS_INSTANCE_COLUMN, historic.rootId())
                .forEach(incident -> incidents.put(incident.text("ACTIVITY_ID_"), incident.text("INCIDENT_MSG_")));
        return incidents;
    }

    private static Map<String, Object> variables(CaseEntity historic, HistoricRowSet rows) {
        Map<String, Object> variables = new HashMap<>();
        CaseHistoryService.variables(rows, historic.rootId())
                .forEach(variable -> variables.put(variable.text("NAME_"), value(variable)));
        return variables;
    }

    private static Object value(Row variable) {

        return StoredVariable.ofRow(variable.text("VAR_TYPE_"), variable.value("TEXT_"), variable.value("LONG_"))
                .value();
    }

    private static List<PersonalFieldRepository.EncryptedRow> personalFields(CaseEntity historic, HistoricRowSet rows) {
        return rows.select("CH_FIELD", "CASE_NUMBER_", historic.number())
                .map(row -> new PersonalFieldRepository.EncryptedRow(
                        row.text("FIELD_"),
                        row.text("PERSON_ID_"),
                        (byte[]) row.value("CIPHERTEXT_"),
                        row.text("COMMITMENT_")))
                .toList();
    }
}
