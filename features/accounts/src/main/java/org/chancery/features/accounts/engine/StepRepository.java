package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses what the steps of one open case have last reserved, posted or received, for later steps that refer to it. */
record StepRepository(Connection connection, String caseNumber) {

    enum State {
        RESERVED,
        POSTED,
        RECEIVED,
        /** Voided, reversed or refunded. */
        UNDONE
    }

    /**
     * @param name {@code PROCESS/ELEMENT}
     * @param payer the {@link StoredParty} from whom it was received; otherwise empty
     */
    record Step(String name, String book, State state, Movement movement, String payer) {

        Step withState(State next) {
            return new Step(name, book, next, movement, payer);
        }
    }

    /** Locks the row, because parallel branches of a case run in separate transactions. */
    Optional<Step> lock(String name) {
        return Jdbc.first(
                connection,
                "select * from CH_BOOK_STEP where CASE_ = ? and STEP_ = ? for update",
                StepRepository::read,
                caseNumber,
                name);
    }

    List<Step> findAll() {
        return Jdbc.query(
                connection,
                "select * from CH_BOOK_STEP where CASE_ = ? order by STEP_",
                StepRepository::read,
                caseNumber);
    }

    void save(Step step) {
        Object[] values = {
            step.book(),
            step.state(),
            step.movement().from(),
            step.movement().to(),
            step.movement().amount(),
            step.movement().purpose(),
            step.movement().reference(),
            step.payer(),
            caseNumber,
            step.name()
        };
        Jdbc.update(
                connection,
                lock(step.name()).isPresent()
                        ? "update CH_BOOK_STEP set BOOK_ = ?, STATE_ = ?, FROM_ = ?, TO_ = ?, AMOUNT_ = ?, PURPOSE_ = ?, REFERENCE_ = ?, PAYER_ = ? where CASE_ = ? and STEP_ = ?"
                        : "insert into CH_BOOK_STEP (BOOK_, STATE_, FROM_, TO_, AMOUNT_, PURPOSE_, REFERENCE_, PAYER_, CASE_, STEP_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                values);
    }

    void deleteAll() {
        Jdbc.update(connection, "delete from CH_BOOK_STEP where CASE_ = ?", caseNumber);
    }

    private static Step read(ResultSet row) throws SQLException {
        return new Step(
                row.getString("STEP_"),
                row.getString("BOOK_"),
                State.valueOf(row.getString("STATE_")),
                new Movement(
                        row.getString("FROM_"),
                        row.getString("TO_"),
                        row.getLong("AMOUNT_"),
                        row.getString("PURPOSE_"),
                        row.getString("REFERENCE_")),
                row.getString("PAYER_"));
    }
}
