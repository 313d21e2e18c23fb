package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import org.chancery.engine.api.node.EngineConfig.Database.Postgres;
import org.chancery.engine.api.node.EngineConfig.Database.UnusableException;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.recovery.PostgresRequirements.Server;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an unsuitable PostgreSQL database is rejected with the reason and a remedy. */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class PostgresRequirementsIT {

    private static void execute(Postgres database, String... statements) throws SQLException {
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static void assertRejected(Postgres database, String... why) {
        assertThatThrownBy(() -> prepare(database))
                .isInstanceOf(UnusableException.class)
                .hasMessageContainingAll(why)
                .hasMessageContainingAll(database.url(), "Nothing was started or changed.");
    }

    private static void prepare(Postgres database) {
        NodeDatabase.prepare(
                        database,
                        opened -> new GenesisInitializer(new SchemaInstaller())
                                .prepare(
                                        "node",
                                        opened,
                                        new InMemoryLedger(),
                                        Clock.systemUTC(),
                                        CommitFailpoints.NONE,
                                        0))
                .database()
                .close();
    }

    @Test
    void oldServerAndOneThatOnlyFollowsAreRejected() {
        assertThat(new Server(15_00_00, "UTF8", false).findProblem()).isEmpty();
        assertThat(new Server(14_00_11, "UTF8", false).findProblem())
                .hasValueSatisfying(why -> assertThat(why).contains("PostgreSQL 14;", "15 or newer"));
        assertThat(new Server(17_00_02, "UTF8", true).findProblem())
                .hasValueSatisfying(why -> assertThat(why).contains("read-only replica"));
    }

    @Test
    void missingOrWronglyEncodedDatabaseIsRejected() throws Exception {
        Postgres database = DatabaseFixture.empty();
        execute(database, "create database latin encoding 'SQL_ASCII' locale 'C' template template0");
        assertRejected(databaseNamed("latin"), "encoding is SQL_ASCII", "UTF8");
        assertRejected(databaseNamed("nobodys"), "\"nobodys\" does not exist");
    }

    private static Postgres databaseNamed(String name) {
        return new Postgres(DatabaseFixture.server().url(name), PostgresServer.USER, "");
    }

    @Test
    void userWithoutCreatePrivilegeIsRejected() throws Exception {
        Postgres database = DatabaseFixture.empty();
        execute(database, "create role guest login");
        assertRejected(new Postgres(database.url(), "guest", ""), "permission denied");
    }

    @Test
    void tablesOfOthersAreLeftAloneAndNotTakenForOnesOwn() throws Exception {
        Postgres database = DatabaseFixture.empty();
        execute(database, "create table SPATIAL_REF_SYS (SRID integer)", "create table ACT_RU_TASK (ID_ varchar(64))");
        assertRejected(database, "another application", "ACT_RU_TASK", "use an empty database");
        execute(database, "drop table ACT_RU_TASK");
        prepare(database);
        prepare(database);
        execute(database, "select * from SPATIAL_REF_SYS", "alter table CH_CASE add column NOTE_ varchar(9)");
        assertRejected(database, "its table CH_CASE", "drop the database");
    }
}
