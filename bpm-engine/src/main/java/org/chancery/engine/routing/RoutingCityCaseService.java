package org.chancery.engine.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.CityCaseService;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineAvailability;

/**
 * Routes the city's own cases to the main shard. Tasks that read the twin may be in any shard and run on its leader.
 */
public record RoutingCityCaseService(CityCaseService main, DefaultShardRegistry shards) implements CityCaseService {

    @Override
    public List<Job> fetchAndLock(Set<String> topics, Duration lock, int limit) {
        List<Job> jobs = new ArrayList<>();
        for (Engine shard : shards.engines()) {
            EngineAvailability state = shard.availability();
            if (jobs.size() < limit
                    && (state == EngineAvailability.OPEN || state == EngineAvailability.NO_PERSON_KEYS)) {
                jobs.addAll(shard.city().cityCases().fetchAndLock(topics, lock, limit - jobs.size()));
            }
        }
        return jobs;
    }

    @Override
    public void complete(Job job, Map<String, Object> results) {
        forJob(job).complete(job, results);
    }

    @Override
    public void fail(Job job, String reason) {
        forJob(job).fail(job, reason);
    }

    private CityCaseService forJob(Job job) {
        return shards.engine(shards.shardOf(job.caseNumber())).city().cityCases();
    }

    @Override
    public List<Grant> grants(Instant since, Set<String> facts, int limit) {
        return shards.engines().stream()
                .flatMap(shard -> shard.city().cityCases().grants(since, facts, limit).stream())
                .sorted(Comparator.comparing(Grant::at))
                .limit(limit)
                .toList();
    }

    @Override
    public List<Access> accesses(Actor actor, String entity, int limit) {
        return shards.engines().stream()
                .flatMap(shard -> shard.city().cityCases().accesses(actor, entity, limit).stream())
                .sorted(Comparator.comparing(Access::at).reversed())
                .limit(limit)
                .toList();
    }

    @Override
    public DecisionResult evaluateDecision(String decision, Map<String, Object> inputs) {
        return main.evaluateDecision(decision, inputs);
    }

    @Override
    public String open(Actor actor, String service, Map<String, Object> facts, String key) {
        return main.open(actor, service, facts, key);
    }

    @Override
    public Optional<String> findCaseNumber(Actor actor, String key) {
        return main.findCaseNumber(actor, key);
    }

    @Override
    public List<CityCase> cases(Actor actor, Optional<Instant> moment) {
        return main.cases(actor, moment);
    }

    @Override
    public List<Value> valueHistory(String caseNumber, String variable) {
        return main.valueHistory(caseNumber, variable);
    }

    @Override
    public List<Effect> effects(int limit) {
        return main.effects(limit);
    }
}
