package org.chancery.engine.rest;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import java.util.Set;
import org.chancery.engine.model.DeploymentResourceCache;
import org.operaton.bpm.engine.rest.dto.externaltask.LockedExternalTaskDto;

/**
 * Limits the variables of fetched external tasks to those in the task's {@code workerInputs} property; none by default.
 * This is a response filter because the tasks are not known when the request arrives.
 */
final class WorkerInputFilter implements ContainerResponseFilter {

    private final RestShardRegistry shards;

    WorkerInputFilter(RestShardRegistry shards) {
        this.shards = shards;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getEntity() instanceof List<?> results) {
            for (Object result : results) {
                if (result instanceof LockedExternalTaskDto task) {
                    task.getVariables().keySet().retainAll(allowedVariables(request, task));
                }
            }
        }
    }

    private Set<String> allowedVariables(ContainerRequestContext request, LockedExternalTaskDto task) {
        String shard = RestPath.parse(request.getUriInfo().getPath()).shard();
        DeploymentResourceCache files = shards.get(shard).files();
        return files.process(task.getProcessDefinitionId()).workerInputs().getOrDefault(task.getActivityId(), Set.of());
    }
}
