package org.chancery.features.city.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.city.api.DeviceService;

/** Stores each device's tenancies after the first. Scoped to one transaction. */
record TenancyRepository(Connection connection) {

    static final int FIRST = 1;

    /** Returns whether the device was ever enrolled. */
    boolean deviceExists(String device) {
        return DeviceService.ID.matcher(device).matches()
                && Jdbc.exists(connection, "select ID_ from CH_DEVICE where ID_ = ?", device);
    }

    /** Returns the start time of each tenancy, by number. */
    SortedMap<Integer, Instant> findStartTimes(String device) {
        SortedMap<Integer, Instant> startTimes = new TreeMap<>();
        Jdbc.query(
                        connection,
                        "select NUMBER_, SINCE_ from CH_TENANCY where DEVICE_ = ?",
                        row -> Map.entry(row.getInt(1), Instant.ofEpochMilli(row.getLong(2))),
                        device)
                .forEach(one -> startTimes.put(one.getKey(), one.getValue()));
        return startTimes;
    }

    /** Returns the number of the latest tenancy. */
    int findLatest(String device) {
        SortedMap<Integer, Instant> startTimes = findStartTimes(device);
        return startTimes.isEmpty() ? FIRST : startTimes.lastKey();
    }

    /** Returns the row count. The table is append-only, so an unchanged count means unchanged rows. */
    int count() {
        return Jdbc.query(connection, "select count(*) from CH_TENANCY", row -> row.getInt(1))
                .getFirst();
    }

    /** Returns the device and number of every tenancy. */
    List<Map.Entry<String, Integer>> findAll() {
        return Jdbc.query(
                connection,
                "select DEVICE_, NUMBER_ from CH_TENANCY",
                row -> Map.entry(row.getString(1), row.getInt(2)));
    }

    void insert(String device, int number, Instant at) {
        Jdbc.update(
                connection,
                "insert into CH_TENANCY (DEVICE_, NUMBER_, SINCE_) values (?, ?, ?)",
                device,
                (long) number,
                at);
    }
}
