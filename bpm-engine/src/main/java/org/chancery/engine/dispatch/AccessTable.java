package org.chancery.engine.dispatch;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import org.chancery.engine.Dispatch.Access;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_TWIN_ACCESS}. */
record AccessTable(Connection connection) {

    void insert(String job, String entity, Access access) {
        Sql.change(
                connection,
                "insert into CH_TWIN_ACCESS (JOB_, CASE_, ENTITY_, PURPOSE_, ATTRIBUTES_, AT_) values (?, ?, ?, ?, ?, ?)",
                job,
                access.caseNumber(),
                entity,
                access.purpose(),
                String.join(" ", access.attributes()),
                access.at());
    }

    List<Access> of(String entity, int most) {
        return Sql.ask(
                connection,
                "select CASE_, PURPOSE_, ATTRIBUTES_, AT_ from CH_TWIN_ACCESS where ENTITY_ = ? order by AT_ desc limit ?",
                row -> new Access(
                        row.getString(1),
                        row.getString(2),
                        List.of(row.getString(3).split(" ")),
                        Instant.ofEpochMilli(row.getLong(4))),
                entity,
                most);
    }
}
