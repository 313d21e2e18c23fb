package org.chancery.engine.release;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.DeploymentHistory;
import org.chancery.engine.deployment.ReleaseOnlyDeploymentGuard;
import org.chancery.engine.deployment.ReleaseScheduler;
import org.chancery.engine.draft.DraftRevisionRepository;
import org.chancery.engine.persistence.DeploymentLeafFinder;
import org.chancery.engine.release.ReleaseRepository.StoredRelease;
import org.chancery.engine.shard.PrerequisiteRunner;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.module.IndependentItems;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.MemberScope;
import org.operaton.bpm.engine.ProcessEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deploys approved releases on their effective date, in the leader's next background run or before the next
 * application, whichever is first. One record both deploys a release and marks it active, so a failover cannot leave it
 * half done. All changes to releases and active versions are serialised here.
 */
public final class ScheduledDeployer implements ReleaseScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledDeployer.class);

    /** The wait for the main shard's leader, possibly another node. Longer than its background interval. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ShardContext shard;
    private final Ledger ledger;
    private final TransactionRunner transactions;
    private final InstantSource clock;
    private final ReleasePreconditions preconditions;
    private final DeniedDeploymentLog deniedAttempts;
    private final BundledServiceDeployer bundled;
    private final VersionPeriodReader periods;

    public ScheduledDeployer(
            EngineConfig config,
            ShardContext shard,
            Ledger ledger,
            ProcessEngine engine,
            TransactionRunner transactions,
            DefaultModelService models) {
        this.shard = shard;
        this.ledger = ledger;
        this.transactions = transactions;
        this.clock = config.clock();
        DeploymentHistory history = new DeploymentHistory(engine, models.files());
        ZoneId zone = config.businessCalendar().map(BusinessCalendar::zone).orElse(ZoneOffset.UTC);
        this.preconditions =
                new ReleasePreconditions(models, history, shard, new ReleaseDates(zone), config.approverCertificate());
        this.deniedAttempts = new DeniedDeploymentLog(transactions, ledger, clock);
        this.bundled = new BundledServiceDeployer(config.services(), models, history, deniedAttempts);
        this.periods = new VersionPeriodReader(ledger, models, new DeploymentLeafFinder(ledger));
    }

    @Override
    public Runnable newMigrationTask() {
        return new ReleaseMigrationTask(shard, ledger, transactions, clock);
    }

    @Override
    public ServiceInvoker recordDenials(ServiceInvoker next) {
        return deniedAttempts.interceptor(next);
    }

    DeniedDeploymentLog deniedAttempts() {
        return deniedAttempts;
    }

    @Override
    public synchronized void deployBundled() {
        bundled.deploy(this);
    }

    @Override
    public void deployDue() {
        IndependentItems.runAll(findDue(), this::activate);
    }

    @Override
    public boolean awaitDueDeployments() {
        if (findDue().isEmpty()) {
            return false;
        }
        if (shard.isMain()) {
            PrerequisiteRunner.run(this::deployDue);
            return true;
        }
        for (long waited = 0; !findDue().isEmpty(); waited += POLL_INTERVAL.toNanos()) {
            if (waited > TIMEOUT.toNanos()) {
                throw new EngineException.NotCurrent(null);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    @Override
    public boolean isStillActive(Connection connection, ModelRevisionRef.DeployedVersion version) {
        Function<Connection, Boolean> query = main -> ReleaseRepository.isCurrent(main, version, clock.instant());
        return shard.isMain()
                ? query.apply(connection)
                : shard.replicas().main().read(query);
    }

    private List<String> findDue() {
        Function<Connection, List<String>> query = main -> ReleaseRepository.findDue(main, clock.instant());
        return shard.isMain()
                ? transactions.run(query)
                : shard.replicas().main().read(query);
    }

    private synchronized void activate(String id) {
        if (!findDue().contains(id)) {
            return;
        }
        StoredRelease stored = read(repository -> repository.get(id));
        Release approved = stored.release();
        Actor approver = read(repository -> repository.approver(id));
        try {
            execute(approver, tx -> {
                Instant due = stored.due().orElseThrow();
                ModelFiles files = files(tx, approved);
                ReleasePreconditions.requireNone(ReleasePreconditions.blockUnless(
                                ReleaseTransitions.isApproved(ledger, approved, files, due), "release.not-in-ledger")
                        .or(() ->
                                preconditions.checkFiles(tx.connection(), approved.service(), approved.base(), files)));
                deploy(tx, approved, due);
            });
        } catch (EngineException.NotPermitted | EngineException.ModelRefused | EngineException.Failed rejection) {
            LOG.warn("Release {} of {} could not be deployed", id, approved.service(), rejection);
            execute(approver, tx -> {
                tx.recordStep(approved, State.FAILED, rejection.code());
                tx.setDraftState(approved, DraftService.State.OPEN);
            });
        }
    }

    /** On a shared ledger, a release is not scheduled until the other organisations would accept its deployment. */
    void requireJointApproval(ReleaseTransaction tx, Release release) {
        MemberScope scope = ledger.memberScope();
        if (scope.isShared()) {
            String change =
                    "release " + release.service() + " " + files(tx, release).hash();
            if (!scope.isApproved(change)) {
                throw new EngineException.NotPermitted("consortium.not-approved", Map.of("line", "approve " + change));
            }
        }
    }

    void deploy(ReleaseTransaction tx, Release approved, Instant due) {
        ModelFiles files = files(tx, approved);
        int version = ReleaseOnlyDeploymentGuard.runAsRelease(
                () -> preconditions.history().deploy(tx.actor(), approved.service(), files));
        tx.repository().setVersion(approved.id(), version);
        tx.recordStep(
                approved.id(),
                approved.service(),
                State.IN_FORCE,
                "",
                ReleaseTransitions.activation(files.hash(), due));
    }

    private static ModelFiles files(ReleaseTransaction tx, Release release) {
        return new DraftRevisionRepository(tx.connection())
                .files(release.evidence().revision());
    }

    /** @return the record id */
    synchronized String execute(Actor actor, Consumer<ReleaseTransaction> tx) {
        return ReleaseTransaction.run(transactions, ledger, clock, actor, tx);
    }

    <T> T read(Function<ReleaseRepository, T> query) {
        return transactions.run(connection -> query.apply(new ReleaseRepository(connection, ledger)));
    }

    Instant now() {
        return clock.instant();
    }

    ReleasePreconditions preconditions() {
        return preconditions;
    }

    BundledServiceDeployer bundled() {
        return bundled;
    }

    VersionPeriodReader periods() {
        return periods;
    }
}
