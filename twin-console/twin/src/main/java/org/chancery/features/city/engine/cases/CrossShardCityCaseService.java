package org.chancery.features.city.engine.cases;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.spi.shard.CrossShardService;
import org.chancery.features.city.api.CityCaseService;

/** Collects the tasks that read the twin, which may be in any shard and run on its leader. */
public interface CrossShardCityCaseService extends CityCaseService, CrossShardService {

    @Override
    default List<Job> fetchAndLock(Set<String> topics, Duration lock, int limit) {
        List<Job> jobs = new ArrayList<>();
        for (Engine shard : shards().engines()) {
            EngineAvailability state = shard.availability();
            if (jobs.size() < limit
                    && (state == EngineAvailability.OPEN || state == EngineAvailability.NO_SUBJECT_KEYS)) {
                jobs.addAll(shard.service(CityCaseService.class).fetchAndLock(topics, lock, limit - jobs.size()));
            }
        }
        return jobs;
    }

    @Override
    default void complete(Job job, Map<String, Object> results) {
        forJob(job).complete(job, results);
    }

    @Override
    default void fail(Job job, String reason) {
        forJob(job).fail(job, reason);
    }

    private CityCaseService forJob(Job job) {
        return shards().engine(shards().shardOf(job.caseNumber())).service(CityCaseService.class);
    }

    @Override
    default List<Grant> grants(Instant since, Set<String> facts, int limit) {
        return shards().engines().stream()
                .flatMap(shard -> shard.service(CityCaseService.class).grants(since, facts, limit).stream())
                .sorted(Comparator.comparing(Grant::at))
                .limit(limit)
                .toList();
    }

    @Override
    default List<Access> accesses(Actor actor, String entity, int limit) {
        return shards().engines().stream()
                .flatMap(shard -> shard.service(CityCaseService.class).accesses(actor, entity, limit).stream())
                .sorted(Comparator.comparing(Access::at).reversed())
                .limit(limit)
                .toList();
    }
}
