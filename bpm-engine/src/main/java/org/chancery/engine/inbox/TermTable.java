package org.chancery.engine.inbox;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.casefile.Sql;

/**
 * The table {@code CH_TERM}: the public texts of cases, as a search compares them. It holds nothing that the engine's
 * variables do not, and so nothing personal (I6).
 */
final class TermTable {

    /** In code points; PostgreSQL refuses long keys. Longer texts are told apart by their beginning. */
    private static final int LONGEST = 100;

    /** A field of the case with this root process instance. */
    record Hit(String rootId, String field) {}

    private final Connection connection;

    TermTable(Connection connection) {
        this.connection = connection;
    }

    /**
     * Whoever writes a case's terms has its row first, so that no two insert the same.
     *
     * @return when it was filed; empty while that is being done
     */
    Optional<Instant> lock(String rootId) {
        return Sql.ask(
                        connection,
                        "select STARTED_AT_ from CH_CASE where ROOT_ID_ = ? for update",
                        row -> Instant.ofEpochMilli(row.getLong(1)),
                        rootId)
                .stream()
                .findFirst();
    }

    /** @param text empty if the field has none any more */
    void put(String rootId, String field, String text, Instant filed) {
        String term = term(text);
        String row = " where ROOT_ID_ = ? and FIELD_ = ?";
        if (term.isEmpty()) {
            Sql.change(connection, "delete from CH_TERM" + row, rootId, field);
        } else if (Sql.change(connection, "update CH_TERM set TERM_ = ?" + row, term, rootId, field) == 0) {
            Sql.change(
                    connection,
                    "insert into CH_TERM (ROOT_ID_, FIELD_, TERM_, FILED_AT_) values (?, ?, ?, ?)",
                    rootId,
                    field,
                    term,
                    filed);
        }
    }

    /** Where just this text stands, the newest cases first. The order is the index's, so nothing is sorted. */
    List<Hit> find(String text, int most) {
        return Sql.ask(
                connection,
                "select ROOT_ID_, FIELD_ from CH_TERM where TERM_ = ? order by TERM_, FILED_AT_ desc"
                        + " fetch first ? rows only",
                row -> new Hit(row.getString(1), row.getString(2)),
                term(text),
                most);
    }

    private static String term(String text) {
        return Search.plain(text)
                .codePoints()
                .limit(LONGEST)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
