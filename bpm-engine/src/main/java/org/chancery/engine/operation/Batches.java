package org.chancery.engine.operation;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Item;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Source;
import org.chancery.engine.Operations.State;
import org.chancery.engine.Operations.Steering;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.model.DeployedFiles;

/** Finds the items that a request affects in one shard, and creates and controls its batch. */
record Batches(String shard, OpenCases cases, DeployedFiles files, InstantSource clock) {

    DryRun dryRun(Connection connection, Request request) {
        if (request.act() == Act.RETRY) {
            IncidentTable incidents = new IncidentTable(connection);
            Optional<Cause> cause = incidents.cause(request.subject()).filter(one -> one.source() != Source.MESSAGE);
            List<Item> items = cause.stream()
                    .flatMap(one -> incidents.of(one, DryRun.MOST).stream())
                    .map(incident -> new Item(shard, incident.id(), incident.caseNumber()))
                    .toList();
            long more = cause.map(Cause::count).orElse(0L) - DryRun.MOST;
            return new DryRun(request, items, Math.max(0, more));
        }
        requireUnblocked(connection, request);
        List<String> numbers = request.act().records()
                ? unrecorded(new BatchTable(connection), request)
                : new CaseCounts(connection).reachedBy(request);
        List<Item> items = numbers.stream()
                .limit(DryRun.MOST)
                .map(number -> new Item(shard, number, number))
                .toList();
        return new DryRun(request, items, numbers.size() - items.size());
    }

    private static List<String> unrecorded(BatchTable table, Request request) {
        List<String> numbers = new ArrayList<>(table.done(request.subject()));
        numbers.removeAll(table.done(request.subject(), Act.CONFIRM));
        if (request.act() == Act.CONFIRM) {
            numbers.retainAll(table.done(request.subject(), Act.PROPOSE));
        }
        return numbers;
    }

    private void requireUnblocked(Connection connection, Request request) {
        if (request.act() == Act.MIGRATE) {
            Migration migration = new Migration(connection, cases, files, request);
            migration.plan(migration.mappings(connection).stream()
                    .map(Mapping::element)
                    .toList());
        }
    }

    /**
     * Creates the batch. Each item is validated when it runs, so a forged list can do no more than individual commands.
     */
    void order(Connection connection, Order order, String id, DryRun shown) {
        BatchTable table = new BatchTable(connection);
        if (table.byId(id).isPresent()) {
            return;
        }
        Request request = shown.request();
        List<Item> items = shown.items().stream()
                .filter(item -> item.shard().equals(shard))
                .distinct()
                .toList();
        if (items.isEmpty() || items.size() > DryRun.MOST || !id.matches("[0-9a-f-]{36}")) {
            throw new NotPermitted("operation.no-items", Map.of());
        }
        requireUnblocked(connection, request);
        String service = service(connection, request);
        if (request.act() == Act.CONFIRM) {
            Deviations.requireSecondPerson(connection, order, request.subject());
        }
        table.insert(id, request, service, order, clock.instant(), items);
        order.tell(connection, ordered(id, request, service, items.size(), clock.instant()));
    }

    static Transition ordered(String id, Request request, String service, int items, Instant at) {
        return new Transition("batch-ordered", at)
                .with("batch", id)
                .with("act", request.act().name())
                .with("service", service)
                .with("items", items);
    }

    private static String service(Connection connection, Request request) {
        return switch (request.act()) {
            case RETRY ->
                new IncidentTable(connection)
                        .cause(request.subject())
                        .map(Cause::service)
                        .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
            case PROPOSE, CONFIRM ->
                new BatchTable(connection)
                        .byId(request.subject())
                        .map(BatchTable.Kept::batch)
                        .filter(batch -> batch.request().act() == Act.MIGRATE)
                        .map(Batch::service)
                        .orElseThrow(() -> new NotFound("batch", request.subject()));
            case MIGRATE, SUSPEND, RESUME -> request.subject();
        };
    }

    void steer(Connection connection, Order order, String id, Steering how) {
        BatchTable table = new BatchTable(connection);
        Batch batch =
                table.byId(id).orElseThrow(() -> new NotFound("batch", id)).batch();
        State next = switch (how) {
            case PAUSE -> State.PAUSED;
            case CANCEL -> State.CANCELLED;
            case RESUME, REPEAT -> State.RUNNING;
        };
        if (!how.fits(batch.state()) || !table.turn(id, batch.state(), next)) {
            throw new AlreadyDone("operation.batch-state", Map.of());
        }
        if (how == Steering.REPEAT) {
            List<BatchTable.Failed> failures = table.failures(id);
            if (failures.isEmpty()) {
                throw new AlreadyDone("operation.batch-state", Map.of());
            }
            table.repeat(batch, failures, order);
        }
        String type = switch (how) {
            case PAUSE -> "batch-paused";
            case RESUME -> "batch-resumed";
            case CANCEL -> "batch-cancelled";
            case REPEAT -> "batch-repeated";
        };
        order.tell(connection, told(type, id));
    }

    private Transition told(String type, String id) {
        return new Transition(type, clock.instant()).with("batch", id);
    }
}
