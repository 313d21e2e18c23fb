package org.chancery.engine.login;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Logins.Entry;
import org.chancery.engine.Logins.Guest;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.Logins.Seen;
import org.chancery.engine.Logins.Way;
import org.chancery.engine.casefile.Sql;

/** Accesses the append-only table {@code CH_LOGIN} and {@code CH_LOGIN_GUEST}. */
record LoginTable(Connection connection, LoginSeals seals) {

    boolean has(String report) {
        return exists("select 1 from CH_LOGIN where ID_ = ?", id(report, 0));
    }

    boolean hasEnded(String login) {
        return !login.isEmpty() && exists("select 1 from CH_LOGIN where LOGIN_ = ? and OUTCOME_ <> 'SIGNED_IN'", login);
    }

    void add(Report report) {
        for (int place = 0; place < report.entries().size(); place++) {
            Entry entry = report.entries().get(place);
            String id = id(report.id(), place);
            Sql.change(
                    connection,
                    "insert into CH_LOGIN (ID_, AT_, NODE_, WAY_, OUTCOME_, PERSON_, NETWORK_, LOGIN_, TIMES_)"
                            + " values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    id,
                    entry.at(),
                    report.node(),
                    entry.way(),
                    entry.outcome(),
                    entry.person(),
                    seals.seal(entry.person(), id, entry.network()),
                    entry.login(),
                    entry.times());
        }
        report.guests().forEach(this::keep);
    }

    private void keep(Guest guest) {
        if (guest(guest.person()).filter(guest.account()::equals).isPresent()) {
            return;
        }
        byte[] sealed = seals.seal(guest.person(), guest.person(), guest.account());
        String update = "update CH_LOGIN_GUEST set ACCOUNT_ = ? where PERSON_ = ?";
        if (Sql.change(connection, update, sealed, guest.person()) == 0) {
            Sql.change(
                    connection, "insert into CH_LOGIN_GUEST (PERSON_, ACCOUNT_) values (?, ?)", guest.person(), sealed);
        }
    }

    Optional<String> guest(String person) {
        return Sql.ask(
                        connection,
                        "select ACCOUNT_ from CH_LOGIN_GUEST where PERSON_ = ?",
                        row -> row.getBytes(1),
                        person)
                .stream()
                .findFirst()
                .flatMap(ciphertext -> seals.open(person, person, ciphertext));
    }

    List<Seen> page(Optional<String> person, boolean failuresOnly, int first, int count) {
        String sql = "select * from CH_LOGIN where 1 = 1"
                + (person.isPresent() ? " and PERSON_ = ?" : "")
                + (failuresOnly ? " and OUTCOME_ in ('REFUSED', 'BLOCKED')" : "")
                + " order by AT_ desc, ID_ desc offset " + first + " rows fetch first " + count + " rows only";
        return Sql.ask(connection, sql, this::read, person.stream().toArray());
    }

    private Seen read(ResultSet row) throws SQLException {
        String person = row.getString("PERSON_");
        return new Seen(
                row.getString("NODE_"),
                new Entry(
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        Way.valueOf(row.getString("WAY_")),
                        Outcome.valueOf(row.getString("OUTCOME_")),
                        person,
                        seals.open(person, row.getString("ID_"), row.getBytes("NETWORK_"))
                                .orElse(""),
                        row.getString("LOGIN_"),
                        row.getLong("TIMES_")));
    }

    private boolean exists(String sql, String value) {
        return !Sql.ask(connection, sql, row -> true, value).isEmpty();
    }

    private static String id(String report, int place) {
        return report + "/" + (1000 + place); // fixed width, so ids sort in insertion order
    }
}
