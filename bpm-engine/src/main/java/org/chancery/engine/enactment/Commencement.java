package org.chancery.engine.enactment;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.Counting;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.DeploymentLeaves;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.draft.RevisionTable;
import org.chancery.engine.enactment.EnactmentTable.Kept;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.Lineage;
import org.chancery.engine.shard.Beforehand;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deploys approved releases on their effective date, in the leader's next background run or before the next
 * application, whichever is first. One record both deploys a release and marks it active, so a failover cannot leave it
 * half done. All changes to releases and active versions are serialised here.
 */
public final class Commencement {

    private static final Logger LOG = LoggerFactory.getLogger(Commencement.class);

    /** The wait for the main shard's leader, possibly another node. Longer than its background interval. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration AGAIN = Duration.ofMillis(100);

    private final OwnShard shard;
    private final Ledger ledger;
    private final Transactions transactions;
    private final InstantSource clock;
    private final Conditions conditions;
    private final Attempts attempts;
    private final ShippedServices shipped;
    private final Periods periods;

    public Commencement(
            EngineConfig config,
            OwnShard shard,
            Ledger ledger,
            ProcessEngine engine,
            Transactions transactions,
            DeployedModels models) {
        this.shard = shard;
        this.ledger = ledger;
        this.transactions = transactions;
        this.clock = config.clock();
        Lineage lineage = new Lineage(engine, models.files());
        ZoneId zone = config.counting().map(Counting::zone).orElse(ZoneOffset.UTC);
        this.conditions = new Conditions(models, lineage, shard, new Dates(zone));
        this.attempts = new Attempts(transactions, ledger, clock);
        this.shipped = new ShippedServices(config.services(), models, lineage, attempts);
        this.periods = new Periods(ledger, models, new DeploymentLeaves(ledger));
    }

    public Attempts attempts() {
        return attempts;
    }

    /** Deploys the bundled services, except those that would replace the office's own versions. */
    public synchronized void deployShipped() {
        shipped.deploy(this);
    }

    /** Deploys due releases on the main shard's leader. Costs one short query if none is due. */
    public void round() {
        due().forEach(this::commence);
    }

    /**
     * Ensures that due releases are deployed, after an application was rejected by a possibly outdated version. Must be
     * called outside a transaction.
     *
     * @return whether any release was due
     * @throws EngineException.NotCurrent if the main shard's leader did not deploy it in time
     */
    public boolean settle() {
        if (due().isEmpty()) {
            return false;
        }
        if (shard.isMain()) {
            Beforehand.run(this::round);
            return true;
        }
        for (long waited = 0; !due().isEmpty(); waited += AGAIN.toNanos()) {
            if (waited > PATIENCE.toNanos()) {
                throw new EngineException.NotCurrent(null);
            }
            LockSupport.parkNanos(AGAIN.toNanos());
        }
        return true;
    }

    /**
     * Returns whether the version is neither replaced nor due to be. Called at the end of a submission's transaction.
     */
    public boolean stillHolds(Connection filing, Edition.Deployed version) {
        Function<Connection, Boolean> question = main -> EnactmentTable.holds(main, version, clock.instant());
        return shard.isMain() ? question.apply(filing) : shard.copies().main().read(question);
    }

    private List<String> due() {
        Function<Connection, List<String>> question = main -> EnactmentTable.due(main, clock.instant());
        return shard.isMain()
                ? transactions.run(question)
                : shard.copies().main().read(question);
    }

    private synchronized void commence(String id) {
        if (!due().contains(id)) {
            return;
        }
        Kept kept = read(table -> table.get(id));
        Enactment approved = kept.enactment();
        Actor approver = read(table -> table.approver(id));
        try {
            act(approver, act -> {
                Instant due = kept.due().orElseThrow();
                ModelFiles files = files(act, approved);
                Conditions.require(Conditions.unless(
                                Told.isApproved(ledger, approved, files, due), "enactment.not-in-ledger")
                        .or(() -> conditions.ofFiles(act.connection(), approved.service(), approved.base(), files)));
                deploy(act, approved, due);
            });
        } catch (EngineException.NotPermitted | EngineException.ModelRefused | EngineException.Failed refusal) {
            LOG.warn("Release {} of {} could not be deployed", id, approved.service(), refusal);
            act(approver, act -> {
                act.step(approved, State.FAILED, refusal.code());
                act.setDraft(approved, Drafts.State.OPEN);
            });
        }
    }

    void deploy(Act act, Enactment approved, Instant due) {
        ModelFiles files = files(act, approved);
        int version = OnlyEnacted.admitting(() -> conditions.lineage().deploy(act.actor(), approved.service(), files));
        act.table().setVersion(approved.id(), version);
        act.step(approved.id(), approved.service(), State.IN_FORCE, "", Told.inForce(files.hash(), due));
    }

    private static ModelFiles files(Act act, Enactment enactment) {
        return new RevisionTable(act.connection()).files(enactment.evidence().revision());
    }

    /** @return the record id */
    synchronized String act(Actor actor, Consumer<Act> act) {
        return Act.of(transactions, ledger, clock, actor, act);
    }

    <T> T read(Function<EnactmentTable, T> question) {
        return transactions.run(connection -> question.apply(new EnactmentTable(connection, ledger)));
    }

    Instant now() {
        return clock.instant();
    }

    Conditions conditions() {
        return conditions;
    }

    ShippedServices shipped() {
        return shipped;
    }

    Periods periods() {
        return periods;
    }
}
