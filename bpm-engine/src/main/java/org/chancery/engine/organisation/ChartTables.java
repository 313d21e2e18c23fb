package org.chancery.engine.organisation;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_DEPARTMENT} and {@code CH_POSITION} in the current transaction. */
public record ChartTables(Connection connection) {

    public List<Department> departments() {
        return Sql.ask(
                connection,
                "select CODE_, ORG_, NAME_, JURISDICTIONS_ from CH_DEPARTMENT order by CODE_",
                row -> new Department(
                        row.getString(1), row.getString(2), row.getString(3), Codes.parted(row.getString(4))));
    }

    public List<Position> positions() {
        return Sql.ask(
                connection,
                "select CODE_, DEPARTMENT_, NAME_, GROUPS_, JURISDICTIONS_ from CH_POSITION order by CODE_",
                row -> new Position(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        Codes.parted(row.getString(4)),
                        Codes.parted(row.getString(5))));
    }

    public void put(Department department) {
        removeDepartment(department.code());
        Sql.change(
                connection,
                "insert into CH_DEPARTMENT (CODE_, ORG_, NAME_, JURISDICTIONS_) values (?, ?, ?, ?)",
                department.code(),
                department.organisation(),
                department.name().strip(),
                Codes.joined(department.jurisdictions()));
    }

    public void put(Position position) {
        removePosition(position.code());
        Sql.change(
                connection,
                "insert into CH_POSITION (CODE_, DEPARTMENT_, NAME_, GROUPS_, JURISDICTIONS_) values (?, ?, ?, ?, ?)",
                position.code(),
                position.department(),
                position.name().strip(),
                Codes.joined(position.groups()),
                Codes.joined(position.jurisdictions()));
    }

    /** @return false if there is none */
    public boolean removeDepartment(String code) {
        return Sql.change(connection, "delete from CH_DEPARTMENT where CODE_ = ?", code) > 0;
    }

    /** @return false if there is none */
    public boolean removePosition(String code) {
        return Sql.change(connection, "delete from CH_POSITION where CODE_ = ?", code) > 0;
    }
}
