package org.chancery.engine.operation;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.operation.BatchTable.Kept;
import org.chancery.engine.operation.BatchTable.Placed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes running batches on its own thread, so other background tasks are not blocked. It is stateless: an item is
 * marked as done in the record that executes it, so a new leader continues with the remaining items.
 */
final class BatchWork implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(BatchWork.class);
    private static final String NOT_DUE = "operation.batch-state";
    /** Items processed from one batch before switching to the next. */
    private static final int TURN = 25;

    private final Transactions transactions;
    private final Incidents incidents;
    private final OpenCases cases;
    private final Deviations deviations;
    private final DeployedFiles files;
    private final InstantSource clock;
    private final AtomicBoolean working = new AtomicBoolean();

    BatchWork(
            Transactions transactions,
            Incidents incidents,
            OpenCases cases,
            Deviations deviations,
            DeployedFiles files,
            InstantSource clock) {
        this.transactions = transactions;
        this.incidents = incidents;
        this.cases = cases;
        this.deviations = deviations;
        this.files = files;
        this.clock = clock;
    }

    /** Runs as a background task; costs one short query when idle. */
    @Override
    public void run() {
        if (!working.get() && !running().isEmpty()) {
            begin();
        }
    }

    /** Starts processing in the background and returns immediately. */
    void begin() {
        if (working.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("batches").start(this::work);
        }
    }

    private List<Kept> running() {
        return transactions.run(connection -> new BatchTable(connection).running());
    }

    /** Stops if this node can no longer write; a later background run restarts it. */
    private void work() {
        try {
            boolean any = true;
            while (any) {
                any = running().stream().map(this::turn).reduce(false, Boolean::logicalOr);
            }
        } catch (EngineException e) {
            LOG.info("Batch processing will resume later: {}", e.toString());
        } finally {
            working.set(false);
        }
    }

    /** @return whether any item was processed */
    private boolean turn(Kept kept) {
        List<Placed> items = transactions.run(
                connection -> new BatchTable(connection).waiting(kept.batch().id(), TURN));
        int ticked = 0;
        while (ticked < items.size() && attempt(kept, items.get(ticked))) {
            ticked++;
        }
        return ticked > 0;
    }

    /** @return false if the batch was paused or cancelled meanwhile */
    private boolean attempt(Kept kept, Placed item) {
        try {
            kept.order().carryOut(transactions, connection -> {
                tick(connection, kept, item, Optional.empty());
                act(connection, kept.order(), kept.batch().request(), item.id());
            });
            return true;
        } catch (EngineException.NotPermitted
                | EngineException.AlreadyDone
                | EngineException.NotFound
                | EngineException.InvalidInput
                | EngineException.Failed refusal) {
            return !refusal.code().equals(NOT_DUE) && failed(kept, item, refusal);
        }
    }

    private void act(Connection connection, Order order, Request request, String id) {
        switch (request.act()) {
            case RETRY -> incidents.retry(connection, order, id);
            case MIGRATE -> new Migration(connection, cases, files, request).carry(connection, order, id);
            case SUSPEND, RESUME -> cases.suspend(connection, order, id, request.act() == Act.SUSPEND);
            case PROPOSE -> deviations.propose(order, request.subject(), id);
            case CONFIRM -> deviations.confirm(order, request.subject(), id);
        }
    }

    private boolean failed(Kept kept, Placed item, EngineException refusal) {
        if (refusal instanceof EngineException.Failed) {
            LOG.warn(
                    "Item {} of batch {} failed", item.place(), kept.batch().id(), refusal);
        }
        String code = refusal instanceof EngineException.InvalidInput unfit
                ? unfit.problems().getFirst().code()
                : refusal.code();
        Act act = kept.batch().request().act();
        String element = String.valueOf(refusal.details().getOrDefault("element", ""));
        kept.order().carryOut(transactions, connection -> {
            tick(connection, kept, item, Optional.of(new Failure(item.caseNumber(), code, element)));
            Transition told = new Transition("batch-item-failed", clock.instant())
                    .with("act", act.name())
                    .with("code", code);
            // Do not attach the transition to an ended case, which witnesses may have certified. Nor for a deviation
            // batch: witnesses do not accept an auditor as an operator.
            new CaseTable(connection)
                    .byNumber(item.caseNumber())
                    .filter(file -> file.endedAt().isEmpty() && !act.records())
                    .map(CaseFile::rootId)
                    .ifPresent(told::of);
            kept.order().tell(connection, told);
        });
        return true;
    }

    private static void tick(Connection connection, Kept kept, Placed item, Optional<Failure> failure) {
        if (!new BatchTable(connection).tick(kept.batch().id(), item, failure)) {
            throw new AlreadyDone(NOT_DUE, Map.of());
        }
    }
}
