package org.chancery.engine.admin;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.BatchControl;
import org.chancery.engine.api.admin.ProcessAdminService.Cause;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Item;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.State;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.ledger.SubjectKeyStore;

/** Finds the items that a request affects in one shard, and creates and controls its batch. */
record BatchCoordinator(
        String shard,
        RunningCaseOperations cases,
        DeploymentResourceCache files,
        SubjectKeyStore keys,
        InstantSource clock) {

    DryRun dryRun(Connection connection, Request request) {
        if (request.act() == BatchAction.RETRY) {
            IncidentRepository incidents = new IncidentRepository(connection);
            Optional<Cause> cause = incidents
                    .cause(request.subject())
                    .filter(one -> one.source().isRetryable());
            List<Item> items = cause.stream()
                    .flatMap(one -> incidents.findByCause(one, DryRun.MAX_ITEMS).stream())
                    .map(incident -> new Item(shard, incident.id(), incident.caseNumber()))
                    .toList();
            long more = cause.map(Cause::count).orElse(0L) - DryRun.MAX_ITEMS;
            return new DryRun(request, items, Math.max(0, more));
        }
        if (request.act() == BatchAction.MIGRATE) {
            return previewMigration(connection, request);
        }
        List<String> numbers = request.act().recordsDeviations()
                ? findUnrecordedCases(new BatchRepository(connection), request)
                : new RunningCaseQuery(connection).findAffectedCases(request);
        List<Item> items = numbers.stream()
                .limit(DryRun.MAX_ITEMS)
                .map(number -> new Item(shard, number, number))
                .toList();
        return new DryRun(request, items, numbers.size() - items.size());
    }

    /** Refused cases do not count towards the limit, so that they cannot keep later cases out of every batch. */
    private DryRun previewMigration(Connection connection, Request request) {
        CaseMigrator migrator = validateMigration(connection, request);
        List<String> numbers = new RunningCaseQuery(connection).findAffectedCases(request);
        List<Item> items = new ArrayList<>();
        List<Failure> refused = new ArrayList<>();
        List<Failure> deviations = new ArrayList<>();
        int checked = 0;
        while (checked < numbers.size() && items.size() < DryRun.MAX_ITEMS) {
            String number = numbers.get(checked++);
            try {
                migrator.check(connection, cases.require(connection, number))
                        .ifPresent(reason -> deviations.add(new Failure(number, reason.code(), reason.element())));
                items.add(new Item(shard, number, number));
            } catch (NotPermitted | AlreadyDone refusal) {
                if (refused.size() < DryRun.MAX_ITEMS) {
                    String element = String.valueOf(refusal.details().getOrDefault("element", ""));
                    refused.add(new Failure(number, refusal.code(), element));
                }
            }
        }
        return new DryRun(request, items, numbers.size() - checked, refused, deviations);
    }

    private static List<String> findUnrecordedCases(BatchRepository table, Request request) {
        List<String> numbers = new ArrayList<>(table.findCompletedCases(request.subject()));
        numbers.removeAll(table.findCompletedCases(request.subject(), BatchAction.CONFIRM));
        if (request.act() == BatchAction.CONFIRM) {
            numbers.retainAll(table.findCompletedCases(request.subject(), BatchAction.PROPOSE));
        }
        return numbers;
    }

    private CaseMigrator validateMigration(Connection connection, Request request) {
        CaseMigrator migrator = new CaseMigrator(connection, cases, files, keys, request);
        migrator.plan(
                migrator.mappings(connection).stream().map(Mapping::element).toList());
        return migrator;
    }

    /**
     * Creates the batch. Each item is validated when it runs, so a forged list can do no more than individual commands.
     */
    void create(Connection connection, OperationContext operation, String id, DryRun dryRun) {
        BatchRepository table = new BatchRepository(connection);
        if (table.findById(id).isPresent()) {
            return;
        }
        Request request = dryRun.request();
        List<Item> items = dryRun.items().stream()
                .filter(item -> item.shard().equals(shard))
                .distinct()
                .toList();
        if (items.isEmpty() || items.size() > DryRun.MAX_ITEMS || !id.matches("[0-9a-f-]{36}")) {
            throw new NotPermitted("operation.no-items", Map.of());
        }
        if (request.act() == BatchAction.MIGRATE) {
            validateMigration(connection, request);
        }
        String service = service(connection, request);
        if (request.act() == BatchAction.CONFIRM) {
            MigrationDeviationRecorder.requireSecondPerson(connection, operation, request.subject());
        }
        table.insert(id, request, service, operation, clock.instant(), items);
        operation.record(connection, createdTransition(id, request, service, items.size(), clock.instant()));
    }

    static BusinessTransition createdTransition(String id, Request request, String service, int items, Instant at) {
        return new BusinessTransition("batch-requested", at)
                .with("batch", id)
                .with("act", request.act().name())
                .with("service", service)
                .with("items", items);
    }

    private static String service(Connection connection, Request request) {
        return switch (request.act()) {
            case RETRY ->
                new IncidentRepository(connection)
                        .cause(request.subject())
                        .map(Cause::service)
                        .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
            case PROPOSE, CONFIRM ->
                new BatchRepository(connection)
                        .findById(request.subject())
                        .map(BatchRepository.StoredBatch::batch)
                        .filter(batch -> batch.request().act() == BatchAction.MIGRATE)
                        .map(Batch::service)
                        .orElseThrow(() -> new NotFound("batch", request.subject()));
            case MIGRATE, SUSPEND, RESUME -> request.subject();
        };
    }

    void control(Connection connection, OperationContext operation, String id, BatchControl command) {
        BatchRepository table = new BatchRepository(connection);
        Batch batch =
                table.findById(id).orElseThrow(() -> new NotFound("batch", id)).batch();
        State next = switch (command) {
            case PAUSE -> State.PAUSED;
            case CANCEL -> State.CANCELLED;
            case RESUME, REPEAT -> State.RUNNING;
        };
        if (!command.isAllowedIn(batch.state()) || !table.compareAndSetState(id, batch.state(), next)) {
            throw new AlreadyDone("operation.batch-state", Map.of());
        }
        if (command == BatchControl.REPEAT) {
            List<BatchRepository.FailedItem> failures = table.findFailures(id);
            if (failures.isEmpty()) {
                throw new AlreadyDone("operation.batch-state", Map.of());
            }
            table.requeue(batch, failures, operation);
        }
        String type = switch (command) {
            case PAUSE -> "batch-paused";
            case RESUME -> "batch-resumed";
            case CANCEL -> "batch-cancelled";
            case REPEAT -> "batch-repeated";
        };
        operation.record(connection, transition(type, id));
    }

    private BusinessTransition transition(String type, String id) {
        return new BusinessTransition(type, clock.instant()).with("batch", id);
    }
}
