package org.chancery.engine.organisation;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.api.account.OrganisationService.Department;
import org.chancery.engine.api.account.OrganisationService.Position;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_DEPARTMENT} and {@code CH_POSITION} in the current transaction. */
public record OrgChartRepository(Connection connection) {

    public List<Department> departments() {
        return Jdbc.query(
                connection,
                "select CODE_, ORG_, NAME_, JURISDICTIONS_ from CH_DEPARTMENT order by CODE_",
                row -> new Department(
                        row.getString(1), row.getString(2), row.getString(3), CodeListCodec.split(row.getString(4))));
    }

    public List<Position> positions() {
        return Jdbc.query(
                connection,
                "select CODE_, DEPARTMENT_, NAME_, GROUPS_, JURISDICTIONS_ from CH_POSITION order by CODE_",
                row -> new Position(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        CodeListCodec.split(row.getString(4)),
                        CodeListCodec.split(row.getString(5))));
    }

    public void put(Department department) {
        removeDepartment(department.code());
        Jdbc.update(
                connection,
                "insert into CH_DEPARTMENT (CODE_, ORG_, NAME_, JURISDICTIONS_) values (?, ?, ?, ?)",
                department.code(),
                department.organisation(),
                department.name().strip(),
                CodeListCodec.join(department.jurisdictions()));
    }

    public void put(Position position) {
        removePosition(position.code());
        Jdbc.update(
                connection,
                "insert into CH_POSITION (CODE_, DEPARTMENT_, NAME_, GROUPS_, JURISDICTIONS_) values (?, ?, ?, ?, ?)",
                position.code(),
                position.department(),
                position.name().strip(),
                CodeListCodec.join(position.groups()),
                CodeListCodec.join(position.jurisdictions()));
    }

    /** @return false if there is none */
    public boolean removeDepartment(String code) {
        return Jdbc.update(connection, "delete from CH_DEPARTMENT where CODE_ = ?", code) > 0;
    }

    /** @return false if there is none */
    public boolean removePosition(String code) {
        return Jdbc.update(connection, "delete from CH_POSITION where CODE_ = ?", code) > 0;
    }
}
