package org.chancery.engine.archive;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.DeploymentLeafFinder;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.impl.HistoricProcessInstanceQueryImpl;
import org.operaton.bpm.engine.impl.ServiceImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandExecutor;

/**
 * Answers the queries of Operaton's history service, which {@code /engine-rest/history} uses. It loads the history of
 * the cases that can match from the ledger into a {@link HistoryCache}, and runs Operaton's own query there. Thread-safe;
 * one query runs at a time.
 */
public final class HistoryQueryExecutor implements CommandExecutor, AutoCloseable {

    /** The most cases that one query may span. */
    private static final int MAX_CASES = 50_000;

    /** A query that takes longer to load fails, and the next attempt continues. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration MAX_IDLE = Duration.ofMinutes(15);

    /** The key of the history that belongs to no process instance. */
    private static final String NO_ROOT = "";

    private static final String ROOT_OF_ID = Stream.of("ACT_HI_PROCINST", "ACT_HI_TASKINST", "ACT_HI_ACTINST")
            .map(table -> "select coalesce(ROOT_PROC_INST_ID_, '') from " + table + " where ID_ = ?")
            .collect(Collectors.joining(" union "));

    private final TransactionRunner transactions;
    private final CommitGate gate;
    private final Ledger ledger;
    private final Optional<Path> directory;
    private final ReentrantLock lock = new ReentrantLock(true);

    private HistoryCache cache;
    private long usedAt;

    /** The cache reflects the leaves below this index. */
    private long currentTo;

    private long definitions;

    /**
     * Takes over the engine's history service.
     *
     * @param directory for temporary files; empty to use memory
     */
    public HistoryQueryExecutor(
            ProcessEngineConfigurationImpl engine, CommitGate gate, Ledger ledger, Optional<Path> directory) {
        this.transactions = new CommandTransactionRunner(engine);
        this.gate = gate;
        this.ledger = ledger;
        this.directory = directory;
        directory.ifPresent(H2ConnectionPool::deleteTemporary); // left by a crash
        ((ServiceImpl) engine.getHistoryService()).setCommandExecutor(this);
    }

    /**
     * @throws EngineException.NotPermitted if the query spans too many cases
     * @throws EngineException.NotCurrent if its cases are not loaded yet
     */
    @Override
    public <T> T execute(Command<T> query) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        acquire();
        try {
            if (!transactions.run(connection -> load(connection, query, deadline))) {
                throw new EngineException.NotCurrent(null);
            }
            return cache.execute(query);
        } finally {
            usedAt = System.nanoTime();
            lock.unlock();
        }
    }

    private void acquire() {
        try {
            if (!lock.tryLock(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new EngineException.NotCurrent(null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }

    /** @return whether everything was loaded in time */
    private boolean load(Connection connection, Command<?> query, long deadline) {
        try {
            if (cache != null && cache.roots().size() > 2 * MAX_CASES) {
                discardCache();
            }
            Set<String> missing = findRoots(connection, HistoryQueryScope.of(query));
            removeChanged();
            missing.removeAll(cache.roots());
            copyJoinedTables(connection, query);
            for (String root : missing) {
                if (System.nanoTime() > deadline) {
                    return false;
                }
                List<Long> leaves = gate.projection()
                        .query(projection -> Jdbc.query(
                                projection,
                                "select LEAF_ from HISTORY_LEAF where ROOT_ID_ = ? order by LEAF_",
                                row -> row.getLong(1),
                                root));
                cache.add(
                        root,
                        CaseArchive.of(connection)
                                .readHistory(root, leaves)
                                .all()
                                .map(row -> RowImage.insert(row.table(), row.values()))
                                .toList());
                cache.commit();
            }
            cache.commit();
            return true;
        } catch (SQLException | EngineException.Failed e) {
            discardCache();
            throw new EngineException.NotCurrent(e);
        }
    }

    private Set<String> findRoots(Connection connection, HistoryQueryScope scope) throws SQLException {
        if (cache == null) {
            currentTo = gate.appliedLeaves().watermark();
            definitions = 0;
            cache = new HistoryCache(directory);
        }
        List<Optional<String>> named =
                scope.entryIds().stream().map(cache::findRoot).toList();
        Collection<String> roots;
        if (!scope.ids().isEmpty()) {
            roots = scope.ids().stream()
                    .flatMap(id -> projected(ROOT_OF_ID, id, id, id).stream())
                    .toList();
        } else if (!named.isEmpty() && named.stream().allMatch(Optional::isPresent)) {
            roots = named.stream().map(Optional::orElseThrow).toList();
        } else if (!scope.caseNumbers().isEmpty()) {
            roots = scope.caseNumbers().stream()
                    .flatMap(number -> projected("select ROOT_ID_ from CH_CASE where NUMBER_ = ?", number).stream())
                    .toList();
        } else if (scope.running()) {
            roots = Jdbc.strings(
                    connection,
                    "select ID_ from ACT_RU_EXECUTION where ID_ = ROOT_PROC_INST_ID_ limit ?",
                    MAX_CASES + 1);
        } else {
            long from = scope.since()
                    .map(new DeploymentLeafFinder(ledger)::findEarliestFrom)
                    .orElse(0L);
            roots = projected(
                    "select distinct ROOT_ID_ from HISTORY_LEAF where LEAF_ >= ? limit ?", from, MAX_CASES + 1);
        }
        if (roots.size() > MAX_CASES) {
            throw new EngineException.NotPermitted("rest.history-too-broad", Map.of("max", MAX_CASES));
        }
        Set<String> all = new HashSet<>(roots);
        all.add(NO_ROOT);
        return all;
    }

    private void removeChanged() {
        long applied = gate.appliedLeaves().watermark();
        Set.copyOf(projected("select ROOT_ID_ from HISTORY_LEAF where LEAF_ >= ?", currentTo))
                .forEach(cache::remove);
        currentTo = applied;
    }

    private List<String> projected(String sql, Object... values) {
        return gate.projection().query(projection -> Jdbc.strings(projection, sql, values));
    }

    private void copyJoinedTables(Connection connection, Command<?> query) throws SQLException {
        long deployed = Jdbc.number(connection, "select count(*) from ACT_RE_PROCDEF");
        if (deployed != definitions) {
            copy(connection, "ACT_RE_PROCDEF");
            definitions = deployed;
        }
        if (query instanceof HistoricProcessInstanceQueryImpl processes) {
            if (processes.getQueries().stream().anyMatch(part -> part.getActivityIds() != null)) {
                copy(connection, "ACT_RU_EXECUTION");
            }
            if (processes.getQueries().stream().anyMatch(HistoricProcessInstanceQueryImpl::isWithJobsRetrying)) {
                copy(connection, "ACT_RU_JOB");
            }
        }
    }

    private void copy(Connection connection, String table) throws SQLException {
        cache.replace(table, CaseArchiver.read(connection, gate.schema().require(table), "1 = 1"));
    }

    /** Deletes the cache if it has not been used for a while. */
    public void discardIfIdle() {
        if (lock.tryLock()) {
            try {
                if (System.nanoTime() - usedAt > MAX_IDLE.toNanos()) {
                    discardCache();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private void discardCache() {
        HistoryCache discarded = cache;
        cache = null;
        if (discarded != null) {
            discarded.close();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            discardCache();
        } finally {
            lock.unlock();
        }
    }
}
