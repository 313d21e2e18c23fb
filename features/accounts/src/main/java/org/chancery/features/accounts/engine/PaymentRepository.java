package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.PaymentService.Kind;
import org.chancery.features.accounts.PaymentService.State;

/** Accesses payment requests and orders. */
record PaymentRepository(Connection connection) {

    /**
     * @param step {@code PROCESS/ELEMENT}
     * @param execution the {@link WaitingStep} of a request
     * @param account the account that a request credits, or that an order has debited
     * @param party for a request, the ids of the payer's subjects, one on each line; for an order, the {@link StoredParty}
     */
    record Row(
            String id,
            String book,
            Kind kind,
            State state,
            String caseNumber,
            String step,
            String execution,
            String account,
            long amount,
            String purpose,
            String party,
            Instant at) {

        Set<String> payerSubjects() {
            return party.lines().collect(Collectors.toSet());
        }
    }

    void insert(Row row) {
        Jdbc.update(
                connection,
                "insert into CH_PAYMENT (ID_, BOOK_, KIND_, STATE_, CASE_, STEP_, EXECUTION_, ACCOUNT_, AMOUNT_, PURPOSE_, PARTY_, AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                row.id(),
                row.book(),
                row.kind(),
                row.state(),
                row.caseNumber(),
                row.step(),
                row.execution(),
                row.account(),
                row.amount(),
                row.purpose(),
                row.party(),
                row.at());
    }

    Optional<Row> find(String book, String id) {
        return query("ID_ = ? and BOOK_ = ?", id, book).stream().findFirst();
    }

    Optional<Row> lock(String book, String id) {
        return query("ID_ = ? and BOOK_ = ? for update", id, book).stream().findFirst();
    }

    List<Row> findByCase(String caseNumber) {
        return query("CASE_ = ? order by AT_, KIND_ desc, STEP_", caseNumber);
    }

    List<Row> findOrdered() {
        return query("STATE_ = ? order by AT_", State.ORDERED);
    }

    List<Row> findUnconfirmed(String book) {
        return query(
                "STATE_ in (?, ?) and BOOK_ = ? order by AT_ limit ?",
                State.ORDERED,
                State.SENT,
                book,
                BookService.MAX_BATCH);
    }

    void setState(String id, State state) {
        Jdbc.update(connection, "update CH_PAYMENT set STATE_ = ? where ID_ = ?", state, id);
    }

    private List<Row> query(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_PAYMENT where " + condition,
                row -> new Row(
                        row.getString("ID_"),
                        row.getString("BOOK_"),
                        Kind.valueOf(row.getString("KIND_")),
                        State.valueOf(row.getString("STATE_")),
                        row.getString("CASE_"),
                        row.getString("STEP_"),
                        row.getString("EXECUTION_"),
                        row.getString("ACCOUNT_"),
                        row.getLong("AMOUNT_"),
                        row.getString("PURPOSE_"),
                        row.getString("PARTY_"),
                        Instant.ofEpochMilli(row.getLong("AT_"))),
                values);
    }
}
