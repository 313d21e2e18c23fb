package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.Operations;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/** Administers the processes of one shard. Each call checks the actor's role and runs in one transaction. */
public final class OperationDesk implements Operations {

    /** The sort order of {@link #causes}. */
    public static final Comparator<Cause> MOST_FIRST =
            Comparator.comparingLong(Cause::count).reversed().thenComparing(Cause::id);

    /** Maximum number of results of {@link #batches}. */
    public static final int BATCHES = 100;

    private final EngineConfig config;
    private final Transactions transactions;
    private final DeployedFiles files;
    private final OpenCases cases;
    private final Incidents incidents;
    private final Notes notes;
    private final Variables variables;
    private final Moves moves;
    private final Batches batches;
    private final BatchWork work;

    public OperationDesk(
            EngineConfig config,
            OwnShard shard,
            ProcessEngine engine,
            Transactions transactions,
            DeployedFiles files,
            PersonKeys keys,
            ClearText clear,
            Deviations deviations) {
        this.config = config;
        this.transactions = transactions;
        this.files = files;
        this.cases = new OpenCases(engine);
        this.incidents = new Incidents(engine, config.clock());
        this.notes = new Notes(transactions, keys, clear, config.clock());
        this.variables = new Variables(cases, files, new FormInput(config.checks()));
        this.moves = new Moves(cases, files);
        this.batches = new Batches(shard.name(), cases, files, config.clock());
        this.work = new BatchWork(transactions, incidents, cases, deviations, files, config.clock());
    }

    /** Returns the leader's background task that resumes pending batches. */
    public Runnable round() {
        return work;
    }

    @Override
    public List<Cause> causes(Actor actor) {
        return read(
                actor,
                connection -> new IncidentTable(connection)
                        .causes().stream()
                                .map(cause -> cause.with(notes.of(connection, cause.id())))
                                .sorted(MOST_FIRST)
                                .toList());
    }

    @Override
    public List<Incident> incidents(Actor actor, String cause, int limit) {
        return read(actor, connection -> {
            IncidentTable table = new IncidentTable(connection);
            return table.cause(cause)
                    .map(found -> table.of(found, Math.clamp(limit, 1, Cases.MOST)))
                    .orElse(List.of());
        });
    }

    @Override
    public Optional<String> trace(Actor actor, String incident) {
        return read(actor, connection -> incidents.trace(connection, incident));
    }

    @Override
    public void note(Actor actor, String cause, String text) {
        notes.keep(Order.of(actor, Ground.FAULT_SOUGHT), cause, text);
    }

    @Override
    public void retry(Actor actor, String incident, Ground ground) {
        change(actor, ground, (connection, order) -> incidents.retry(connection, order, incident));
    }

    @Override
    public Course course(Actor actor, String caseNumber) {
        return read(actor, connection -> {
            CaseFile file = cases.find(connection, caseNumber);
            MoveRules rules = moves.rules(file);
            boolean ended = file.endedAt().isPresent();
            return new Course(
                    file.definitionId(),
                    cases.engine()
                            .getRepositoryService()
                            .getProcessDefinition(file.definitionId())
                            .getVersion(),
                    ended,
                    cases.isSuspended(file),
                    rules.tokens(),
                    ended ? List.of() : rules.targets(),
                    new IncidentTable(connection).ofCase(file.rootId()),
                    rules.tokens().isEmpty() ? List.of() : variables.of(file));
        });
    }

    @Override
    public void edit(Actor actor, String caseNumber, String name, String before, String after, Ground ground) {
        change(
                actor,
                ground,
                (connection, order) -> variables.edit(connection, order, caseNumber, name, before, after));
    }

    @Override
    public void modify(Actor actor, String caseNumber, Move move, Ground ground) {
        change(actor, ground, (connection, order) -> moves.modify(connection, order, caseNumber, move));
    }

    @Override
    public void restart(Actor actor, String caseNumber, List<String> seen, Ground ground) {
        change(actor, ground, (connection, order) -> moves.restart(connection, order, caseNumber, seen));
    }

    @Override
    public void suspend(Actor actor, String caseNumber, boolean suspended, Ground ground) {
        change(actor, ground, (connection, order) -> cases.suspend(connection, order, caseNumber, suspended));
    }

    @Override
    public List<Service> services(Actor actor) {
        return read(actor, connection -> new CaseCounts(connection).services());
    }

    @Override
    public void suspendService(Actor actor, String service, boolean suspended, Ground ground) {
        change(
                actor,
                ground,
                (connection, order) -> ServiceStops.set(
                        connection, order, service, suspended, config.clock().instant()));
    }

    @Override
    public List<Mapping> mappings(Actor actor, Request migration) {
        return read(actor, connection -> new Migration(connection, cases, files, migration).mappings(connection));
    }

    @Override
    public DryRun dryRun(Actor actor, Request request) {
        Order.role(actor, request.act());
        return transactions.run(connection -> batches.dryRun(connection, request));
    }

    @Override
    public void order(Actor actor, String batch, DryRun shown, Ground ground) {
        Order order = Order.of(actor, ground, shown.request().act());
        order.carryOut(transactions, connection -> batches.order(connection, order, batch, shown));
        work.begin();
    }

    @Override
    public List<Batch> batches(Actor actor) {
        return readBatches(actor, table -> table.newest(BATCHES)).stream()
                .map(BatchTable.Kept::batch)
                .toList();
    }

    @Override
    public Optional<Batch> batch(Actor actor, String batch) {
        return readBatches(actor, table -> table.byId(batch)).map(BatchTable.Kept::batch);
    }

    @Override
    public List<Failure> failures(Actor actor, String batch) {
        return readBatches(actor, table -> table.failures(batch)).stream()
                .map(BatchTable.Failed::failure)
                .toList();
    }

    @Override
    public void steer(Actor actor, String batch, Steering how, Ground ground) {
        Batch steered = batch(actor, batch).orElseThrow(() -> new NotFound("batch", batch));
        Order order = Order.of(actor, ground, steered.request().act());
        order.carryOut(transactions, connection -> batches.steer(connection, order, batch, how));
        work.begin();
    }

    private <T> T read(Actor actor, Function<Connection, T> question) {
        Order.role(actor);
        return transactions.run(question);
    }

    private <T> T readBatches(Actor actor, Function<BatchTable, T> question) {
        if (!actor.is(Actor.Role.AUDITOR)) {
            Order.role(actor);
        }
        return transactions.run(connection -> question.apply(new BatchTable(connection)));
    }

    private void change(Actor actor, Ground ground, BiConsumer<Connection, Order> act) {
        Order order = Order.of(actor, ground);
        order.carryOut(transactions, connection -> act.accept(connection, order));
    }
}
