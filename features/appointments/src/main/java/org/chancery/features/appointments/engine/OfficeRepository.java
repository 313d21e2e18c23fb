package org.chancery.features.appointments.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.appointments.Office;

/** Accesses {@code CH_OFFICE}. An office is never deleted, because running cases and visits may still name it. */
record OfficeRepository(Connection connection) {

    static final String CHINESE = "zh-CN";
    static final String ENGLISH = "en";

    List<Office> findAll() {
        return Jdbc.query(connection, "select * from CH_OFFICE order by ID_", OfficeRepository::read);
    }

    Office require(String id) {
        return Jdbc.first(connection, "select * from CH_OFFICE where ID_ = ?", OfficeRepository::read, id)
                .orElseThrow(() -> new NotPermitted("visit.no-office", Map.of()));
    }

    /** Returns the main process of the pack that has declared the office. */
    Optional<String> findOwner(String id) {
        return Jdbc.first(connection, "select PROCESS_ from CH_OFFICE where ID_ = ?", row -> row.getString(1), id);
    }

    /** Ends counter visits at the offices of this process, until they are {@linkplain #save saved} again. */
    void retireAll(String process) {
        Jdbc.update(connection, "update CH_OFFICE set DECLARED_ = 0 where PROCESS_ = ? and DECLARED_ = 1", process);
    }

    void save(Office office, String process, String file) {
        String sql = findOwner(office.id()).isPresent()
                ? "update CH_OFFICE set DECLARED_ = 1, PROCESS_ = ?, FILE_ = ?, NAME_ZH_ = ?, NAME_EN_ = ?,"
                        + " ADDRESS_ZH_ = ?, ADDRESS_EN_ = ? where ID_ = ?"
                : "insert into CH_OFFICE (DECLARED_, PROCESS_, FILE_, NAME_ZH_, NAME_EN_, ADDRESS_ZH_, ADDRESS_EN_,"
                        + " ID_) values (1, ?, ?, ?, ?, ?, ?, ?)";
        Jdbc.update(
                connection,
                sql,
                process,
                file,
                office.names().get(CHINESE),
                office.names().get(ENGLISH),
                office.addresses().get(CHINESE),
                office.addresses().get(ENGLISH),
                office.id());
    }

    private static Office read(ResultSet row) throws SQLException {
        return OfficeParser.parse(
                row.getString("ID_"),
                row.getString("FILE_"),
                Map.of(CHINESE, row.getString("NAME_ZH_"), ENGLISH, row.getString("NAME_EN_")),
                Map.of(CHINESE, row.getString("ADDRESS_ZH_"), ENGLISH, row.getString("ADDRESS_EN_")),
                row.getInt("DECLARED_") == 1);
    }
}
