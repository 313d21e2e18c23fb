package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.UserTaskService;

/** Routes task commands to their shard and merges task lists. */
public record RoutingUserTaskService(DefaultShardRegistry shards) implements UserTaskService {

    @Override
    public List<Task> inbox(Actor actor) {
        return shards.engines().stream()
                .flatMap(shard -> shard.tasks().inbox(actor).stream())
                .sorted(MOST_URGENT_FIRST)
                .limit(MAX_RESULTS)
                .toList();
    }

    @Override
    public List<Task> inbox(Actor actor, String caseNumber) {
        return shards.engineForCase(caseNumber).tasks().inbox(actor, caseNumber);
    }

    @Override
    public Detail open(Actor actor, String taskId) {
        return shards.engineForId(taskId).tasks().open(actor, taskId);
    }

    @Override
    public void claim(Actor actor, String taskId) {
        shards.engineForId(taskId).tasks().claim(actor, taskId);
    }

    @Override
    public void release(Actor actor, String taskId) {
        shards.engineForId(taskId).tasks().release(actor, taskId);
    }

    @Override
    public void complete(Actor actor, String taskId, Map<String, Object> values) {
        shards.engineForId(taskId).tasks().complete(actor, taskId, values);
    }
}
