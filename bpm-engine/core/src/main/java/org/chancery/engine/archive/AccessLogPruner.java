package org.chancery.engine.archive;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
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
import org.chancery.ledger.MemberScope;

/** Deletes the expired rows of each {@link AccessLogTable}, oldest first. Runs on the leader. Thread-safe. */
final class AccessLogPruner implements Runnable {

    private static final int ROWS_PER_RECORD = 1_000;
    private static final Duration INTERVAL = Duration.ofHours(1);

    private static final List<AccessLogTable> MODULE_TABLES =
            EngineModules.implementing(ServiceExtension.class).stream()
                    .flatMap(module -> module.accessLogTables().stream())
                    .toList();

    private final Supplier<MemberScope> scope;
    private final TransactionRunner transactions;
    private final InstantSource clock;
    private final Duration retention;
    private final DefaultIntegrityService integrity;
    private Instant nextRun = Instant.MIN;

    /** @param integrity compares rows with the ledger, so that an edited time never deletes an entry */
    AccessLogPruner(
            TransactionRunner transactions,
            Supplier<MemberScope> scope,
            InstantSource clock,
            Duration retention,
            DefaultIntegrityService integrity) {
        this.transactions = transactions;
        this.scope = scope;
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
        for (AccessLogTable table : listOwnTables()) {
            boolean more = true;
            while (more) {
                more = transactions.run(connection -> deleteOldest(connection, table, now.minus(retention)));
            }
        }
        nextRun = now.plus(INTERVAL);
    }

    /** On a shared ledger, each organisation deletes its own logins, and the portal deletes the other logs. */
    private List<AccessLogTable> listOwnTables() {
        MemberScope own = scope.get();
        return Stream.concat(
                        Stream.of(new AccessLogTable("CH_LOGIN", own.nodeCondition("NODE_"))),
                        MODULE_TABLES.stream().filter(_ -> own.isPortal()))
                .toList();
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
