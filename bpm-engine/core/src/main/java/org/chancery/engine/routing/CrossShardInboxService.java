package org.chancery.engine.routing;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService.Summary;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.TaskIdSet;

/** Merges the inboxes of all shards. */
public interface CrossShardInboxService extends InboxService, CoreCrossShardService {

    @Override
    default Page page(Actor actor, Filter filter, Sort sort, int offset, int limit) {
        if (shards().isSingleShard()) {
            return main().page(actor, filter, sort, offset, limit);
        }
        int upTo = Math.clamp((long) Math.max(offset, 0) + limit, 0, Integer.MAX_VALUE);
        List<Page> pages =
                all().map(shard -> shard.page(actor, filter, sort, 0, upTo)).toList();
        return new Page(
                pages.stream()
                        .flatMap(page -> page.rows().stream())
                        .sorted(sort.comparator())
                        .limit(upTo)
                        .skip(Math.max(offset, 0))
                        .toList(),
                pages.stream().mapToInt(Page::total).sum());
    }

    @Override
    default List<Integer> counts(Actor actor, List<Filter> filters) {
        List<List<Integer>> counts =
                all().map(shard -> shard.counts(actor, filters)).toList();
        return IntStream.range(0, filters.size())
                .mapToObj(index ->
                        counts.stream().mapToInt(shard -> shard.get(index)).sum())
                .toList();
    }

    @Override
    default TaskIdSet ids(Actor actor, Filter filter) {
        return all().map(shard -> shard.ids(actor, filter)).reduce(TaskIdSet.EMPTY, TaskIdSet::union);
    }

    @Override
    default List<Row> rows(Actor actor, Set<String> taskIds) {
        return all().flatMap(shard -> shard.rows(actor, taskIds).stream()).toList();
    }

    @Override
    default List<Summary> searchCases(Actor actor, String search) {
        return all().flatMap(shard -> shard.searchCases(actor, search).stream())
                .sorted(Comparator.comparing(Summary::started).reversed())
                .limit(MAX_SEARCH_RESULTS)
                .toList();
    }

    @Override
    default FilterOptions filterOptions(Actor actor) {
        List<FilterOptions> perShard =
                all().map(shard -> shard.filterOptions(actor)).toList();
        return new FilterOptions(
                mergeDistinct(perShard, FilterOptions::steps, step -> step.service() + " " + step.element()),
                mergeDistinct(perShard, FilterOptions::jurisdictions, Jurisdiction::code).stream()
                        .sorted(Comparator.comparing(Jurisdiction::code))
                        .toList(),
                mergeDistinct(perShard, FilterOptions::columns, column -> column.service() + " " + column.key()),
                perShard.getFirst().departments());
    }

    private static <T> List<T> mergeDistinct(
            List<FilterOptions> perShard, Function<FilterOptions, List<T>> part, Function<T, String> name) {
        Set<String> seen = new HashSet<>();
        return perShard.stream()
                .flatMap(choices -> part.apply(choices).stream())
                .filter(choice -> seen.add(name.apply(choice)))
                .toList();
    }

    @Override
    default void move(Actor actor, Move move) {
        shards().engineForId(move.taskId()).inboxes().move(actor, move);
    }

    @Override
    default void validateMove(Actor actor, Move move) {
        shards().engineForId(move.taskId()).inboxes().validateMove(actor, move);
    }

    private InboxService main() {
        return shards().main().inboxes();
    }

    private Stream<InboxService> all() {
        return shards().engines().stream().map(shard -> shard.inboxes());
    }
}
