package org.chancery.features.reports.engine.statistics;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.shard.CrossShardService;
import org.chancery.features.reports.api.StatisticsService;

/** Aggregates the statistics of all running shards. */
public interface CrossShardStatisticsService extends StatisticsService, CrossShardService {

    @Override
    default List<Step> steps(Actor actor, String process, String sha256, Period ended) {
        return StatisticsMerger.mergeSteps(queryAll(shard -> shard.steps(actor, process, sha256, ended)));
    }

    @Override
    default List<OpenCases> openCases(Actor actor) {
        return StatisticsMerger.mergeOpen(queryAll(shard -> shard.openCases(actor)));
    }

    @Override
    default List<ClosedCases> closedCases(Actor actor, Period period) {
        return StatisticsMerger.mergeClosed(queryAll(shard -> shard.closedCases(actor, period)));
    }

    private <T> Stream<T> queryAll(Function<StatisticsService, List<T>> query) {
        return shards().engines().stream()
                .flatMap(shard -> query.apply(shard.service(StatisticsService.class)).stream());
    }
}
