package org.chancery.engine.login;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Logins.Passkey;
import org.chancery.engine.Logins.Use;
import org.chancery.engine.casefile.Sql;

/**
 * Accesses {@code CH_PASSKEY}. Name and credential are encrypted together with the owner's subject key, so write access
 * to the database is not enough to add a passkey.
 */
record PasskeyTable(Connection connection, LoginSeals seals) {

    boolean has(String id) {
        return !Sql.ask(connection, "select 1 from CH_PASSKEY where ID_ = ?", row -> true, id)
                .isEmpty();
    }

    void add(Passkey passkey) {
        Sql.change(
                connection,
                "insert into CH_PASSKEY (ID_, PERSON_, SEALED_, ADDED_AT_, COUNT_) values (?, ?, ?, ?, ?)",
                passkey.id(),
                passkey.person(),
                seals.seal(passkey.person(), passkey.id(), passkey.name() + "\n" + passkey.credential()),
                passkey.added(),
                0L);
    }

    boolean remove(String person, String id) {
        return Sql.change(connection, "delete from CH_PASSKEY where ID_ = ? and PERSON_ = ?", id, person) > 0;
    }

    /** Records a use. Nodes may report out of order, but the counter never decreases. */
    void used(Use use) {
        Sql.change(
                connection,
                "update CH_PASSKEY set USED_AT_ = ?, COUNT_ = ? where ID_ = ? and COUNT_ <= ?",
                use.at(),
                use.count(),
                use.passkey(),
                use.count());
    }

    List<Passkey> of(String person) {
        return ask("select * from CH_PASSKEY where PERSON_ = ? order by ADDED_AT_, ID_", person);
    }

    Optional<Passkey> byId(String id) {
        return ask("select * from CH_PASSKEY where ID_ = ?", id).stream().findFirst();
    }

    private List<Passkey> ask(String sql, String value) {
        return Sql.ask(connection, sql, this::read, value).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Passkey> read(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        String person = row.getString("PERSON_");
        Instant added = Instant.ofEpochMilli(row.getLong("ADDED_AT_"));
        long count = row.getLong("COUNT_");
        Optional<Use> use = Sql.instant(row, "USED_AT_").map(at -> new Use(id, at, count));
        return seals.open(person, id, row.getBytes("SEALED_"))
                .map(text -> text.split("\n", 2))
                .map(parts -> new Passkey(id, person, parts[0], parts[1], added, use));
    }
}
