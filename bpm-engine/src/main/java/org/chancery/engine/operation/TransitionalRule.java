package org.chancery.engine.operation;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Edition;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Item;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.model.DrawnProcess;
import org.chancery.engine.model.Outline.Kind;
import org.chancery.engine.model.Outline.Step;

/**
 * A migration that two people approved as part of a release (ADR 0046). It runs as a normal batch on behalf of the
 * approver, and each record identifies both people. Requires a transaction.
 *
 * @param enactment the release id
 * @param proposer the proposer's person id
 */
public record TransitionalRule(String enactment, String proposer, Actor approver, Request migration) {

    private static final Set<Kind> WAITING = Set.of(Kind.TASK, Kind.CALL, Kind.TIMER);

    /**
     * Previews a migration before the new version is deployed. Each case is validated again when it is migrated.
     *
     * @param standing the number of cases at each element
     */
    public static List<Mapping> mappings(
            DrawnProcess from, DrawnProcess to, Map<String, String> renamed, Map<String, Long> standing) {
        Map<String, Step> before = from.outline().steps();
        Map<String, String> alike = before.keySet().stream()
                .filter(id -> isAlike(id, before, to.outline().steps()))
                .collect(Collectors.toMap(id -> id, id -> id));
        MappingRules rules = new MappingRules(from, to, alike, renamed);
        return before.values().stream()
                .filter(step -> standing.containsKey(step.id())
                        || renamed.containsKey(step.id())
                        || WAITING.contains(step.kind())
                                && rules.obstacle(step.id()).isPresent())
                .map(step -> rules.mapping(step.id(), standing.getOrDefault(step.id(), 0L)))
                .toList();
    }

    /** Mirrors the engine's rule: the same element type in an equivalent parent scope. */
    private static boolean isAlike(String id, Map<String, Step> before, Map<String, Step> after) {
        Step old = before.get(id);
        Step now = after.get(id);
        return now != null
                && List.of(old.tag(), old.parent(), old.tie(), old.many())
                        .equals(List.of(now.tag(), now.parent(), now.tie(), now.many()))
                && (old.kind() == Kind.TIMER) == (now.kind() == Kind.TIMER)
                && (!before.containsKey(old.parent())
                        || old.parent().equals(id)
                        || isAlike(old.parent(), before, after));
    }

    /** Returns the number of this shard's cases at each element of a version. */
    public static Map<String, Long> standing(Connection connection, Edition.Deployed version) {
        return Migration.definition(connection, version.service(), version.version())
                .map(definition -> Migration.standing(connection, definition))
                .orElse(Map.of());
    }

    /** Returns this shard's parts of a release's batches. */
    public static List<Batch> batches(Connection connection, String enactment) {
        return new BatchTable(connection)
                .under(enactment).stream().map(BatchTable.Kept::batch).toList();
    }

    /**
     * Creates a batch of cases that no earlier batch contains. A blocked case does not affect the others.
     *
     * @return {@code false} if there are none
     */
    public boolean orderNext(Connection connection, String shard, Instant now) {
        BatchTable table = new BatchTable(connection);
        List<Batch> before = batches(connection, enactment);
        Set<String> ordered = before.stream()
                .flatMap(batch -> table.cases(batch.id()).stream())
                .collect(Collectors.toSet());
        List<Item> items = new CaseCounts(connection)
                .reachedBy(migration).stream()
                        .filter(number -> !ordered.contains(number))
                        .limit(DryRun.MOST)
                        .map(number -> new Item(shard, number, number))
                        .toList();
        if (items.isEmpty()) {
            return false;
        }
        // deterministic, so that the parts in all shards appear as one batch
        String id = UUID.nameUUIDFromBytes((enactment + " " + before.size()).getBytes(StandardCharsets.UTF_8))
                .toString();
        Role role = approver.is(Role.ADMINISTRATOR) ? Role.ADMINISTRATOR : Role.ANALYST;
        Order.Mandate mandate = new Order.Mandate(enactment, proposer, approver.personId());
        Order order = new Order(approver, role, Ground.LAW_CHANGED, Optional.empty(), Optional.of(mandate));
        table.insert(id, migration, migration.subject(), order, now, items);
        order.tell(connection, Batches.ordered(id, migration, migration.subject(), items.size(), now));
        return true;
    }
}
