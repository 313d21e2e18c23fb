package org.chancery.engine.routing;

import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.transparency.PublicCaseService;

/** Merges the performance of all shards. */
public interface CrossShardPublicCaseService extends PublicCaseService, CoreCrossShardService {

    @Override
    default Map<String, Performance> performance() {
        return shards().engines().stream()
                .flatMap(shard -> shard.service(PublicCaseService.class).performance().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Performance::plus));
    }
}
