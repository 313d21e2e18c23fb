package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Limits;

/** Routes legal clock commands to their shard and merges deadline lists. */
public record RoutedDeadlines(RunningShards shards) implements Deadlines {

    @Override
    public Optional<Standing> standing(Actor actor, String caseNumber) {
        return of(caseNumber).standing(actor, caseNumber);
    }

    @Override
    public Optional<Waiting> waiting(Actor actor, String caseNumber) {
        return of(caseNumber).waiting(actor, caseNumber);
    }

    @Override
    public void pause(Actor actor, String caseNumber, Limits.Ground ground) {
        of(caseNumber).pause(actor, caseNumber, ground);
    }

    @Override
    public void resume(Actor actor, String caseNumber) {
        of(caseNumber).resume(actor, caseNumber);
    }

    @Override
    public void extend(Actor actor, String caseNumber) {
        of(caseNumber).extend(actor, caseNumber);
    }

    @Override
    public Page list(Actor supervisor, Watch watch, int offset, int limit) {
        if (shards.isOne()) {
            return shards.main().workplace().deadlines().list(supervisor, watch, offset, limit);
        }
        int first = Math.clamp(offset, 0, MOST);
        int end = Math.clamp((long) first + limit, first, MOST);
        List<Page> pages = shards.engines().stream()
                .map(shard -> shard.workplace().deadlines().list(supervisor, watch, 0, end))
                .toList();
        return new Page(
                pages.stream()
                        .flatMap(page -> page.cases().stream())
                        .sorted(watch.order())
                        .limit(end)
                        .skip(first)
                        .toList(),
                Math.min(MOST, pages.stream().mapToInt(Page::total).sum()));
    }

    private Deadlines of(String caseNumber) {
        return shards.ofCase(caseNumber).workplace().deadlines();
    }
}
