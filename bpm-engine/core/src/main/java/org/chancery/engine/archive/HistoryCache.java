package org.chancery.engine.archive;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.operaton.SharedMappingsEngineConfiguration;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageApplier;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.ProcessEngines;
import org.operaton.bpm.engine.impl.interceptor.Command;

/**
 * A temporary H2 database with the history of some root process instances, and an engine that queries it. Its file is
 * encrypted with a key that is never stored. Not thread-safe.
 */
final class HistoryCache implements AutoCloseable {

    private static final List<String> TABLES = List.of(
            "ACT_HI_PROCINST",
            "ACT_HI_ACTINST",
            "ACT_HI_TASKINST",
            "ACT_HI_VARINST",
            "ACT_HI_DETAIL",
            "ACT_HI_IDENTITYLINK",
            "ACT_HI_INCIDENT",
            "ACT_HI_JOB_LOG",
            "ACT_HI_EXT_TASK_LOG",
            "ACT_HI_OP_LOG",
            "ACT_GE_BYTEARRAY");

    private final Optional<Path> directory;
    private final HikariDataSource database;
    private final Connection writer;
    private final SharedMappingsEngineConfiguration engine = new SharedMappingsEngineConfiguration();
    private final Set<String> roots = new HashSet<>();

    /** @param directory its content is replaced; empty for a database in memory */
    HistoryCache(Optional<Path> directory) throws SQLException {
        this.directory = directory;
        directory.ifPresent(H2ConnectionPool::deleteTemporary);
        database = directory.map(H2ConnectionPool::temporary).orElseGet(H2ConnectionPool::inMemory);
        try {
            writer = database.getConnection();
            new SchemaInstaller().create(writer);
            Jdbc.update(writer, "set referential_integrity false");
            engine.setProcessEngineName("history-" + UUID.randomUUID());
            engine.setDataSource(database);
            engine.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
            engine.setMetricsEnabled(false);
            engine.setHistoryCleanupEnabled(false);
            engine.setJobExecutorActivate(false);
            ProcessEngines.unregister(engine.buildProcessEngine());
        } catch (SQLException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Returns the root process instances whose history is loaded. */
    Set<String> roots() {
        return roots;
    }

    /** Returns the root process instance of a loaded history entry of any type. */
    Optional<String> findRoot(String id) {
        return TABLES.stream()
                .flatMap(table -> Jdbc.strings(
                        writer, "select coalesce(ROOT_PROC_INST_ID_, '') from " + table + " where ID_ = ?", id)
                        .stream())
                .findFirst();
    }

    void add(String root, List<RowImage> rows) throws SQLException {
        insert(rows);
        roots.add(root);
    }

    void remove(String root) {
        if (roots.remove(root)) {
            for (String table : TABLES) {
                if (root.isEmpty()) {
                    Jdbc.update(writer, "delete from " + table + " where ROOT_PROC_INST_ID_ is null");
                } else {
                    Jdbc.update(writer, "delete from " + table + " where ROOT_PROC_INST_ID_ = ?", root);
                }
            }
        }
    }

    /** Replaces the rows of a table that history queries join. */
    void replace(String table, List<RowImage> rows) throws SQLException {
        Jdbc.update(writer, "delete from " + table);
        insert(rows);
    }

    private void insert(List<RowImage> rows) throws SQLException {
        try (RowImageApplier applier = new RowImageApplier(writer)) {
            for (RowImage row : rows) {
                applier.apply(row);
            }
        }
    }

    /** Makes the changes visible to {@link #execute}. */
    void commit() throws SQLException {
        writer.commit();
    }

    <T> T execute(Command<T> query) {
        return engine.getCommandExecutorTxRequired().execute(query);
    }

    @Override
    public void close() {
        try (database) {
            database.evictConnection(writer);
            engine.getProcessEngine().close();
        }
        directory.ifPresent(H2ConnectionPool::deleteTemporary);
    }
}
