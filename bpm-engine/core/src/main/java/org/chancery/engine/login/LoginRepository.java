package org.chancery.engine.login;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Entry;
import org.chancery.engine.api.account.LoginService.FederatedAccount;
import org.chancery.engine.api.account.LoginService.NodeEntry;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.Report;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.MemberScope;

/** Accesses {@code CH_LOGIN} and {@code CH_FEDERATED_ACCOUNT}. */
record LoginRepository(Connection connection, LoginCipher cipher) {

    boolean containsReport(String report) {
        return exists("select 1 from CH_LOGIN where ID_ = ?", id(report, 0));
    }

    boolean hasStarted(String login, MemberScope scope) {
        return hasEntry(login, "OUTCOME_ = 'SIGNED_IN'", scope);
    }

    boolean hasEnded(String login, MemberScope scope) {
        return !login.isEmpty() && hasEntry(login, "OUTCOME_ <> 'SIGNED_IN'", scope);
    }

    /** What another organisation reports about a login counts for nothing. */
    private boolean hasEntry(String login, String outcome, MemberScope scope) {
        return exists(
                "select 1 from CH_LOGIN where LOGIN_ = ? and " + outcome + " and " + scope.ownNodeCondition("NODE_"),
                login);
    }

    void add(Report report) {
        for (int position = 0; position < report.entries().size(); position++) {
            Entry entry = report.entries().get(position);
            String id = id(report.id(), position);
            Jdbc.update(
                    connection,
                    "insert into CH_LOGIN (ID_, AT_, NODE_, AUTH_METHOD_, OUTCOME_, PERSON_, NETWORK_, LOGIN_, TIMES_)"
                            + " values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    id,
                    entry.at(),
                    report.node(),
                    entry.method(),
                    entry.outcome(),
                    entry.person(),
                    cipher.encrypt(entry.person(), id, entry.network()),
                    entry.login(),
                    entry.times());
        }
        report.federatedAccounts().forEach(this::saveFederatedAccount);
    }

    private void saveFederatedAccount(FederatedAccount guest) {
        if (findFederatedAccount(guest.person()).filter(guest.account()::equals).isPresent()) {
            return;
        }
        byte[] encrypted = cipher.encrypt(guest.person(), guest.person(), guest.account());
        String update = "update CH_FEDERATED_ACCOUNT set ACCOUNT_ = ? where PERSON_ = ?";
        if (Jdbc.update(connection, update, encrypted, guest.person()) == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_FEDERATED_ACCOUNT (PERSON_, ACCOUNT_) values (?, ?)",
                    guest.person(),
                    encrypted);
        }
    }

    Optional<String> findFederatedAccount(String person) {
        return Jdbc.first(
                        connection,
                        "select ACCOUNT_ from CH_FEDERATED_ACCOUNT where PERSON_ = ?",
                        row -> row.getBytes(1),
                        person)
                .flatMap(ciphertext -> cipher.decrypt(person, person, ciphertext));
    }

    List<NodeEntry> page(Optional<String> person, boolean failuresOnly, int first, int count) {
        String sql = "select * from CH_LOGIN where 1 = 1"
                + (person.isPresent() ? " and PERSON_ = ?" : "")
                + (failuresOnly ? " and OUTCOME_ in ('REFUSED', 'BLOCKED')" : "")
                + " order by AT_ desc, ID_ desc offset " + first + " rows fetch first " + count + " rows only";
        return Jdbc.query(connection, sql, this::mapRow, person.stream().toArray());
    }

    private NodeEntry mapRow(ResultSet row) throws SQLException {
        String person = row.getString("PERSON_");
        return new NodeEntry(
                row.getString("NODE_"),
                new Entry(
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        AuthMethod.valueOf(row.getString("AUTH_METHOD_")),
                        Outcome.valueOf(row.getString("OUTCOME_")),
                        person,
                        cipher.decrypt(person, row.getString("ID_"), row.getBytes("NETWORK_"))
                                .orElse(""),
                        row.getString("LOGIN_"),
                        row.getLong("TIMES_")));
    }

    private boolean exists(String sql, String value) {
        return Jdbc.exists(connection, sql, value);
    }

    private static String id(String report, int position) {
        return report + "/" + (1000 + position); // fixed width, so ids sort in insertion order
    }
}
