package org.chancery.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Suite.POSTGRES)
class PostgresServerIT {

    @Test
    @Requires(Tool.POSTGRESQL)
    void aCommitWaitsForItsReplicas() throws Exception {
        try (PostgresServer server = new PostgresServer();
                PostgresServer stays = server.replica()) {
            try (PostgresServer leaves = server.replica()) {
                server.confirmWith(2);
                ask(server, "create table kept as select 7 as number");
            }
            CompletableFuture<String> commit =
                    CompletableFuture.supplyAsync(() -> ask(server, "insert into kept values (8) returning number"));
            while (ask(server, "select count(*) from pg_stat_activity where wait_event = 'SyncRep'")
                    .equals("0")) {
                assertThat(commit).isNotDone();
                TimeUnit.MILLISECONDS.sleep(20);
            }

            try (PostgresServer comes = server.replica()) {
                assertThat(commit.get(1, TimeUnit.MINUTES)).isEqualTo("8");
                assertThat(ask(stays, "select min(number) from kept")).isEqualTo("7");
            }
        }
    }

    private static String ask(PostgresServer server, String statement) {
        try (Connection connection = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                Statement asked = connection.createStatement()) {
            if (!asked.execute(statement)) {
                return "";
            }
            try (ResultSet answer = asked.getResultSet()) {
                return answer.next() ? answer.getString(1) : "";
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
