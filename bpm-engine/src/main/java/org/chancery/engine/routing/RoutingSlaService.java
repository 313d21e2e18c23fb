package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.SlaPolicy;
import org.chancery.engine.SlaService;

/** Routes legal clock commands to their shard and merges deadline lists. */
public record RoutingSlaService(DefaultShardRegistry shards) implements SlaService {

    @Override
    public Optional<SlaStatus> status(Actor actor, String caseNumber) {
        return forCase(caseNumber).status(actor, caseNumber);
    }

    @Override
    public Optional<WaitState> waitState(Actor actor, String caseNumber) {
        return forCase(caseNumber).waitState(actor, caseNumber);
    }

    @Override
    public void pause(Actor actor, String caseNumber, SlaPolicy.PauseReason reason) {
        forCase(caseNumber).pause(actor, caseNumber, reason);
    }

    @Override
    public void resume(Actor actor, String caseNumber) {
        forCase(caseNumber).resume(actor, caseNumber);
    }

    @Override
    public void extend(Actor actor, String caseNumber) {
        forCase(caseNumber).extend(actor, caseNumber);
    }

    @Override
    public Page list(Actor supervisor, Watchlist filter, int offset, int limit) {
        if (shards.isSingleShard()) {
            return shards.main().backOffice().sla().list(supervisor, filter, offset, limit);
        }
        int first = Math.clamp(offset, 0, MAX_RESULTS);
        int end = Math.clamp((long) first + limit, first, MAX_RESULTS);
        List<Page> pages = shards.engines().stream()
                .map(shard -> shard.backOffice().sla().list(supervisor, filter, 0, end))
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

    private SlaService forCase(String caseNumber) {
        return shards.engineForCase(caseNumber).backOffice().sla();
    }
}
