package org.chancery.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import org.chancery.engine.EngineConfig.Database.Postgres;
import org.chancery.engine.EngineConfig.Database.Unusable;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.replay.PostgresDemands.Server;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an unsuitable PostgreSQL database is rejected with the reason and a remedy. */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class PostgresDemandsIT {

    private static void on(Postgres database, String... statements) throws SQLException {
        try (Connection connection = TrialDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static void assertRefused(Postgres database, String... why) {
        assertThatThrownBy(() -> prepare(database))
                .isInstanceOf(Unusable.class)
                .hasMessageContainingAll(why)
                .hasMessageContainingAll(database.url(), "Nothing was started or changed.");
    }

    private static void prepare(Postgres database) {
        NodeDatabase.prepare(
                        database,
                        opened -> new Genesis(new SchemaScripts())
                                .prepare("node", opened, new InMemoryLedger(), Clock.systemUTC(), GateSteps.NONE, 0))
                .database()
                .close();
    }

    @Test
    void anOldServerAndOneThatOnlyFollowsAreRefused() {
        assertThat(new Server(15_00_00, "UTF8", false).unfit()).isEmpty();
        assertThat(new Server(14_00_11, "UTF8", false).unfit())
                .hasValueSatisfying(why -> assertThat(why).contains("PostgreSQL 14;", "15 or newer"));
        assertThat(new Server(17_00_02, "UTF8", true).unfit())
                .hasValueSatisfying(why -> assertThat(why).contains("read-only replica"));
    }

    @Test
    void aDatabaseOfAnotherEncodingOrOfNobodyIsRefused() throws Exception {
        Postgres database = TrialDatabase.empty();
        on(database, "create database latin encoding 'SQL_ASCII' locale 'C' template template0");
        assertRefused(at("latin"), "encoding is SQL_ASCII", "UTF8");
        assertRefused(at("nobodys"), "\"nobodys\" does not exist");
    }

    private static Postgres at(String name) {
        return new Postgres(TrialDatabase.server().url(name), PostgresServer.USER, "");
    }

    @Test
    void whoMayNotCreateTablesIsRefused() throws Exception {
        Postgres database = TrialDatabase.empty();
        on(database, "create role guest login");
        assertRefused(new Postgres(database.url(), "guest", ""), "permission denied");
    }

    @Test
    void tablesOfOthersAreLeftAloneAndNotTakenForOnesOwn() throws Exception {
        Postgres database = TrialDatabase.empty();
        on(database, "create table SPATIAL_REF_SYS (SRID integer)", "create table ACT_RU_TASK (ID_ varchar(64))");
        assertRefused(database, "another application", "ACT_RU_TASK", "use an empty database");
        on(database, "drop table ACT_RU_TASK");
        prepare(database);
        prepare(database);
        on(database, "select * from SPATIAL_REF_SYS", "alter table CH_CASE add column NOTE_ varchar(9)");
        assertRefused(database, "its table CH_CASE", "drop the database");
    }
}
