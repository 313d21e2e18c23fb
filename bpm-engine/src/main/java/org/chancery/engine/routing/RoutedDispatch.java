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
import org.chancery.engine.Availability;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Engine;

/**
 * Routes the city's own cases to the main shard. Tasks that read the twin may be in any shard and run on its leader.
 */
public record RoutedDispatch(Dispatch main, RunningShards shards) implements Dispatch {

    @Override
    public List<Job> take(Set<String> topics, Duration lock, int most) {
        List<Job> jobs = new ArrayList<>();
        for (Engine shard : shards.engines()) {
            Availability state = shard.availability();
            if (jobs.size() < most && (state == Availability.OPEN || state == Availability.NO_PERSON_KEYS)) {
                jobs.addAll(shard.controlRoom().dispatch().take(topics, lock, most - jobs.size()));
            }
        }
        return jobs;
    }

    @Override
    public void finish(Job job, Map<String, Object> results) {
        of(job).finish(job, results);
    }

    @Override
    public void fail(Job job, String reason) {
        of(job).fail(job, reason);
    }

    private Dispatch of(Job job) {
        return shards.engine(shards.of(job.caseNumber())).controlRoom().dispatch();
    }

    @Override
    public List<Grant> grants(Instant since, Set<String> facts, int most) {
        return shards.engines().stream()
                .flatMap(shard -> shard.controlRoom().dispatch().grants(since, facts, most).stream())
                .sorted(Comparator.comparing(Grant::at))
                .limit(most)
                .toList();
    }

    @Override
    public List<Access> accesses(Actor actor, String entity, int most) {
        return shards.engines().stream()
                .flatMap(shard -> shard.controlRoom().dispatch().accesses(actor, entity, most).stream())
                .sorted(Comparator.comparing(Access::at).reversed())
                .limit(most)
                .toList();
    }

    @Override
    public Answer decide(String decision, Map<String, Object> inputs) {
        return main.decide(decision, inputs);
    }

    @Override
    public String open(Actor actor, String service, Map<String, Object> facts, String key) {
        return main.open(actor, service, facts, key);
    }

    @Override
    public Optional<String> caseOf(Actor actor, String key) {
        return main.caseOf(actor, key);
    }

    @Override
    public List<CityCase> cases(Actor actor, Optional<Instant> moment) {
        return main.cases(actor, moment);
    }

    @Override
    public List<Value> values(String caseNumber, String variable) {
        return main.values(caseNumber, variable);
    }

    @Override
    public List<Effect> effects(int most) {
        return main.effects(most);
    }
}
