package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.h2.H2Directory;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a database is closed if preparing it fails, on both the first attempt and the retry. */
class NodeDatabaseTest {

    @TempDir
    private Path directory;

    private final List<HikariDataSource> opened = new ArrayList<>();

    private void prepare(Exception first, Exception then) {
        NodeDatabase.prepare(new EngineConfig.Database.H2(directory), database -> {
            opened.add((HikariDataSource) database);
            Exception now = opened.size() == 1 ? first : then;
            if (now instanceof SQLException sql) {
                throw sql;
            }
            throw (RuntimeException) now;
        });
    }

    @Test
    void databaseIsClosedOnEveryExitPath() {
        SQLException damaged = new SQLException("a page is damaged");
        assertThatThrownBy(() -> prepare(damaged, new IllegalStateException("no genesis")))
                .hasMessage("no genesis");
        assertThat(opened).hasSize(2).allMatch(HikariDataSource::isClosed);
        opened.clear();
        assertThatThrownBy(() -> prepare(damaged, new LedgerException.NoQuorum("nobody")))
                .isInstanceOf(EngineException.NoQuorum.class);
        assertThat(opened).hasSize(2).allMatch(HikariDataSource::isClosed);
        opened.clear();
        assertThatThrownBy(() -> prepare(damaged, damaged)).hasMessageContaining("a page is damaged");
        assertThat(opened).hasSize(2).allMatch(HikariDataSource::isClosed);
    }

    /** Otherwise a reader would keep the file open after shutdown and block the next start. */
    @Test
    void closeWaitsForReaders() throws Exception {
        EngineConfig.Database.H2 where = new EngineConfig.Database.H2(directory);
        HikariDataSource database = NodeDatabase.open(where);
        Connection reading = database.getConnection();
        Thread closing = Thread.ofPlatform().start(() -> NodeDatabase.close(database));
        closing.join(500);
        reading.close();
        closing.join();
        assertThat(new H2Directory(directory).isInUse()).isFalse();
        assertThat(new H2Directory(directory).wasClosedCleanly()).isTrue();
    }
}
