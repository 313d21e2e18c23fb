package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_ATTESTATION_STEP} within one transaction. The row of a cancelled step stays until its case ends. */
record PendingStepRepository(Connection connection) {

    /** @param commitment empty unless the step waits for endorsements */
    void put(String step, String caseNumber, String commitment, Record details) {
        delete(step); // a loop can reach the step again
        Jdbc.update(
                connection,
                "insert into CH_ATTESTATION_STEP (STEP_, CASE_, COMMITMENT_, DETAILS_) values (?, ?, ?, ?)",
                step,
                caseNumber,
                commitment,
                JsonCodec.write(details));
    }

    void update(String step, Record details) {
        Jdbc.update(
                connection,
                "update CH_ATTESTATION_STEP set DETAILS_ = ? where STEP_ = ?",
                JsonCodec.write(details),
                step);
    }

    <T> Optional<T> find(String step, Class<T> type) {
        return Jdbc.first(
                connection,
                "select DETAILS_ from CH_ATTESTATION_STEP where STEP_ = ?",
                row -> JsonCodec.read(row.getString(1), type),
                step);
    }

    /** Locks the rows. */
    List<WaitingStep> findByCommitment(String commitment) {
        return toOpenSteps(Jdbc.strings(
                connection,
                "select STEP_ from CH_ATTESTATION_STEP where COMMITMENT_ = ?"
                        + OwnedRows.andCase(connection, "CH_ATTESTATION_STEP.CASE_") + " order by STEP_ for update",
                commitment));
    }

    List<WaitingStep> findEndorsementSteps(String caseNumber) {
        return toOpenSteps(Jdbc.strings(
                connection, "select STEP_ from CH_ATTESTATION_STEP where CASE_ = ? and COMMITMENT_ <> ''", caseNumber));
    }

    /** After a cancellation, the same execution may wait in a step of another kind. */
    private List<WaitingStep> toOpenSteps(List<String> steps) {
        return steps.stream()
                .flatMap(step -> WaitingStep.find(connection, step, AwaitEndorsementTask.TEMPLATE.name()).stream())
                .toList();
    }

    void delete(String step) {
        Jdbc.update(connection, "delete from CH_ATTESTATION_STEP where STEP_ = ?", step);
    }

    void deleteByCase(String caseNumber) {
        Jdbc.strings(connection, "select STEP_ from CH_ATTESTATION_STEP where CASE_ = ?", caseNumber)
                .forEach(this::delete);
    }
}
