package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;

/** Administers the processes of one shard. Each call checks the actor's role and runs in one transaction. */
public final class DefaultProcessAdminService implements ProcessAdminService {

    /** The sort order of {@link #causes}. */
    public static final Comparator<Cause> MOST_FREQUENT_FIRST =
            Comparator.comparingLong(Cause::count).reversed().thenComparing(Cause::id);

    /** Maximum number of results of {@link #batches}. */
    public static final int MAX_LISTED_BATCHES = 100;

    private final EngineConfig config;
    private final TransactionRunner transactions;
    private final DeploymentResourceCache files;
    private final SubjectKeyStore keys;
    private final RunningCaseOperations cases;
    private final IncidentOperations incidents;
    private final IncidentCommentStore notes;
    private final CaseVariableEditor variables;
    private final CaseModifier modifier;
    private final BatchCoordinator batches;
    private final BatchExecutor batchExecutor;

    public DefaultProcessAdminService(
            EngineConfig config,
            ShardContext shard,
            ProcessEngine engine,
            TransactionRunner transactions,
            DeploymentResourceCache files,
            SubjectKeyStore keys,
            NonPersonalTextValidator textValidator,
            MigrationDeviationRecorder deviations) {
        this.config = config;
        this.transactions = transactions;
        this.files = files;
        this.keys = keys;
        this.cases = new RunningCaseOperations(engine);
        this.incidents = new IncidentOperations(engine, config.clock());
        this.notes = new IncidentCommentStore(transactions, keys, textValidator, config.clock());
        this.variables = new CaseVariableEditor(cases, files, new FormInputValidator(config.checks()));
        this.modifier = new CaseModifier(cases, files);
        this.batches = new BatchCoordinator(shard.name(), cases, files, keys, config.clock());
        this.batchExecutor = new BatchExecutor(transactions, incidents, cases, deviations, files, keys, config.clock());
    }

    /** Returns the leader's background task that resumes pending batches. */
    public Runnable backgroundTask() {
        return batchExecutor;
    }

    @Override
    public List<Cause> causes(Actor actor) {
        return transactions.run(connection -> new IncidentRepository(connection)
                .findCauses().stream()
                        .map(cause -> cause.withNote(notes.find(connection, cause.id())))
                        .sorted(MOST_FREQUENT_FIRST)
                        .toList());
    }

    @Override
    public List<Incident> incidents(Actor actor, String cause, int limit) {
        return transactions.run(connection -> {
            IncidentRepository table = new IncidentRepository(connection);
            return table.cause(cause)
                    .map(found -> table.findByCause(found, Math.clamp(limit, 1, CaseService.MAX_RESULTS)))
                    .orElse(List.of());
        });
    }

    @Override
    public Optional<String> stackTrace(Actor actor, String incident) {
        return transactions.run(connection -> incidents.stackTrace(connection, incident));
    }

    @Override
    public void saveNote(Actor actor, String cause, String text) {
        notes.save(OperationContext.of(actor, Reason.FAULT_SOUGHT), cause, text);
    }

    @Override
    public void retry(Actor actor, String incident, Reason reason) {
        change(actor, reason, (connection, operation) -> incidents.retry(connection, operation, incident));
    }

    @Override
    public ExecutionState executionState(Actor actor, String caseNumber) {
        return transactions.run(connection -> {
            CaseEntity file = cases.require(connection, caseNumber);
            ModificationRules rules = modifier.rules(file);
            boolean ended = file.endedAt().isPresent();
            return new ExecutionState(
                    file.definitionId(),
                    cases.engine()
                            .getRepositoryService()
                            .getProcessDefinition(file.definitionId())
                            .getVersion(),
                    ended,
                    cases.isSuspended(file),
                    rules.tokens(),
                    ended ? List.of() : rules.targets(),
                    new IncidentRepository(connection).findByCase(file.rootId()),
                    rules.tokens().isEmpty() ? List.of() : variables.list(file));
        });
    }

    @Override
    public void editVariable(Actor actor, String caseNumber, String name, String before, String after, Reason reason) {
        change(
                actor,
                reason,
                (connection, operation) -> variables.edit(connection, operation, caseNumber, name, before, after));
    }

    @Override
    public void modify(Actor actor, String caseNumber, Modification move, Reason reason) {
        change(actor, reason, (connection, operation) -> modifier.modify(connection, operation, caseNumber, move));
    }

    @Override
    public void restart(Actor actor, String caseNumber, List<String> expectedTokens, Reason reason) {
        change(
                actor,
                reason,
                (connection, operation) -> modifier.restart(connection, operation, caseNumber, expectedTokens));
    }

    @Override
    public void setCaseSuspended(Actor actor, String caseNumber, boolean suspended, Reason reason) {
        change(actor, reason, (connection, operation) -> cases.suspend(connection, operation, caseNumber, suspended));
    }

    @Override
    public List<Service> services(Actor actor) {
        return transactions.run(connection -> new RunningCaseQuery(connection).services());
    }

    @Override
    public void setServiceSuspended(Actor actor, String service, boolean suspended, Reason reason) {
        change(
                actor,
                reason,
                (connection, operation) -> ServiceSuspensionRepository.setSuspended(
                        connection,
                        operation,
                        service,
                        suspended,
                        config.clock().instant()));
    }

    @Override
    public List<Mapping> mappings(Actor actor, Request migration) {
        return transactions.run(
                connection -> new CaseMigrator(connection, cases, files, keys, migration).mappings(connection));
    }

    @Override
    public DryRun dryRun(Actor actor, Request request) {
        OperationContext.requireRole(actor, request.act());
        return transactions.run(connection -> batches.dryRun(connection, request));
    }

    @Override
    public void submitBatch(Actor actor, String batch, DryRun dryRun, Reason reason) {
        OperationContext operation =
                OperationContext.of(actor, reason, dryRun.request().act());
        operation.execute(transactions, connection -> batches.create(connection, operation, batch, dryRun));
        batchExecutor.start();
    }

    @Override
    public List<Batch> batches(Actor actor) {
        return readBatches(table -> table.findRecent(MAX_LISTED_BATCHES)).stream()
                .map(BatchRepository.StoredBatch::batch)
                .toList();
    }

    @Override
    public Optional<Batch> findBatch(Actor actor, String batch) {
        return readBatches(table -> table.findById(batch)).map(BatchRepository.StoredBatch::batch);
    }

    @Override
    public List<Failure> failures(Actor actor, String batch) {
        return readBatches(table -> table.findFailures(batch)).stream()
                .map(BatchRepository.FailedItem::failure)
                .toList();
    }

    @Override
    public void controlBatch(Actor actor, String batch, BatchControl command, Reason reason) {
        Batch target = findBatch(actor, batch).orElseThrow(() -> new NotFound("batch", batch));
        OperationContext operation =
                OperationContext.of(actor, reason, target.request().act());
        operation.execute(transactions, connection -> batches.control(connection, operation, batch, command));
        batchExecutor.start();
    }

    private void change(Actor actor, Reason reason, BiConsumer<Connection, OperationContext> action) {
        OperationContext operation = OperationContext.of(actor, reason);
        operation.execute(transactions, connection -> action.accept(connection, operation));
    }

    private <T> T readBatches(Function<BatchRepository, T> query) {
        return transactions.run(connection -> query.apply(new BatchRepository(connection)));
    }
}
