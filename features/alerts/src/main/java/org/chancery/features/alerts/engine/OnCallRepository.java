package org.chancery.features.alerts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.alerts.OnCallService.Delivery;
import org.chancery.features.alerts.OnCallService.Level;
import org.chancery.features.alerts.OnCallService.NoticeKey;
import org.chancery.features.alerts.OnCallService.Shift;

/** Accesses {@code CH_ON_CALL_SHIFT} and {@code CH_ALERT_DELIVERY} within one transaction. */
record OnCallRepository(Connection connection) {

    /** Returns all shifts by id, earliest first. */
    Map<String, Shift> findShifts() {
        Map<String, Shift> shifts = new LinkedHashMap<>();
        Jdbc.query(
                        connection,
                        "select * from CH_ON_CALL_SHIFT order by FROM_, LEVEL_ desc, ID_",
                        row -> Map.entry(
                                row.getString("ID_"),
                                new Shift(
                                        row.getString("PERSON_"),
                                        Level.valueOf(row.getString("LEVEL_")),
                                        Instant.ofEpochMilli(row.getLong("FROM_")),
                                        Instant.ofEpochMilli(row.getLong("UNTIL_")))))
                .forEach(entry -> shifts.put(entry.getKey(), entry.getValue()));
        return shifts;
    }

    void insertShift(Shift shift) {
        Jdbc.update(
                connection,
                "insert into CH_ON_CALL_SHIFT (ID_, PERSON_, LEVEL_, FROM_, UNTIL_) values (?, ?, ?, ?, ?)",
                UUID.randomUUID().toString(),
                shift.person(),
                shift.level(),
                shift.from(),
                shift.until());
    }

    void deleteShift(String id) {
        Jdbc.update(connection, "delete from CH_ON_CALL_SHIFT where ID_ = ?", id);
    }

    List<Delivery> findDeliveries(String alert) {
        return Jdbc.query(
                connection,
                "select * from CH_ALERT_DELIVERY where ALERT_ = ? order by AT_, ORDINAL_, PERSON_",
                row -> new Delivery(
                        new NoticeKey(alert, row.getInt("ORDINAL_"), row.getString("PERSON_")),
                        Instant.ofEpochMilli(row.getLong("AT_"))),
                alert);
    }

    boolean isDelivered(NoticeKey key) {
        return Jdbc.number(
                        connection,
                        "select count(*) from CH_ALERT_DELIVERY where ALERT_ = ? and ORDINAL_ = ? and PERSON_ = ?",
                        key.alert(),
                        (long) key.step(),
                        key.recipient())
                > 0;
    }

    void insertDelivery(NoticeKey key, Instant at) {
        Jdbc.update(
                connection,
                "insert into CH_ALERT_DELIVERY (ALERT_, ORDINAL_, PERSON_, AT_) values (?, ?, ?, ?)",
                key.alert(),
                (long) key.step(),
                key.recipient(),
                at);
    }
}
