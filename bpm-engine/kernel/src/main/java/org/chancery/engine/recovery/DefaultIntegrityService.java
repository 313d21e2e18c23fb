package org.chancery.engine.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.TimerSettings;
import org.chancery.engine.cluster.RestorationService;
import org.chancery.engine.cluster.StateHashExchange;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.Ledger;

/** Exposes the integrity scan. Access to differences and row restoration is authorised here for all entry points. */
public final class DefaultIntegrityService implements IntegrityService, AutoCloseable {

    private final String node;
    private final IntegrityScanner scanner;
    private final Optional<StateHashExchange> peers;
    private final Optional<StateSnapshotWriter> snapshots;
    private final Optional<LeaderEligibilityMonitor> eligibility;
    private final CommitGate gate;
    private final RecoveryCoordinator recovery;
    private final RestorationService restorations;

    /**
     * Starts scanning on a background thread.
     *
     * @param database the ungated database
     * @param onSnapshot called when {@link #latestSnapshot()} changes; must not block
     */
    public DefaultIntegrityService(
            EngineConfig config,
            Ledger ledger,
            DataSource database,
            CommitGate gate,
            RecoveryCoordinator recovery,
            RestorationService restorations,
            Runnable onSnapshot) {
        this.node = config.nodeId();
        this.gate = gate;
        this.recovery = recovery;
        this.restorations = restorations;
        TimerSettings timers = config.timers();
        scanner = new IntegrityScanner(
                ledger,
                database,
                gate,
                config.clock(),
                config.stateDirectory().map(LedgerStateStore::fileIn),
                timers.integrityScan());
        peers = ledger.messaging()
                .map(members -> new StateHashExchange(
                        members, scanner::recentHashes, config.clock(), timers.stateComparison()));
        Optional<PendingRestorationFile> note = config.stateDirectory().map(PendingRestorationFile::new);
        snapshots = createSnapshotWriter(config, ledger);
        scanner.start(
                () -> {
                    note.ifPresent(pending -> pending.recordPending(restorations::recordByOperator));
                    snapshots.ifPresent(StateSnapshotWriter::compareWithLedger);
                    return peers.map(StateHashExchange::compareWithLeader).orElse(List.of());
                },
                state -> snapshots.ifPresent(writer -> state.snapshotEvery(config.snapshotInterval(), frozen -> {
                    writer.submit(frozen);
                    onSnapshot.run();
                })));
        eligibility = ledger.messaging()
                .map(members -> LeaderEligibilityMonitor.start(
                        members,
                        recovery.candidacy(),
                        () -> scanner.findings().count() > 0
                                || gate.projection().isRecovering()));
    }

    /** Snapshots are only for peers, since this node has its own ledger state. */
    private static Optional<StateSnapshotWriter> createSnapshotWriter(EngineConfig config, Ledger ledger) {
        return ledger.messaging()
                .flatMap(members -> config.stateDirectory().map(stateDirectory -> {
                    StateSnapshotDirectory directory = StateSnapshotDirectory.in(stateDirectory);
                    new StateSnapshotTransfer(members, directory, ledger.disk()).registerHandler();
                    return new StateSnapshotWriter(ledger, directory, config.clock());
                }));
    }

    /** Returns the hash of this node's latest snapshot. */
    public Optional<StateHash> latestSnapshot() {
        return snapshots.flatMap(StateSnapshotWriter::latest);
    }

    /**
     * Returns whether these complete rows of the database are as the ledger has them.
     *
     * @throws EngineException.NotCurrent if the ledger state is unavailable
     */
    public boolean matchesLedger(List<RowImage> rows) {
        scanner.advanceState();
        return scanner.requireState().contains(rows);
    }

    /** Counts the rows that the ledger has with this first key column. Call {@link #matchesLedger} first. */
    public long countInLedger(TableDefinition table, Object firstKey) {
        return scanner.requireState().countByFirstKey(table, firstKey);
    }

    @Override
    public Status status() {
        return new Status(
                scanner.lastScan().map(IntegrityScanner.ScanSummary::ended),
                scanner.lastScan().map(IntegrityScanner.ScanSummary::duration).orElse(Duration.ZERO),
                scanner.lastScan().map(IntegrityScanner.ScanSummary::rows).orElse(0L),
                scanner.findings().count(),
                scanner.recentHashes().stream().reduce((older, newer) -> newer),
                peerAgreement(),
                scanner.timeSinceLastScan(),
                scanner.isFailing());
    }

    private SortedMap<String, PeerComparison> peerAgreement() {
        SortedMap<String, PeerComparison> nodes =
                peers.map(StateHashExchange::recentResults).orElseGet(TreeMap::new);
        snapshots.map(StateSnapshotWriter::disagreements).ifPresent(nodes::putAll);
        return nodes;
    }

    @Override
    public List<AuditReport.Difference> differences(Actor actor) {
        if (!actor.hasRole(Actor.Role.AUDITOR) && !actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("audit.auditors-only", Map.of());
        }
        return scanner.findings().differences();
    }

    @Override
    public Status check(Duration timeout) {
        scanner.awaitScan(timeout);
        return status();
    }

    @Override
    public int restore(Actor actor, String reason) {
        if (!actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("integrity.administrators-only", Map.of());
        }
        recovery.divergence().ifPresent(stopped -> {
            throw new EngineException.Diverged(stopped); // use the offline repair instead
        });
        List<DivergentRow> rows = scanner.findings().rows();
        if (rows.isEmpty()) {
            throw new EngineException.NotFound("difference", node);
        }
        scanner.advanceState(); // prepare first, so the gate is closed only while rows are written
        restorations.recordByAdministrator(actor, DivergentRow.restoration(node, reason, rows));
        int restored = recovery.runQuiesced(() -> {
            try {
                return scanner.restore(rows);
            } finally {
                gate.invalidateCaches(); // some rows may have been restored despite a failure
            }
        });
        gate.notifyChanged();
        return restored;
    }

    @Override
    public void close() {
        eligibility.ifPresent(LeaderEligibilityMonitor::close);
        snapshots.ifPresent(StateSnapshotWriter::close); // close first, because it reads the scanner's state
        scanner.close();
    }
}
