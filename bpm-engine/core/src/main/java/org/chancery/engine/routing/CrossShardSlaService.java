package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.sla.SlaService;

/** Merges the deadline lists of all shards. */
public interface CrossShardSlaService extends SlaService, CoreCrossShardService {

    @Override
    default Page list(Actor supervisor, Watchlist filter, int offset, int limit) {
        if (shards().isSingleShard()) {
            return shards().main().sla().list(supervisor, filter, offset, limit);
        }
        int first = Math.clamp(offset, 0, MAX_RESULTS);
        int end = Math.clamp((long) first + limit, first, MAX_RESULTS);
        List<Page> pages = shards().engines().stream()
                .map(shard -> shard.sla().list(supervisor, filter, 0, end))
                .toList();
        return new Page(
                pages.stream()
                        .flatMap(page -> page.cases().stream())
                        .sorted(filter.comparator())
                        .limit(end)
                        .skip(first)
                        .toList(),
                Math.min(MAX_RESULTS, pages.stream().mapToInt(Page::total).sum()));
    }
}
