package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.h2.H2ConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan skips the tables that have not changed, and no way of changing one escapes it. */
class VerifiedTablesTest {

    @TempDir
    private Path directory;

    private final VerifiedTables verified = new VerifiedTables();
    private GatedEngineFixture node;
    private LedgerStateStore state;

    @BeforeEach
    void scanOnce() throws Exception {
        InMemoryLedger ledger = new InMemoryLedger();
        HikariDataSource database = H2ConnectionPool.open(directory);
        node = new GatedEngineFixture(ledger, database, RandomRowWriter.TABLES, CommitFailpoints.NONE);
        state = LedgerStateStore.open(ledger, node.gate.schema(), database, Optional.empty());
        run(node.gated, "insert into CH_ANY (ID_, N_) values ('a', 1)");
        run(database, "checkpoint");
        state.advanceTo(ledger.head().size());
        openAllConnections(database);
        assertThat(scan()).isEmpty();
    }

    /** H2 counts the settings of a new connection as a schema change, after which nothing is skipped. */
    private static void openAllConnections(HikariDataSource database) throws SQLException {
        List<Connection> connections = new ArrayList<>();
        while (connections.size() < database.getMaximumPoolSize()) {
            connections.add(database.getConnection());
        }
        for (Connection connection : connections) {
            connection.close();
        }
    }

    @AfterEach
    void stop() {
        state.close();
        node.close();
    }

    @Test
    void onlyChangedTablesAreReadAgain() throws SQLException {
        assertThat(isSkipped("CH_ANY")).isTrue();

        run(node.gated, "update CH_ANY set N_ = 2 where ID_ = 'a'");
        run(node.database, "checkpoint");

        assertThat(isSkipped("CH_ANY")).isFalse();
        assertThat(isSkipped("CH_CASE")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update CH_ANY set N_ = 2",
                "insert into CH_ANY (ID_, N_) values ('b', 1)",
                "delete from CH_ANY",
                "truncate table CH_ANY",
                "alter table CH_ANY add column X_ int",
                "drop table CH_ANY",
                "alter table CH_ANY rename to CH_OLD; create view CH_ANY as select * from CH_OLD where false"
            })
    void editIsFoundInEveryLaterScan(String sql) throws SQLException {
        run(node.database, sql);

        assertThat(scan()).anyMatch(name -> name.startsWith("CH_ANY"));
        assertThat(scan()).anyMatch(name -> name.startsWith("CH_ANY"));
    }

    @Test
    void editThatCommitsAfterAScanIsFound() throws SQLException {
        try (Connection connection = node.database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("update CH_ANY set N_ = 2");
            assertThat(scan()).isEmpty();
            connection.commit();
        }

        assertThat(scan()).containsExactly("CH_ANY a");
    }

    @Test
    void nothingIsSkippedOnceAByteOfTheFileWasChanged() throws SQLException, IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("engine.mv.db").toFile(), "rw")) {
            file.seek(file.length() / 2);
            int original = file.read();
            file.seek(file.length() / 2);
            file.write(~original);
            assertThat(isSkipped("CH_CASE")).isFalse();

            file.seek(file.length() / 2);
            file.write(original);
        }

        scan();
        assertThat(isSkipped("CH_CASE"))
                .as("H2 may have cached the changed byte")
                .isFalse();
    }

    private boolean isSkipped(String table) throws SQLException {
        verified.refresh(node.database, state);
        return verified.contains(table);
    }

    private List<String> scan() throws SQLException {
        verified.refresh(node.database, state);
        var reader = new AlignedSnapshotReader(node.database, node.gate.appliedLeaves(), state);
        IntegrityScan scan = new IntegrityScan(reader, state, verified);
        boolean more = true;
        while (more) {
            more = scan.next();
        }
        return scan.findings().loggableNames();
    }

    private static void run(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.executeUpdate(sql);
            connection.commit();
        }
    }
}
