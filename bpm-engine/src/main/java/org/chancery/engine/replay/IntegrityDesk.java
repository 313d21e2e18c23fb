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

/** The face of the comparison: who may see and restore rows is checked here, for every way in. */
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
     * Begins to compare, on a thread of its own.
     *
     * @param database the real one, not gated
     * @param reached told when {@link #reached()} has a newer state; must not wait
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

    /** They are for other members: this node has the ledger's state itself. */
    private static Optional<Snapshots> snapshots(EngineConfig config, Ledger ledger) {
        return ledger.members()
                .flatMap(members -> config.stateFolder().map(kept -> {
                    SnapshotFolder folder = SnapshotFolder.in(kept);
                    new SnapshotLine(members, folder, ledger.disk()).answer();
                    return new Snapshots(ledger, folder, config.clock());
                }));
    }

    /** The last state of which this node keeps a snapshot. */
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
            throw new EngineException.Diverged(stopped); // the stopped node can be repaired
        });
        List<WrongRow> rows = check.found().rows();
        if (rows.isEmpty()) {
            throw new EngineException.NotFound("difference", node);
        }
        check.prepare(); // the gate is closed for the rows alone
        restorations.ordered(actor, WrongRow.restoration(node, ground, rows));
        int restored = keeper.atRest(() -> {
            try {
                return check.restore(rows);
            } finally {
                gate.forget(); // some may be right even if it failed
            }
        });
        gate.changed();
        return restored;
    }

    @Override
    public void close() {
        standingBack.ifPresent(StandingBack::close);
        snapshots.ifPresent(Snapshots::close); // it reads what the other one closes
        check.close();
    }
}
