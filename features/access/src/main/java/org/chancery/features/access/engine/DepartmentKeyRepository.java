package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_DEPARTMENT_KEY} within one transaction. */
record DepartmentKeyRepository(Connection connection) {

    Optional<String> find(String department) {
        return Jdbc.first(
                connection,
                "select PUBLIC_KEY_ from CH_DEPARTMENT_KEY where DEPARTMENT_ = ?",
                row -> row.getString(1),
                department);
    }

    void save(String department, String publicKey) {
        Jdbc.update(
                connection,
                find(department).isPresent()
                        ? "update CH_DEPARTMENT_KEY set PUBLIC_KEY_ = ? where DEPARTMENT_ = ?"
                        : "insert into CH_DEPARTMENT_KEY (PUBLIC_KEY_, DEPARTMENT_) values (?, ?)",
                publicKey,
                department);
    }
}
