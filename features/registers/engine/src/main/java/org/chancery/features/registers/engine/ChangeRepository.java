package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses one register's change feed. Each stripe numbers the changes that are written under its lock, so its numbers
 * become visible in order and without gaps. A position is the count that has been read from each stripe.
 */
record ChangeRepository(Connection connection, String register) {

    record ChangedKeys(List<String> keys, String position) {}

    /** @param stripe one that the transaction has locked */
    void append(int stripe, List<String> keys) {
        if (keys.isEmpty()) {
            return;
        }
        String row = " where REGISTER_ = ? and STRIPE_ = ?";
        long number = Jdbc.number(connection, "select CHANGES_ + 1 from CH_REGISTER_LOCK" + row, register, stripe);
        Jdbc.update(connection, "update CH_REGISTER_LOCK set CHANGES_ = ?" + row, number, register, stripe);
        Jdbc.update(
                connection,
                "insert into CH_REGISTER_CHANGE (REGISTER_, STRIPE_, NUMBER_, KEYS_) values (?, ?, ?, ?)",
                register,
                stripe,
                number,
                String.join("\n", keys));
    }

    /** Returns the position after the latest change. */
    String position() {
        return counts().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private List<Long> counts() {
        return Jdbc.query(
                connection,
                "select CHANGES_ from CH_REGISTER_LOCK where REGISTER_ = ? order by STRIPE_",
                row -> row.getLong(1),
                register);
    }

    /**
     * Returns the keys that steps have written or, if there are none, those of one batch of a load. A position that is
     * ahead of this node moves back, so that the newer changes are returned again when they arrive.
     */
    ChangedKeys findAfter(String position, int maxSteps) {
        String[] read = position.isEmpty() ? new String[0] : position.split(" ");
        List<Long> counts = counts();
        List<String> changes = new ArrayList<>();
        StringJoiner next = new StringJoiner(" ");
        for (int stripe = 0; stripe < counts.size(); stripe++) {
            long from = stripe < read.length ? Long.parseLong(read[stripe]) : 0;
            int limit = stripe == EntryRepository.LOAD_STRIPE ? 1 : maxSteps;
            long until = Math.min(counts.get(stripe), from + Math.max(0, limit - changes.size()));
            if (from < until) {
                changes.addAll(Jdbc.strings(
                        connection,
                        "select KEYS_ from CH_REGISTER_CHANGE where REGISTER_ = ? and STRIPE_ = ? and NUMBER_ > ?"
                                + " and NUMBER_ <= ?",
                        register,
                        stripe,
                        from,
                        until));
            }
            next.add(Long.toString(until));
        }
        return new ChangedKeys(
                changes.stream().flatMap(String::lines).distinct().toList(), next.toString());
    }
}
