package org.chancery.engine.admin;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.admin.BatchRepository.PendingItem;
import org.chancery.engine.admin.BatchRepository.StoredBatch;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes running batches on its own thread, so other background tasks are not blocked. It is stateless: an item is
 * marked as done in the record that executes it, so a new leader continues with the remaining items.
 */
final class BatchExecutor implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(BatchExecutor.class);
    private static final String WRONG_STATE = "operation.batch-state";
    /** Items processed from one batch before switching to the next. */
    private static final int CHUNK_SIZE = 25;

    private final TransactionRunner transactions;
    private final IncidentOperations incidents;
    private final RunningCaseOperations cases;
    private final MigrationDeviationRecorder deviations;
    private final DeploymentResourceCache files;
    private final SubjectKeyStore keys;
    private final InstantSource clock;
    private final AtomicBoolean working = new AtomicBoolean();

    BatchExecutor(
            TransactionRunner transactions,
            IncidentOperations incidents,
            RunningCaseOperations cases,
            MigrationDeviationRecorder deviations,
            DeploymentResourceCache files,
            SubjectKeyStore keys,
            InstantSource clock) {
        this.transactions = transactions;
        this.incidents = incidents;
        this.cases = cases;
        this.deviations = deviations;
        this.files = files;
        this.keys = keys;
        this.clock = clock;
    }

    /** Runs as a background task; costs one short query when idle. */
    @Override
    public void run() {
        if (!working.get() && !findRunning().isEmpty()) {
            start();
        }
    }

    /** Starts processing in the background and returns immediately. */
    void start() {
        if (working.compareAndSet(false, true)) {
            DaemonThreads.named("batches").start(this::processAll);
        }
    }

    private List<StoredBatch> findRunning() {
        return transactions.run(connection -> new BatchRepository(connection).findRunning());
    }

    /** Stops if this node can no longer write; a later background run restarts it. */
    private void processAll() {
        try {
            boolean progressed = true;
            while (progressed) {
                progressed = findRunning().stream().map(this::processChunk).reduce(false, Boolean::logicalOr);
            }
        } catch (EngineException e) {
            LOG.info("Batch processing will resume later: {}", e.toString());
        } finally {
            working.set(false);
        }
    }

    /** @return whether any item was processed */
    private boolean processChunk(StoredBatch stored) {
        List<PendingItem> items = transactions.run(connection ->
                new BatchRepository(connection).findPending(stored.batch().id(), CHUNK_SIZE));
        Map<Request, CaseMigrator> migrators = new HashMap<>(); // so that a chunk parses the models once
        int processed = 0;
        while (processed < items.size() && processItem(stored, items.get(processed), migrators)) {
            processed++;
        }
        return processed > 0;
    }

    /** @return false if the batch was paused or cancelled meanwhile */
    private boolean processItem(StoredBatch stored, PendingItem item, Map<Request, CaseMigrator> migrators) {
        try {
            stored.operation().execute(transactions, connection -> {
                completeItem(connection, stored, item, Optional.empty());
                execute(connection, stored, item, migrators);
            });
            return true;
        } catch (EngineException.NotPermitted
                | EngineException.AlreadyDone
                | EngineException.NotFound
                | EngineException.InvalidInput
                | EngineException.Failed rejection) {
            return !rejection.code().equals(WRONG_STATE) && recordFailure(stored, item, rejection);
        }
    }

    private void execute(
            Connection connection, StoredBatch stored, PendingItem item, Map<Request, CaseMigrator> migrators) {
        OperationContext operation = stored.operation();
        Request request = stored.batch().request();
        String id = item.id();
        switch (request.act()) {
            case RETRY -> incidents.retry(connection, operation, id);
            case MIGRATE -> {
                CaseMigrator migrator = migrators.computeIfAbsent(
                        request, first -> new CaseMigrator(connection, cases, files, keys, request));
                if (migrator.migrate(connection, operation, id)) {
                    new BatchRepository(connection).markApproved(stored.batch().id(), item);
                }
            }
            case SUSPEND, RESUME -> cases.suspend(connection, operation, id, request.act() == BatchAction.SUSPEND);
            case PROPOSE -> deviations.propose(operation, request.subject(), id);
            case CONFIRM -> deviations.confirm(operation, request.subject(), id);
        }
    }

    private boolean recordFailure(StoredBatch stored, PendingItem item, EngineException rejection) {
        if (rejection instanceof EngineException.Failed) {
            LOG.warn(
                    "Item {} of batch {} failed",
                    item.position(),
                    stored.batch().id(),
                    rejection);
        }
        String code = rejection instanceof EngineException.InvalidInput invalid
                ? invalid.problems().getFirst().code()
                : rejection.code();
        BatchAction action = stored.batch().request().act();
        String element = String.valueOf(rejection.details().getOrDefault("element", ""));
        stored.operation().execute(transactions, connection -> {
            completeItem(connection, stored, item, Optional.of(new Failure(item.caseNumber(), code, element)));
            BusinessTransition transition = new BusinessTransition("batch-item-failed", clock.instant())
                    .with("act", action.name())
                    .with("code", code);
            // Do not attach the transition to an ended case, which witnesses may have certified. Nor for a deviation
            // batch: witnesses do not accept an auditor as an operator.
            new CaseRepository(connection)
                    .findByNumber(item.caseNumber())
                    .filter(file -> file.endedAt().isEmpty() && !action.recordsDeviations())
                    .map(CaseEntity::rootId)
                    .ifPresent(transition::forCase);
            stored.operation().record(connection, transition);
        });
        return true;
    }

    private static void completeItem(
            Connection connection, StoredBatch stored, PendingItem item, Optional<Failure> failure) {
        if (!new BatchRepository(connection).completeItem(stored.batch().id(), item, failure)) {
            throw new AlreadyDone(WRONG_STATE, Map.of());
        }
    }
}
