package org.chancery.engine.release;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.admin.TransitionalRule;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.IndependentItems;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;

/**
 * A background task on each shard's leader that submits the case migrations required by releases. Progress is stored in
 * the batches and a register, so the next leader submits only the rest.
 *
 * @param ledger this shard's ledger
 */
public record ReleaseMigrationTask(
        ShardContext shard, Ledger ledger, TransactionRunner transactions, InstantSource clock) implements Runnable {

    private static final String SUBMITTED_REGISTER = "chancery.transitional-rules";

    @Override
    public void run() {
        IndependentItems.runAll(
                main(repository -> ReleaseRepository.findDueMigrations(repository.connection(), clock.instant())),
                this::submitOnce);
    }

    private void submitOnce(String id) {
        if (transactions
                .run(connection -> new KeyValueRepository(connection).find(SUBMITTED_REGISTER, id))
                .isEmpty()) {
            main(repository -> findApproved(repository, id))
                    .ifPresent(release -> submitMigration(release, main(repository -> repository.approver(id))));
        }
    }

    /**
     * Returns the release only if the ledger confirms its approval, since the migration records will name both users. A
     * row without such a record is reported by the audit.
     */
    private static Optional<Release> findApproved(ReleaseRepository repository, String id) {
        ReleaseRepository.StoredRelease stored = repository.get(id);
        return stored.migration()
                .filter(moment -> ReleaseTransitions.isMigrationApproved(repository.ledger(), stored.release(), moment))
                .map(moment -> stored.release());
    }

    private void submitMigration(Release release, Actor approver) {
        shard.replicateModels();
        TransitionalRule rule = new TransitionalRule(
                release.id(),
                release.proposer(),
                approver,
                Request.migration(
                        release.service(),
                        release.base().orElseThrow().version(),
                        release.version().orElseThrow().version(),
                        release.terms().renamed()));
        shard.withSubmissionsPaused(() -> true); // cases submitted after this point use the new version
        boolean more = true;
        while (more) {
            more = transactions.runAs(approver, connection -> submitNextBatch(connection, rule, release));
        }
    }

    private boolean submitNextBatch(Connection connection, TransitionalRule rule, Release release) {
        rule.publish(connection, clock.instant());
        if (rule.createNextBatch(connection, shard.name(), clock.instant())) {
            return true;
        }
        new KeyValueRepository(connection).putIfAbsent(SUBMITTED_REGISTER, release.id(), "ordered");
        CaseEventRecorder.annotate(
                connection,
                new BusinessTransition("release-rule-applied", clock.instant())
                        .publish()
                        .with("release", release.id())
                        .with("service", release.service()));
        return false;
    }

    private <T> T main(Function<ReleaseRepository, T> query) {
        if (shard.isMain()) {
            return transactions.run(rows -> query.apply(new ReleaseRepository(rows, ledger)));
        }
        ShardReplica main = shard.replicas().main();
        return main.read(rows -> query.apply(new ReleaseRepository(rows, main.ledger())));
    }
}
