package org.chancery.engine.account;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.api.account.MandateService.Mandate;
import org.chancery.engine.api.account.MandateService.State;
import org.chancery.engine.api.account.MandateService.Terms;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_MANDATE}, which holds only pseudonyms. Lists are newest first.
 *
 * @param today decides the states that depend on the period; a mandate that is returned as open may have lapsed
 */
record MandateRepository(Connection connection, LocalDate today) {

    private static final int MAX_CLOSED = 50;
    private static final String OPEN = "ENDED_AT_ is null and UNTIL_ >= ?";

    /** The side of a mandate by which to search. */
    enum Side {
        PRINCIPAL,
        AGENT
    }

    void insert(Mandate mandate) {
        Jdbc.update(
                connection,
                "insert into CH_MANDATE (ID_, PRINCIPAL_, AGENT_, GRANTOR_, SERVICES_, FROM_, UNTIL_, GRANTED_AT_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?)",
                mandate.id(),
                mandate.terms().principal(),
                mandate.agent(),
                mandate.grantor(),
                String.join(" ", new TreeSet<>(mandate.terms().services())),
                mandate.terms().from().toEpochDay(),
                mandate.terms().until().toEpochDay(),
                mandate.grantedAt());
    }

    void end(String id, Instant at) {
        Jdbc.update(connection, "update CH_MANDATE set ENDED_AT_ = ? where ID_ = ?", at, id);
    }

    Optional<Mandate> find(String id) {
        return query("ID_ = ?", id).stream().findFirst();
    }

    List<Mandate> findOpen(Side side, String id) {
        return query(side + "_ = ? and " + OPEN + " order by GRANTED_AT_ desc", id, today.toEpochDay());
    }

    boolean existsSince(String agent, String principal, Instant since, LocalDate day) {
        return !query(
                        "AGENT_ = ? and PRINCIPAL_ = ? and UNTIL_ >= ? and (ENDED_AT_ is null or ENDED_AT_ >= ?) limit 1",
                        agent,
                        principal,
                        day.toEpochDay(),
                        since)
                .isEmpty();
    }

    /** Returns the latest mandates that have ended or expired. */
    List<Mandate> findClosed(Side side, String id) {
        return query(
                side + "_ = ? and not (" + OPEN + ") order by GRANTED_AT_ desc limit ?",
                id,
                today.toEpochDay(),
                MAX_CLOSED);
    }

    private List<Mandate> query(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_MANDATE where " + condition,
                row -> {
                    Terms terms = new Terms(
                            row.getString("PRINCIPAL_"),
                            Set.of(row.getString("SERVICES_").split(" ")),
                            LocalDate.ofEpochDay(row.getLong("FROM_")),
                            LocalDate.ofEpochDay(row.getLong("UNTIL_")));
                    return new Mandate(
                            row.getString("ID_"),
                            terms,
                            row.getString("AGENT_"),
                            row.getString("GRANTOR_"),
                            Instant.ofEpochMilli(row.getLong("GRANTED_AT_")),
                            Jdbc.instant(row, "ENDED_AT_").isPresent() ? State.ENDED : stateOf(terms));
                },
                values);
    }

    private State stateOf(Terms terms) {
        if (today.isAfter(terms.until())) {
            return State.EXPIRED;
        }
        return today.isBefore(terms.from()) ? State.SCHEDULED : State.ACTIVE;
    }
}
