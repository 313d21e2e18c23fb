package org.chancery.engine.login;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.account.LoginService.Passkey;
import org.chancery.engine.api.account.LoginService.PasskeyUse;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_PASSKEY}. Name and credential are encrypted together with the owner's subject key, so write access
 * to the database is not enough to add a passkey.
 */
record PasskeyRepository(Connection connection, LoginCipher cipher) {

    boolean exists(String id) {
        return Jdbc.exists(connection, "select 1 from CH_PASSKEY where ID_ = ?", id);
    }

    void add(Passkey passkey) {
        Jdbc.update(
                connection,
                "insert into CH_PASSKEY (ID_, PERSON_, CIPHERTEXT_, ADDED_AT_, COUNT_) values (?, ?, ?, ?, ?)",
                passkey.id(),
                passkey.person(),
                cipher.encrypt(passkey.person(), passkey.id(), passkey.name() + "\n" + passkey.credential()),
                passkey.added(),
                0L);
    }

    boolean remove(String person, String id) {
        return Jdbc.update(connection, "delete from CH_PASSKEY where ID_ = ? and PERSON_ = ?", id, person) > 0;
    }

    /** Records a use. Nodes may report out of order, but the counter never decreases. */
    void recordUse(PasskeyUse use) {
        Jdbc.update(
                connection,
                "update CH_PASSKEY set USED_AT_ = ?, COUNT_ = ? where ID_ = ? and COUNT_ <= ?",
                use.at(),
                use.count(),
                use.passkey(),
                use.count());
    }

    List<Passkey> findByPerson(String person) {
        return query("select * from CH_PASSKEY where PERSON_ = ? order by ADDED_AT_, ID_", person);
    }

    Optional<Passkey> findById(String id) {
        return query("select * from CH_PASSKEY where ID_ = ?", id).stream().findFirst();
    }

    private List<Passkey> query(String sql, String value) {
        return Jdbc.query(connection, sql, this::mapRow, value).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Passkey> mapRow(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        String person = row.getString("PERSON_");
        Instant added = Instant.ofEpochMilli(row.getLong("ADDED_AT_"));
        long count = row.getLong("COUNT_");
        Optional<PasskeyUse> use = Jdbc.instant(row, "USED_AT_").map(at -> new PasskeyUse(id, at, count));
        return cipher.decrypt(person, id, row.getBytes("CIPHERTEXT_"))
                .map(text -> text.split("\n", 2))
                .map(parts -> new Passkey(id, person, parts[0], parts[1], added, use));
    }
}
