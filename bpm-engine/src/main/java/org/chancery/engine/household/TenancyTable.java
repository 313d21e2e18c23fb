package org.chancery.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.Devices;
import org.chancery.engine.casefile.Sql;

/** The tenancies that have begun after devices' first, within one transaction. */
record TenancyTable(Connection connection) {

    static final int FIRST = 1;

    /** Whether it is enrolled, or ever was. */
    boolean knows(String device) {
        return Devices.ID.matcher(device).matches()
                && !Sql.ask(connection, "select ID_ from CH_DEVICE where ID_ = ?", row -> true, device)
                        .isEmpty();
    }

    /** When each began, by number. */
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

    /** The one that began last. */
    int last(String device) {
        SortedMap<Integer, Instant> begun = of(device);
        return begun.isEmpty() ? FIRST : begun.lastKey();
    }

    /** Rows are only ever added: as long as this stays the same, so do they. */
    int count() {
        return Sql.ask(connection, "select count(*) from CH_TENANCY", row -> row.getInt(1))
                .getFirst();
    }

    /** Device and number of each. */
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
