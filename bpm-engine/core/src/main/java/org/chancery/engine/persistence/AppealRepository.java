package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_APPEAL} and {@code CH_APPEAL_RECUSAL}. A row links up to three cases, so it is archived with none.
 *
 * @param connection the current transaction's connection
 */
public record AppealRepository(Connection connection) {

    /** The numbers of an appeal, of the case that it challenges, and of the case that follows if it is upheld. */
    public record Link(String appeal, String original, Optional<String> newCase) {}

    /** @param recused the people who may not work on the appeal */
    public void insert(String appeal, String original, Set<String> recused) {
        Jdbc.update(
                connection,
                "insert into CH_APPEAL (APPEAL_, ORIGINAL_, ATTEMPT_) values (?, ?, ?)",
                appeal,
                original,
                findAgainst(original).size() + 1);
        recused.forEach(person -> Jdbc.update(
                connection, "insert into CH_APPEAL_RECUSAL (APPEAL_, PERSON_ID_) values (?, ?)", appeal, person));
    }

    /** Returns false if the appeal has a new case already. */
    public boolean linkNewCase(String appeal, String newCase) {
        String sql = "update CH_APPEAL set NEW_CASE_ = ? where APPEAL_ = ? and NEW_CASE_ is null";
        return Jdbc.update(connection, sql, newCase, appeal) == 1;
    }

    public Optional<Link> find(String appeal) {
        return query("APPEAL_", appeal).stream().findFirst();
    }

    public Optional<Link> findByNewCase(String number) {
        return query("NEW_CASE_", number).stream().findFirst();
    }

    /** Returns the appeals against a case, newest first. */
    public List<Link> findAgainst(String original) {
        return query("ORIGINAL_", original);
    }

    public boolean isRecused(String appeal, String personId) {
        String sql = "select APPEAL_ from CH_APPEAL_RECUSAL where APPEAL_ = ? and PERSON_ID_ = ?";
        return Jdbc.exists(connection, sql, appeal, personId);
    }

    private List<Link> query(String column, String number) {
        return Jdbc.query(
                connection,
                "select APPEAL_, ORIGINAL_, NEW_CASE_ from CH_APPEAL where " + column + " = ? order by ATTEMPT_ desc",
                row -> new Link(row.getString(1), row.getString(2), Optional.ofNullable(row.getString(3))),
                number);
    }
}
