package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.archive.HistoryQueryExecutor;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.flow.ControlFlowPlugin;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.operaton.ProcessEngineConfigurer;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.scripting.RestrictedExpressionEvaluator;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** A plain process engine on a gated database, without the service layer. */
public final class GatedEngineFixture implements AutoCloseable {

    private static final long TIMEOUT_MILLIS = 60_000;

    private static int count;

    public final HikariDataSource database;
    public final CommitGate gate;
    public final RecoveryCoordinator coordinator;
    public final ProcessEngineConfigurationImpl configuration;
    public final ProcessEngine engine;
    public final TransactionRunner transactions;
    public final GatedDataSource gated;
    private final HistoryQueryExecutor history;

    public GatedEngineFixture(Ledger ledger, HikariDataSource database) throws Exception {
        this(ledger, database, List.of());
    }

    /** @param failpoints notified at each stage of a commit */
    GatedEngineFixture(Ledger ledger, HikariDataSource database, CommitFailpoints failpoints) throws Exception {
        this(ledger, database, List.of(), Duration.ofSeconds(1), failpoints);
    }

    /** Creates a node with failpoints and additional tables. */
    GatedEngineFixture(Ledger ledger, HikariDataSource database, List<String> moreTables, CommitFailpoints failpoints)
            throws Exception {
        this(ledger, database, moreTables, Duration.ofSeconds(1), failpoints);
    }

    public GatedEngineFixture(Ledger ledger, HikariDataSource database, List<String> moreTables) throws Exception {
        this(ledger, database, moreTables, Duration.ofSeconds(1));
    }

    /** @param gracePeriod how long the ledger may be unwritable before the gate closes */
    GatedEngineFixture(Ledger ledger, HikariDataSource database, List<String> moreTables, Duration gracePeriod)
            throws Exception {
        this(ledger, database, moreTables, gracePeriod, CommitFailpoints.NONE);
    }

    private GatedEngineFixture(
            Ledger ledger,
            HikariDataSource database,
            List<String> moreTables,
            Duration gracePeriod,
            CommitFailpoints failpoints)
            throws Exception {
        this(ledger, database, moreTables, gracePeriod, failpoints, Clock.systemUTC());
    }

    /** @param clock a custom clock applies to all engines in this JVM until one starts with the system clock */
    public GatedEngineFixture(Ledger ledger, HikariDataSource database, Clock clock) throws Exception {
        this(ledger, database, List.of(), Duration.ofSeconds(1), CommitFailpoints.NONE, clock);
    }

    private GatedEngineFixture(
            Ledger ledger,
            HikariDataSource database,
            List<String> moreTables,
            Duration gracePeriod,
            CommitFailpoints failpoints,
            Clock clock)
            throws Exception {
        this.database = database;
        gate = new GenesisInitializer(new SchemaInstaller(moreTables))
                .prepare("node", database, ledger, clock, failpoints, TIMEOUT_MILLIS);
        coordinator = new RecoveryCoordinator(gate, ledger, database, gracePeriod);
        coordinator.start();
        coordinator.awaitServing(TIMEOUT_MILLIS);
        gated = new GatedDataSource(database, gate);
        configuration = ProcessEngineConfigurer.configure(
                "test-" + count++, gated, clock, List.of(new ControlFlowPlugin(true)), Map.of(), Optional.of(gate));
        configuration.setExpressionManager(new RestrictedExpressionEvaluator(configuration.getBeans()));

        engine = configuration.buildProcessEngine();
        history = new HistoryQueryExecutor(configuration, gate, ledger, Optional.empty());
        EngineCacheInvalidator caches = new EngineCacheInvalidator(configuration);
        gate.onRejection(caches::invalidateAll);
        coordinator.attach(new RecoveryCoordinator.GateListener() {
            @Override
            public void onReplayed(Set<String> touched) {
                caches.onReplayed(touched);
            }

            @Override
            public void onOpened() {}

            @Override
            public void onClosed() {}
        });
        transactions = new CommandTransactionRunner(configuration);
    }

    /** Returns an empty database of the type selected for this test run. */
    public static HikariDataSource emptyDatabase() {
        return DatabaseFixture.POSTGRES ? NodeDatabase.open(DatabaseFixture.empty()) : H2ConnectionPool.inMemory();
    }

    /** Like {@link #emptyDatabase}, but copied from the schema template on PostgreSQL. Allows no extra tables. */
    public static HikariDataSource newDatabase() {
        return DatabaseFixture.POSTGRES ? NodeDatabase.open(DatabaseFixture.withSchema()) : H2ConnectionPool.inMemory();
    }

    /** Returns all rows of all gated tables as text, by table and key. */
    public static Map<String, Map<String, String>> rows(HikariDataSource database, CommitGate gate)
            throws SQLException {
        Map<String, Map<String, String>> all = new TreeMap<>();
        try (Connection connection = database.getConnection()) {
            for (TableDefinition table : gate.schema().tables()) {
                Map<String, String> rows = new TreeMap<>();
                TableScanner.read(connection, table, (key, values) -> {
                    StringBuilder text = new StringBuilder();
                    for (int i = 0; i < values.length; i++) {
                        text.append(table.columns().get(i).name()).append('=');
                        text.append(table.kind(i).format(values[i])).append(' ');
                    }
                    rows.put(table.formatKey(key), text.toString());
                });
                all.put(table.name(), rows);
            }
            connection.rollback();
        }
        return all;
    }

    @Override
    public void close() {
        history.close();
        gate.projection().close();
        engine.close();
        coordinator.close();
        database.close();
    }
}
