package org.chancery.features.access.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_ACCESS_POLICY} within one transaction of the main shard. */
record PolicyRepository(Connection connection) {

    private static final int MAX_CACHED = 200;
    private static final Map<List<String>, AccessPolicy> PARSED = new ConcurrentHashMap<>();

    /** @param register empty for the data of the service's cases */
    AccessPolicy get(String register, String service) {
        return Jdbc.first(
                        connection,
                        "select * from CH_ACCESS_POLICY where TARGET_ = ?",
                        PolicyRepository::read,
                        AccessPolicy.target(register, service))
                .orElse(AccessPolicy.DEFAULT);
    }

    List<AccessPolicy> findAll() {
        return Jdbc.query(connection, "select * from CH_ACCESS_POLICY order by TARGET_", PolicyRepository::read);
    }

    void deleteByProcess(String process) {
        Jdbc.strings(connection, "select TARGET_ from CH_ACCESS_POLICY where PROCESS_ = ?", process)
                .forEach(this::delete);
    }

    private void delete(String target) {
        Jdbc.update(connection, "delete from CH_ACCESS_POLICY where TARGET_ = ?", target);
    }

    void save(String process, String file, String dmn) {
        AccessPolicy policy = AccessPolicy.parse(file, dmn);
        String target = AccessPolicy.target(policy.register(), policy.service());
        delete(target);
        Jdbc.update(
                connection,
                "insert into CH_ACCESS_POLICY (TARGET_, PROCESS_, FILE_, DMN_) values (?, ?, ?, ?)",
                target,
                process,
                file,
                dmn);
    }

    private static AccessPolicy read(ResultSet row) throws SQLException {
        if (PARSED.size() > MAX_CACHED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(
                List.of(row.getString("FILE_"), row.getString("DMN_")),
                texts -> AccessPolicy.parse(texts.getFirst(), texts.getLast()));
    }
}
