package org.chancery.engine.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.chancery.engine.Actor;
import org.chancery.engine.AuditReport;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.Integrity;
import org.chancery.engine.StateHash;
import org.chancery.engine.TimerSettings;
import org.chancery.engine.cluster.Restorations;
import org.chancery.engine.cluster.StateAgreement;
import org.chancery.engine.gate.Gate;
import org.chancery.ledger.Ledger;

/** Exposes the integrity scan. Access to differences and row restoration is authorised here for all entry points. */
public final class IntegrityDesk implements Integrity, AutoCloseable {

    private final String node;
    private final SelfCheck check;
    private final Optional<StateAgreement> others;
    private final Optional<Snapshots> snapshots;
    private final Optional<StandingBack> standingBack;
    private final Gate gate;
    private final Keeper keeper;
    private final Restorations restorations;

    private IntegrityDesk(
            String node,
            SelfCheck check,
            Optional<StateAgreement> others,
            Optional<Snapshots> snapshots,
            Optional<StandingBack> standingBack,
            Gate gate,
            Keeper keeper,
            Restorations restorations) {
        this.node = node;
        this.check = check;
        this.others = others;
        this.snapshots = snapshots;
        this.standingBack = standingBack;
        this.gate = gate;
        this.keeper = keeper;
        this.restorations = restorations;
    }

    /**
     * Starts scanning on a background thread.
     *
     * @param database the ungated database
     * @param reached called when {@link #reached()} changes; must not block
     */
    public static IntegrityDesk open(
            EngineConfig config,
            Ledger ledger,
            DataSource database,
            Gate gate,
            Keeper keeper,
            Restorations restorations,
            Runnable reached) {
        TimerSettings timers = config.timers();
        SelfCheck check = new SelfCheck(
                ledger, database, gate, config.clock(), config.stateFolder().map(LedgerState::in), timers.selfCheck());
        Optional<StateAgreement> others = ledger.members()
                .map(members -> new StateAgreement(members, check::states, config.clock(), timers.stateAgreement()));
        Optional<RestorationNote> note = config.stateFolder().map(RestorationNote::new);
        Optional<Snapshots> snapshots = snapshots(config, ledger);
        check.start(
                () -> {
                    note.ifPresent(untold -> untold.tell(restorations::byOperator));
                    snapshots.ifPresent(Snapshots::compare);
                    return others.map(StateAgreement::ask).orElse(List.of());
                },
                state -> snapshots.ifPresent(taker -> state.freezeEach(config.snapshotEach(), frozen -> {
                    taker.reached(frozen);
                    reached.run();
                })));
        Optional<StandingBack> standingBack = ledger.members()
                .map(members -> StandingBack.start(
                        members, keeper.lead(), () -> check.found().count() > 0));
        return new IntegrityDesk(config.nodeId(), check, others, snapshots, standingBack, gate, keeper, restorations);
    }

    /** Snapshots are only for peers, since this node has its own ledger state. */
    private static Optional<Snapshots> snapshots(EngineConfig config, Ledger ledger) {
        return ledger.members()
                .flatMap(members -> config.stateFolder().map(kept -> {
                    SnapshotFolder folder = SnapshotFolder.in(kept);
                    new SnapshotLine(members, folder, ledger.disk()).answer();
                    return new Snapshots(ledger, folder, config.clock());
                }));
    }

    /** Returns the hash of this node's latest snapshot. */
    public Optional<StateHash> reached() {
        return snapshots.flatMap(Snapshots::last);
    }

    @Override
    public Status status() {
        return new Status(
                check.last().map(SelfCheck.Round::ended),
                check.last().map(SelfCheck.Round::took).orElse(Duration.ZERO),
                check.last().map(SelfCheck.Round::rows).orElse(0L),
                check.found().count(),
                check.states().stream().reduce((older, newer) -> newer),
                nodes(),
                check.unchecked(),
                check.isFailing());
    }

    private SortedMap<String, Agreement> nodes() {
        SortedMap<String, Agreement> nodes = others.map(StateAgreement::found).orElseGet(TreeMap::new);
        snapshots.map(Snapshots::found).ifPresent(nodes::putAll);
        return nodes;
    }

    @Override
    public List<AuditReport.Difference> differences(Actor actor) {
        if (!actor.is(Actor.Role.AUDITOR) && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("audit.auditors-only", Map.of());
        }
        return check.found().differences();
    }

    @Override
    public Status check(Duration atMost) {
        check.await(atMost);
        return status();
    }

    @Override
    public int restore(Actor actor, String ground) {
        if (!actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("integrity.administrators-only", Map.of());
        }
        keeper.divergence().ifPresent(stopped -> {
            throw new EngineException.Diverged(stopped); // use the offline repair instead
        });
        List<WrongRow> rows = check.found().rows();
        if (rows.isEmpty()) {
            throw new EngineException.NotFound("difference", node);
        }
        check.prepare(); // prepare first, so the gate is closed only while rows are written
        restorations.ordered(actor, WrongRow.restoration(node, ground, rows));
        int restored = keeper.atRest(() -> {
            try {
                return check.restore(rows);
            } finally {
                gate.forget(); // some rows may have been restored despite a failure
            }
        });
        gate.changed();
        return restored;
    }

    @Override
    public void close() {
        standingBack.ifPresent(StandingBack::close);
        snapshots.ifPresent(Snapshots::close); // close first, because it reads the scanner's state
        check.close();
    }
}
