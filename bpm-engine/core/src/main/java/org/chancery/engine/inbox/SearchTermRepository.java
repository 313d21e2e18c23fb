package org.chancery.engine.inbox;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Stores the normalised public texts of cases in {@code CH_TERM}. They are copies of engine variables, so they contain
 * no personal data (I6).
 */
record SearchTermRepository(Connection connection) {

    /** In code points, because PostgreSQL rejects long keys. Longer texts are matched by their prefix. */
    private static final int MAX_TERM_LENGTH = 100;

    /** A field of the case with this root process instance. */
    record Hit(String rootId, String field) {}

    /**
     * Locks the case row, which prevents duplicate inserts of its terms.
     *
     * @return the submission time; empty while the case is being submitted
     */
    Optional<Instant> lock(String rootId) {
        return Jdbc.first(
                connection,
                "select STARTED_AT_ from CH_CASE where ROOT_ID_ = ? for update",
                row -> Instant.ofEpochMilli(row.getLong(1)),
                rootId);
    }

    /** @param text the new value; empty to remove the term */
    void put(String rootId, String field, String text, Instant submittedAt) {
        String term = toTerm(text);
        String row = " where ROOT_ID_ = ? and FIELD_ = ?";
        if (term.isEmpty()) {
            Jdbc.update(connection, "delete from CH_TERM" + row, rootId, field);
        } else if (Jdbc.update(connection, "update CH_TERM set TERM_ = ?" + row, term, rootId, field) == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_TERM (ROOT_ID_, FIELD_, TERM_, SUBMITTED_AT_) values (?, ?, ?, ?)",
                    rootId,
                    field,
                    term,
                    submittedAt);
        }
    }

    /** Finds exact matches in the projection, newest case first. This is the index order, so no sort is needed. */
    List<Hit> find(String text, int limit) {
        return Jdbc.query(
                connection,
                "select ROOT_ID_, FIELD_ from CH_TERM where TERM_ = ? order by SUBMITTED_AT_ desc limit ?",
                row -> new Hit(row.getString(1), row.getString(2)),
                toTerm(text),
                limit);
    }

    private static String toTerm(String text) {
        return TypedText.toSearchTerm(text)
                .codePoints()
                .limit(MAX_TERM_LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
