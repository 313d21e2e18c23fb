package org.chancery.features.city.engine.device;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.city.api.DeviceService.Device;

/** Accesses the device table within one transaction. */
record DeviceRepository(Connection connection) {

    private static final String CONTAINS = " from CH_DEVICE where position(? in lower(ID_)) > 0";

    /** @param ticketHash hash of the ticket under which its key was issued; empty once it is revoked */
    record Row(Device device, String ticketHash, long change) {}

    Optional<Row> find(String id) {
        return query("select * from CH_DEVICE where ID_ = ?", id).stream().findFirst();
    }

    List<Row> findByTicketHash(String ticketHash) {
        return query("select * from CH_DEVICE where ISSUE_ = ? order by ID_", ticketHash);
    }

    List<Row> findChangedAfter(long change) {
        return query("select * from CH_DEVICE where CHANGE_ > ?", change);
    }

    List<Row> search(String text, int first, int count) {
        return query("select *" + CONTAINS + " order by ID_ limit ? offset ?", normalize(text), count, first);
    }

    long count(String text) {
        return Jdbc.number(connection, "select count(*)" + CONTAINS, normalize(text));
    }

    long lastChange() {
        return Jdbc.number(connection, "select max(CHANGE_) from CH_DEVICE");
    }

    void save(Row row, boolean exists) {
        Device device = row.device();
        Jdbc.update(
                connection,
                exists
                        ? "update CH_DEVICE set GATEWAY_ = ?, KEYS_ = ?, ISSUE_ = ?, CHANGE_ = ?, BY_ = ?, AT_ = ?"
                                + " where ID_ = ?"
                        : "insert into CH_DEVICE (GATEWAY_, KEYS_, ISSUE_, CHANGE_, BY_, AT_, ID_)"
                                + " values (?, ?, ?, ?, ?, ?, ?)",
                device.gateway(),
                (long) device.keys(),
                row.ticketHash(),
                row.change(),
                device.by(),
                device.at(),
                device.id());
    }

    private List<Row> query(String sql, Object... values) {
        return Jdbc.query(connection, sql, DeviceRepository::mapRow, values);
    }

    private static Row mapRow(ResultSet row) throws SQLException {
        String ticketHash = row.getString("ISSUE_");
        return new Row(
                new Device(
                        row.getString("ID_"),
                        row.getString("GATEWAY_"),
                        row.getInt("KEYS_"),
                        ticketHash.isEmpty(),
                        row.getString("BY_"),
                        Instant.ofEpochMilli(row.getLong("AT_"))),
                ticketHash,
                row.getLong("CHANGE_"));
    }

    private static String normalize(String text) {
        return text.strip().replace("\0", "").toLowerCase(Locale.ROOT);
    }
}
