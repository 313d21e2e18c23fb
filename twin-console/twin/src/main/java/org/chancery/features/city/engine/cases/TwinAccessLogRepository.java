package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.city.api.CityCaseService.Access;

/** Stores which case read which attributes of an entity, and for what purpose. */
record TwinAccessLogRepository(Connection connection) {

    void insert(String job, String entity, Access access) {
        Jdbc.update(
                connection,
                "insert into CH_TWIN_ACCESS (JOB_, CASE_, ENTITY_, PURPOSE_, ATTRIBUTES_, AT_) values (?, ?, ?, ?, ?, ?)",
                job,
                access.caseNumber(),
                entity,
                access.purpose(),
                String.join(" ", access.attributes()),
                access.at());
    }

    List<Access> findByEntity(String entity, int limit) {
        return Jdbc.query(
                connection,
                "select CASE_, PURPOSE_, ATTRIBUTES_, AT_ from CH_TWIN_ACCESS where ENTITY_ = ? order by AT_ desc limit ?",
                row -> new Access(
                        row.getString(1),
                        row.getString(2),
                        List.of(row.getString(3).split(" ")),
                        Instant.ofEpochMilli(row.getLong(4))),
                entity,
                limit);
    }
}
