package org.chancery.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.Devices;
import org.chancery.engine.casefile.Sql;

/** Stores each device's tenancies after the first. Scoped to one transaction. */
record TenancyTable(Connection connection) {

    static final int FIRST = 1;

    /** Returns whether the device was ever enrolled. */
    boolean knows(String device) {
        return Devices.ID.matcher(device).matches()
                && !Sql.ask(connection, "select ID_ from CH_DEVICE where ID_ = ?", row -> true, device)
                        .isEmpty();
    }

    /** Returns the start time of each tenancy, by number. */
    SortedMap<Integer, Instant> of(String device) {
        SortedMap<Integer, Instant> begun = new TreeMap<>();
        Sql.ask(
                        connection,
                        "select NUMBER_, SINCE_ from CH_TENANCY where DEVICE_ = ?",
                        row -> Map.entry(row.getInt(1), Instant.ofEpochMilli(row.getLong(2))),
                        device)
                .forEach(one -> begun.put(one.getKey(), one.getValue()));
        return begun;
    }

    /** Returns the number of the latest tenancy. */
    int last(String device) {
        SortedMap<Integer, Instant> begun = of(device);
        return begun.isEmpty() ? FIRST : begun.lastKey();
    }

    /** Returns the row count. The table is append-only, so an unchanged count means unchanged rows. */
    int count() {
        return Sql.ask(connection, "select count(*) from CH_TENANCY", row -> row.getInt(1))
                .getFirst();
    }

    /** Returns the device and number of every tenancy. */
    List<Map.Entry<String, Integer>> all() {
        return Sql.ask(
                connection,
                "select DEVICE_, NUMBER_ from CH_TENANCY",
                row -> Map.entry(row.getString(1), row.getInt(2)));
    }

    void begin(String device, int number, Instant at) {
        Sql.change(
                connection,
                "insert into CH_TENANCY (DEVICE_, NUMBER_, SINCE_) values (?, ?, ?)",
                device,
                (long) number,
                at);
    }
}
