package org.chancery.engine.routing;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases.Summary;
import org.chancery.engine.Inboxes;
import org.chancery.engine.TaskIds;

/** Merges the inboxes of all shards. Saved filters and options have no case and are stored in the main shard. */
public record RoutedInboxes(RunningShards shards) implements Inboxes {

    @Override
    public Page page(Actor actor, Filter filter, Sort sort, int offset, int limit) {
        if (shards.isOne()) {
            return main().page(actor, filter, sort, offset, limit);
        }
        int upTo = Math.clamp((long) Math.max(offset, 0) + limit, 0, Integer.MAX_VALUE);
        List<Page> pages =
                all().map(shard -> shard.page(actor, filter, sort, 0, upTo)).toList();
        return new Page(
                pages.stream()
                        .flatMap(page -> page.rows().stream())
                        .sorted(sort.order())
                        .limit(upTo)
                        .skip(Math.max(offset, 0))
                        .toList(),
                pages.stream().mapToInt(Page::total).sum());
    }

    @Override
    public List<Integer> counts(Actor actor, List<Filter> filters) {
        List<List<Integer>> counts =
                all().map(shard -> shard.counts(actor, filters)).toList();
        return IntStream.range(0, filters.size())
                .mapToObj(at -> counts.stream().mapToInt(shard -> shard.get(at)).sum())
                .toList();
    }

    @Override
    public TaskIds ids(Actor actor, Filter filter) {
        return all().map(shard -> shard.ids(actor, filter)).reduce(TaskIds.NONE, TaskIds::and);
    }

    @Override
    public List<Row> rows(Actor actor, Set<String> taskIds) {
        return all().flatMap(shard -> shard.rows(actor, taskIds).stream()).toList();
    }

    @Override
    public List<Summary> cases(Actor actor, String search) {
        return all().flatMap(shard -> shard.cases(actor, search).stream())
                .sorted(Comparator.comparing(Summary::started).reversed())
                .limit(MOST_FOUND)
                .toList();
    }

    @Override
    public Choices choices(Actor actor) {
        List<Choices> each = all().map(shard -> shard.choices(actor)).toList();
        return new Choices(
                once(each, Choices::steps, step -> step.service() + " " + step.element()),
                once(each, Choices::jurisdictions, Place::code).stream()
                        .sorted(Comparator.comparing(Place::code))
                        .toList(),
                once(each, Choices::columns, column -> column.service() + " " + column.key()),
                each.getFirst().departments());
    }

    private static <T> List<T> once(List<Choices> each, Function<Choices, List<T>> part, Function<T, String> name) {
        Set<String> named = new HashSet<>();
        return each.stream()
                .flatMap(choices -> part.apply(choices).stream())
                .filter(choice -> named.add(name.apply(choice)))
                .toList();
    }

    @Override
    public boolean mayTake(Actor actor, String taskId) {
        return shards.ofId(taskId).workplace().inboxes().mayTake(actor, taskId);
    }

    @Override
    public void move(Actor actor, Move move) {
        shards.ofId(move.taskId()).workplace().inboxes().move(actor, move);
    }

    @Override
    public void rehearse(Actor actor, Move move) {
        shards.ofId(move.taskId()).workplace().inboxes().rehearse(actor, move);
    }

    @Override
    public List<Saved> saved(Actor actor) {
        return main().saved(actor);
    }

    @Override
    public void save(Actor actor, String name, String group, Filter filter, Sort sort) {
        main().save(actor, name, group, filter, sort);
    }

    @Override
    public void discard(Actor actor, String savedId) {
        main().discard(actor, savedId);
    }

    @Override
    public boolean opensNext(Actor actor) {
        return main().opensNext(actor);
    }

    @Override
    public void openNext(Actor actor, boolean wanted) {
        main().openNext(actor, wanted);
    }

    private Inboxes main() {
        return shards.main().workplace().inboxes();
    }

    private Stream<Inboxes> all() {
        return shards.engines().stream().map(shard -> shard.workplace().inboxes());
    }
}
