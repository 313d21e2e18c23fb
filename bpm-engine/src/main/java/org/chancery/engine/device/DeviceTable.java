package org.chancery.engine.device;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.Devices.Device;
import org.chancery.engine.casefile.Sql;

/** Accesses the device table within one transaction. */
record DeviceTable(Connection connection) {

    private static final String CONTAINS = " from CH_DEVICE where position(? in lower(ID_)) > 0";

    /** @param issue hash of the ticket under which its key was issued; empty once it is revoked */
    record Row(Device device, String issue, long change) {}

    Optional<Row> find(String id) {
        return rows("select * from CH_DEVICE where ID_ = ?", id).stream().findFirst();
    }

    List<Row> issued(String issue) {
        return rows("select * from CH_DEVICE where ISSUE_ = ? order by ID_", issue);
    }

    List<Row> changedAfter(long change) {
        return rows("select * from CH_DEVICE where CHANGE_ > ?", change);
    }

    List<Row> search(String text, int first, int count) {
        return rows("select *" + CONTAINS + " order by ID_ limit ? offset ?", lower(text), count, first);
    }

    long count(String text) {
        return Sql.ask(connection, "select count(*)" + CONTAINS, row -> row.getLong(1), lower(text))
                .getFirst();
    }

    long lastChange() {
        return Sql.ask(connection, "select max(CHANGE_) from CH_DEVICE", row -> row.getLong(1))
                .getFirst();
    }

    void put(Row row, boolean known) {
        Device device = row.device();
        Sql.change(
                connection,
                known
                        ? "update CH_DEVICE set GATEWAY_ = ?, KEYS_ = ?, ISSUE_ = ?, CHANGE_ = ?, BY_ = ?, AT_ = ?"
                                + " where ID_ = ?"
                        : "insert into CH_DEVICE (GATEWAY_, KEYS_, ISSUE_, CHANGE_, BY_, AT_, ID_)"
                                + " values (?, ?, ?, ?, ?, ?, ?)",
                device.gateway(),
                (long) device.keys(),
                row.issue(),
                row.change(),
                device.by(),
                device.at(),
                device.id());
    }

    private List<Row> rows(String sql, Object... values) {
        return Sql.ask(connection, sql, DeviceTable::read, values);
    }

    private static Row read(ResultSet row) throws SQLException {
        String issue = row.getString("ISSUE_");
        return new Row(
                new Device(
                        row.getString("ID_"),
                        row.getString("GATEWAY_"),
                        row.getInt("KEYS_"),
                        issue.isEmpty(),
                        row.getString("BY_"),
                        Instant.ofEpochMilli(row.getLong("AT_"))),
                issue,
                row.getLong("CHANGE_"));
    }

    private static String lower(String text) {
        return text.strip().replace("\0", "").toLowerCase(Locale.ROOT);
    }
}
