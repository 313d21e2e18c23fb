package org.chancery.features.ratings;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.shard.CrossShardService;

/** Adds up the totals of all shards. A rating and its follow-up are in the rated case's shard. */
public interface CrossShardRatingService extends RatingService, CrossShardService {

    @Override
    default List<Totals> totals() {
        return List.copyOf(shards().all().stream()
                .map(shard -> shard.engine().orElseThrow(() -> new EngineException.NotCurrent(null)))
                .flatMap(engine -> engine.service(RatingService.class).totals().stream())
                .collect(Collectors.toMap(Totals::service, count -> count, Totals::plus, TreeMap::new))
                .values());
    }
}
