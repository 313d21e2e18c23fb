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
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Operations;
import org.chancery.engine.operation.OperationDesk;

/**
 * Routes administrative commands and merges results. A batch has one part, with the same id, in each shard with items.
 */
public record RoutedOperations(RunningShards shards) implements Operations {

    @Override
    public List<Cause> causes(Actor actor) {
        return merged(shard -> shard.causes(actor), Cause::id, RoutedOperations::sum).stream()
                .sorted(OperationDesk.MOST_FIRST)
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
    public List<Incident> incidents(Actor actor, String cause, int limit) {
        return all().flatMap(shard -> shard.incidents(actor, cause, limit).stream())
                .sorted(Comparator.comparing(Incident::at))
                .limit(Math.max(limit, 1))
                .toList();
    }

    @Override
    public Optional<String> trace(Actor actor, String incident) {
        return of(shards.ofId(incident)).trace(actor, incident);
    }

    @Override
    public void note(Actor actor, String cause, String text) {
        orMain(all().filter(shard -> !shard.incidents(actor, cause, 1).isEmpty()))
                .forEach(shard -> shard.note(actor, cause, text));
    }

    @Override
    public void retry(Actor actor, String incident, Ground ground) {
        of(shards.ofId(incident)).retry(actor, incident, ground);
    }

    @Override
    public Course course(Actor actor, String caseNumber) {
        return of(shards.ofCase(caseNumber)).course(actor, caseNumber);
    }

    @Override
    public void edit(Actor actor, String caseNumber, String name, String before, String after, Ground ground) {
        of(shards.ofCase(caseNumber)).edit(actor, caseNumber, name, before, after, ground);
    }

    @Override
    public void modify(Actor actor, String caseNumber, Move move, Ground ground) {
        of(shards.ofCase(caseNumber)).modify(actor, caseNumber, move, ground);
    }

    @Override
    public void restart(Actor actor, String caseNumber, List<String> seen, Ground ground) {
        of(shards.ofCase(caseNumber)).restart(actor, caseNumber, seen, ground);
    }

    @Override
    public void suspend(Actor actor, String caseNumber, boolean suspended, Ground ground) {
        of(shards.ofCase(caseNumber)).suspend(actor, caseNumber, suspended, ground);
    }

    /** The main shard is merged first, so its definition ids and suspension state take precedence. */
    @Override
    public List<Service> services(Actor actor) {
        return merged(
                shard -> shard.services(actor),
                Service::key,
                (one, other) -> new Service(
                        one.key(),
                        one.suspended(),
                        merged(
                                Stream.concat(one.versions().stream(), other.versions().stream()),
                                Version::number,
                                RoutedOperations::sum)));
    }

    private static Version sum(Version one, Version other) {
        return new Version(
                one.number(), one.definitionId(), one.open() + other.open(), one.suspended() + other.suspended());
    }

    @Override
    public void suspendService(Actor actor, String service, boolean suspended, Ground ground) {
        of(shards.main()).suspendService(actor, service, suspended, ground);
    }

    @Override
    public List<Mapping> mappings(Actor actor, Request migration) {
        return merged(
                shard -> shard.mappings(actor, migration),
                Mapping::element,
                (one, other) -> new Mapping(
                        one.element(), one.cases() + other.cases(), one.target(), one.choices(), one.obstacle()));
    }

    @Override
    public DryRun dryRun(Actor actor, Request request) {
        List<DryRun> parts = all().map(shard -> shard.dryRun(actor, request)).toList();
        return new DryRun(
                request,
                parts.stream().flatMap(part -> part.items().stream()).toList(),
                parts.stream().mapToLong(DryRun::left).sum());
    }

    /** Not atomic: if a shard rejects its part, earlier parts remain. Repeating the call creates the rest. */
    @Override
    public void order(Actor actor, String batch, DryRun shown, Ground ground) {
        Map<String, List<Item>> parts = shown.items().stream().collect(Collectors.groupingBy(Item::shard));
        if (parts.isEmpty()) {
            of(shards.main()).order(actor, batch, shown, ground);
        }
        parts.forEach((shard, items) ->
                of(shards.engine(shard)).order(actor, batch, new DryRun(shown.request(), items, 0), ground));
    }

    @Override
    public List<Batch> batches(Actor actor) {
        return merged(shard -> shard.batches(actor), Batch::id, RoutedOperations::sum).stream()
                .sorted(Comparator.comparing(Batch::at).reversed())
                .limit(OperationDesk.BATCHES)
                .toList();
    }

    @Override
    public Optional<Batch> batch(Actor actor, String batch) {
        return all().flatMap(shard -> shard.batch(actor, batch).stream()).reduce(RoutedOperations::sum);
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
    public List<Failure> failures(Actor actor, String batch) {
        return all().flatMap(shard -> shard.failures(actor, batch).stream()).toList();
    }

    @Override
    public void steer(Actor actor, String batch, Steering how, Ground ground) {
        orMain(all().filter(shard -> shard.batch(actor, batch)
                                .filter(part -> how.fits(part.state()))
                                .isPresent())
                        .filter(shard -> how != Steering.REPEAT
                                || !shard.failures(actor, batch).isEmpty()))
                .forEach(shard -> shard.steer(actor, batch, how, ground));
    }

    /** Falls back to the main shard, which then reports the error. */
    private List<Operations> orMain(Stream<Operations> able) {
        List<Operations> found = able.toList();
        return found.isEmpty() ? List.of(of(shards.main())) : found;
    }

    private <T> List<T> merged(Function<Operations, Collection<T>> ask, Function<T, ?> key, BinaryOperator<T> sum) {
        return merged(all().flatMap(shard -> ask.apply(shard).stream()), key, sum);
    }

    private static <T> List<T> merged(Stream<T> parts, Function<T, ?> key, BinaryOperator<T> sum) {
        Map<Object, T> merged = new LinkedHashMap<>();
        parts.forEach(part -> merged.merge(key.apply(part), part, sum));
        return List.copyOf(merged.values());
    }

    private Stream<Operations> all() {
        return shards.engines().stream().map(RoutedOperations::of);
    }

    private static Operations of(Engine shard) {
        return shard.workplace().operations();
    }
}
