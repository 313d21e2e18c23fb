package org.chancery.engine.routing;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.admin.DefaultProcessAdminService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.node.Engine;

/**
 * Routes administrative commands and merges results. A batch has one part, with the same id, in each shard with items.
 */
public interface CrossShardProcessAdminService extends ProcessAdminService, CoreCrossShardService {

    @Override
    default List<Cause> causes(Actor actor) {
        return merge(shard -> shard.causes(actor), Cause::id, CrossShardProcessAdminService::sum).stream()
                .sorted(DefaultProcessAdminService.MOST_FREQUENT_FIRST)
                .toList();
    }

    private static Cause sum(Cause one, Cause other) {
        return new Cause(
                one.id(),
                one.service(),
                one.definitionId(),
                one.element(),
                one.source(),
                one.failure(),
                one.count() + other.count(),
                Collections.min(List.of(one.first(), other.first())),
                Collections.max(List.of(one.last(), other.last())),
                Stream.concat(one.note().stream(), other.note().stream()).max(Comparator.comparing(Note::at)));
    }

    @Override
    default List<Incident> incidents(Actor actor, String cause, int limit) {
        return all().flatMap(shard -> shard.incidents(actor, cause, limit).stream())
                .sorted(Comparator.comparing(Incident::at))
                .limit(Math.max(limit, 1))
                .toList();
    }

    @Override
    default void saveNote(Actor actor, String cause, String text) {
        orMain(all().filter(shard -> !shard.incidents(actor, cause, 1).isEmpty()))
                .forEach(shard -> shard.saveNote(actor, cause, text));
    }

    /** The main shard is merged first, so its definition ids and suspension state take precedence. */
    @Override
    default List<Service> services(Actor actor) {
        return merge(
                shard -> shard.services(actor),
                Service::key,
                (one, other) -> new Service(
                        one.key(),
                        one.suspended(),
                        merge(
                                Stream.concat(one.versions().stream(), other.versions().stream()),
                                Version::number,
                                CrossShardProcessAdminService::sum)));
    }

    private static Version sum(Version one, Version other) {
        return new Version(
                one.number(), one.definitionId(), one.open() + other.open(), one.suspended() + other.suspended());
    }

    @Override
    default List<Mapping> mappings(Actor actor, Request migration) {
        return merge(
                shard -> shard.mappings(actor, migration),
                Mapping::element,
                (one, other) -> new Mapping(
                        one.element(), one.cases() + other.cases(), one.target(), one.choices(), one.obstacle()));
    }

    @Override
    default DryRun dryRun(Actor actor, Request request) {
        List<DryRun> parts = all().map(shard -> shard.dryRun(actor, request)).toList();
        return new DryRun(
                request,
                parts.stream().flatMap(part -> part.items().stream()).toList(),
                parts.stream().mapToLong(DryRun::remaining).sum(),
                parts.stream().flatMap(part -> part.refused().stream()).toList(),
                parts.stream().flatMap(part -> part.deviations().stream()).toList());
    }

    /** Not atomic: if a shard rejects its part, earlier parts remain. Repeating the call creates the rest. */
    @Override
    default void submitBatch(Actor actor, String batch, DryRun dryRun, Reason reason) {
        Map<String, List<Item>> parts = dryRun.items().stream().collect(Collectors.groupingBy(Item::shard));
        if (parts.isEmpty()) {
            serviceOf(shards().main()).submitBatch(actor, batch, dryRun, reason);
        }
        parts.forEach((shard, items) -> serviceOf(shards().engine(shard))
                .submitBatch(actor, batch, new DryRun(dryRun.request(), items, 0), reason));
    }

    @Override
    default List<Batch> batches(Actor actor) {
        return merge(shard -> shard.batches(actor), Batch::id, CrossShardProcessAdminService::sum).stream()
                .sorted(Comparator.comparing(Batch::at).reversed())
                .limit(DefaultProcessAdminService.MAX_LISTED_BATCHES)
                .toList();
    }

    @Override
    default Optional<Batch> findBatch(Actor actor, String batch) {
        return all().flatMap(shard -> shard.findBatch(actor, batch).stream())
                .reduce(CrossShardProcessAdminService::sum);
    }

    private static Batch sum(Batch one, Batch other) {
        return new Batch(
                one.id(),
                one.request(),
                one.service(),
                one.ground(),
                one.by(),
                one.at(),
                Collections.min(List.of(one.state(), other.state())),
                one.total() + other.total(),
                one.done() + other.done(),
                one.failed() + other.failed());
    }

    @Override
    default List<Failure> failures(Actor actor, String batch) {
        return all().flatMap(shard -> shard.failures(actor, batch).stream()).toList();
    }

    @Override
    default void controlBatch(Actor actor, String batch, BatchControl command, Reason reason) {
        orMain(all().filter(shard -> shard.findBatch(actor, batch)
                                .filter(part -> command.isAllowedIn(part.state()))
                                .isPresent())
                        .filter(shard -> command != BatchControl.REPEAT
                                || !shard.failures(actor, batch).isEmpty()))
                .forEach(shard -> shard.controlBatch(actor, batch, command, reason));
    }

    /** Falls back to the main shard, which then reports the error. */
    private List<ProcessAdminService> orMain(Stream<ProcessAdminService> candidates) {
        List<ProcessAdminService> found = candidates.toList();
        return found.isEmpty() ? List.of(serviceOf(shards().main())) : found;
    }

    private <T> List<T> merge(
            Function<ProcessAdminService, Collection<T>> query, Function<T, ?> key, BinaryOperator<T> sum) {
        return merge(all().flatMap(shard -> query.apply(shard).stream()), key, sum);
    }

    private static <T> List<T> merge(Stream<T> parts, Function<T, ?> key, BinaryOperator<T> sum) {
        Map<Object, T> merged = new LinkedHashMap<>();
        parts.forEach(part -> merged.merge(key.apply(part), part, sum));
        return List.copyOf(merged.values());
    }

    private Stream<ProcessAdminService> all() {
        return shards().engines().stream().map(CrossShardProcessAdminService::serviceOf);
    }

    private static ProcessAdminService serviceOf(Engine shard) {
        return shard.processAdmin();
    }
}
