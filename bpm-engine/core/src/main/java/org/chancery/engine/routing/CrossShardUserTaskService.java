package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.task.UserTaskService;

/** Merges the task lists of all shards. */
public interface CrossShardUserTaskService extends UserTaskService, CoreCrossShardService {

    @Override
    default List<Task> inbox(Actor actor) {
        return shards().engines().stream()
                .flatMap(shard -> shard.tasks().inbox(actor).stream())
                .sorted(MOST_URGENT_FIRST)
                .limit(MAX_RESULTS)
                .toList();
    }
}
