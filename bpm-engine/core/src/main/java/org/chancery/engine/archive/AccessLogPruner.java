package org.chancery.engine.archive;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.recovery.DefaultIntegrityService;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.module.AccessLogTable;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;

/** Deletes the expired rows of each {@link AccessLogTable}, oldest first. Runs on the leader. Thread-safe. */
final class AccessLogPruner implements Runnable {

    private static final int ROWS_PER_RECORD = 1_000;
    private static final Duration INTERVAL = Duration.ofHours(1);

    private static final List<AccessLogTable> TABLES = Stream.concat(
                    Stream.of(new AccessLogTable("CH_LOGIN")),
                    EngineModules.implementing(ServiceExtension.class).stream()
                            .flatMap(module -> module.accessLogTables().stream()))
            .toList();

    private final TransactionRunner transactions;
    private final InstantSource clock;
    private final Duration retention;
    private final DefaultIntegrityService integrity;
    private Instant nextRun = Instant.MIN;

    /** @param integrity compares rows with the ledger, so that an edited time never deletes an entry */
    AccessLogPruner(
            TransactionRunner transactions,
            InstantSource clock,
            Duration retention,
            DefaultIntegrityService integrity) {
        this.transactions = transactions;
        this.clock = clock;
        this.retention = retention;
        this.integrity = integrity;
    }

    @Override
    public synchronized void run() {
        Instant now = clock.instant();
        if (now.isBefore(nextRun)) {
            return;
        }
        for (AccessLogTable table : TABLES) {
            boolean more = true;
            while (more) {
                more = transactions.run(connection -> deleteOldest(connection, table, now.minus(retention)));
            }
        }
        nextRun = now.plus(INTERVAL);
    }

    /** @return whether there may be more to delete */
    private boolean deleteOldest(Connection connection, AccessLogTable log, Instant before) {
        GateTransaction transaction = GateTransaction.of(connection).orElseThrow();
        TableDefinition table = transaction.gate().schema().require(log.name());
        String expired = "AT_ < ? and %s order by AT_, %s limit ?".formatted(log.removable(), table.keyColumns());
        List<RowImage> rows = CaseArchiver.read(connection, table, expired, before, ROWS_PER_RECORD);
        if (rows.isEmpty() || !integrity.matchesLedger(rows)) {
            return false; // the integrity scan reports a difference
        }
        for (RowImage row : rows) {
            Jdbc.update(connection, "delete from " + table.name() + " where " + table.keyPredicate(), row.key());
        }
        transaction.annotate(new BusinessTransition("access-logs-expired", clock.instant())
                .with("count", rows.size())
                .with("before", before.toString()));
        return rows.size() == ROWS_PER_RECORD;
    }
}
