package org.chancery.engine.admin;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Item;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ModelStep.Kind;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.record.BusinessTransition;

/**
 * A migration that two people approved as part of a release (ADR 0046). It runs as a normal batch on behalf of the
 * approver, and each record identifies both people. Requires a transaction.
 *
 * @param releaseId the release id
 * @param proposer the proposer's person id
 */
public record TransitionalRule(String releaseId, String proposer, Actor approver, Request migration) {

    /** Holds a hash of each approved migration. */
    private static final String APPROVED_REGISTER = "chancery.approved-migrations";

    private static final Set<Kind> WAIT_STATES = Set.of(Kind.TASK, Kind.CALL, Kind.TIMER);

    /**
     * Previews a migration before the new version is deployed. Each case is validated again when it is migrated.
     *
     * @param caseCounts the number of cases at each element
     */
    public static List<Mapping> mappings(
            ProcessMetadata from, ProcessMetadata to, Map<String, String> renamed, Map<String, Long> caseCounts) {
        Map<String, ModelStep> before = from.steps();
        Map<String, String> unchanged = before.keySet().stream()
                .filter(id -> isEquivalent(id, before, to.steps()))
                .collect(Collectors.toMap(id -> id, id -> id));
        MigrationMappingRules rules = new MigrationMappingRules(from, to, unchanged, renamed);
        return before.values().stream()
                .filter(step -> caseCounts.containsKey(step.id())
                        || renamed.containsKey(step.id())
                        || WAIT_STATES.contains(step.kind())
                                && rules.findBlocker(step.id()).isPresent())
                .map(step -> rules.mapping(step.id(), caseCounts.getOrDefault(step.id(), 0L)))
                .toList();
    }

    /** Mirrors the engine's rule: the same element type in an equivalent parent scope. */
    private static boolean isEquivalent(String id, Map<String, ModelStep> before, Map<String, ModelStep> after) {
        ModelStep old = before.get(id);
        ModelStep now = after.get(id);
        return now != null
                && List.of(old.tag(), old.parent(), old.reference(), old.multiInstance())
                        .equals(List.of(now.tag(), now.parent(), now.reference(), now.multiInstance()))
                && (old.kind() == Kind.TIMER) == (now.kind() == Kind.TIMER)
                && (!before.containsKey(old.parent())
                        || old.parent().equals(id)
                        || isEquivalent(old.parent(), before, after));
    }

    /** Returns the number of this shard's cases at each element of a version. */
    public static Map<String, Long> countCasesByElement(
            Connection connection, ModelRevisionRef.DeployedVersion version) {
        return CaseMigrator.findDefinition(connection, version.service(), version.version())
                .map(definition -> CaseMigrator.countCasesByElement(connection, definition))
                .orElse(Map.of());
    }

    /** Returns this shard's parts of a release's batches. */
    public static List<Batch> batches(Connection connection, String releaseId) {
        return new BatchRepository(connection)
                .findByRelease(releaseId).stream()
                        .map(BatchRepository.StoredBatch::batch)
                        .toList();
    }

    /** Publishes the approval in this shard's log, once, so that its witnesses accept the migrations that follow. */
    public void publish(Connection connection, Instant now) {
        if (new KeyValueRepository(connection)
                .putIfAbsent(APPROVED_REGISTER, keyOf(connection, migration), releaseId)) {
            CaseEventRecorder.annotate(
                    connection,
                    new BusinessTransition("migration-approved", now)
                            .publish()
                            .with("release", releaseId)
                            .with("service", migration.subject())
                            .with("from", migration.from())
                            .with("to", migration.to())
                            .with("renamed", new TreeMap<>(migration.renamed())));
        }
    }

    /** Returns whether this shard has published the approval of exactly these versions and this mapping. */
    static boolean isApproved(Connection connection, Request migration) {
        return new KeyValueRepository(connection)
                .find(APPROVED_REGISTER, keyOf(connection, migration))
                .isPresent();
    }

    /** On a shared ledger, the key shows to the other organisations whose service it concerns. */
    private static String keyOf(Connection connection, Request migration) {
        return (EngineTransaction.of(connection).memberScope().isShared() ? migration.subject() + " " : "")
                + ModelFiles.hash(JsonCodec.write(List.of(
                        migration.subject(), migration.from(), migration.to(), new TreeMap<>(migration.renamed()))));
    }

    /**
     * Creates a batch of cases that no earlier batch contains. A blocked case does not affect the others.
     *
     * @return {@code false} if there are none
     */
    public boolean createNextBatch(Connection connection, String shard, Instant now) {
        BatchRepository table = new BatchRepository(connection);
        List<Batch> before = batches(connection, releaseId);
        Set<String> alreadyBatched = before.stream()
                .flatMap(batch -> table.findCases(batch.id()).stream())
                .collect(Collectors.toSet());
        List<Item> items = new RunningCaseQuery(connection)
                .findAffectedCases(migration).stream()
                        .filter(number -> !alreadyBatched.contains(number))
                        .limit(DryRun.MAX_ITEMS)
                        .map(number -> new Item(shard, number, number))
                        .toList();
        if (items.isEmpty()) {
            return false;
        }
        // deterministic, so that the parts in all shards appear as one batch
        String id = UUID.nameUUIDFromBytes((releaseId + " " + before.size()).getBytes(StandardCharsets.UTF_8))
                .toString();
        Role role = approver.hasRole(Role.ADMINISTRATOR) ? Role.ADMINISTRATOR : Role.ANALYST;
        OperationContext.ReleaseApproval approval =
                new OperationContext.ReleaseApproval(releaseId, proposer, approver.personId());
        OperationContext operation =
                new OperationContext(approver, role, Reason.LAW_CHANGED, Optional.empty(), Optional.of(approval));
        table.insert(id, migration, migration.subject(), operation, now, items);
        operation.record(
                connection, BatchCoordinator.createdTransition(id, migration, migration.subject(), items.size(), now));
        return true;
    }
}
