package org.chancery.engine.routing;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Statistics;
import org.chancery.engine.statistics.Sums;

/** Aggregates the statistics of all running shards. */
public record RoutedStatistics(RunningShards shards) implements Statistics {

    @Override
    public List<Step> steps(Actor actor, String process, String sha256, Period ended) {
        return Sums.steps(ofEach(shard -> shard.steps(actor, process, sha256, ended)));
    }

    @Override
    public List<Open> open(Actor actor) {
        return Sums.open(ofEach(shard -> shard.open(actor)));
    }

    @Override
    public List<Closed> closed(Actor actor, Period period) {
        return Sums.closed(ofEach(shard -> shard.closed(actor, period)));
    }

    private <T> Stream<T> ofEach(Function<Statistics, List<T>> question) {
        return shards.engines().stream()
                .flatMap(shard -> question.apply(shard.workplace().statistics()).stream());
    }
}
