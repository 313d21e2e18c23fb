package org.chancery.engine.rest;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import java.util.Set;
import org.chancery.engine.model.DeployedFiles;
import org.operaton.bpm.engine.rest.dto.externaltask.LockedExternalTaskDto;

/**
 * Limits the variables of fetched external tasks to those in the task's {@code workerInputs} property; none by default.
 * This is a response filter because the tasks are not known when the request arrives.
 */
final class RestFetched implements ContainerResponseFilter {

    private final RestShards shards;

    RestFetched(RestShards shards) {
        this.shards = shards;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getEntity() instanceof List<?> answers) {
            for (Object answer : answers) {
                if (answer instanceof LockedExternalTaskDto work) {
                    work.getVariables().keySet().retainAll(listed(request, work));
                }
            }
        }
    }

    private Set<String> listed(ContainerRequestContext request, LockedExternalTaskDto work) {
        String shard = RestAddress.of(request.getUriInfo().getPath()).shard();
        DeployedFiles files = shards.named(shard).files();
        return files.process(work.getProcessDefinitionId()).workerInputs().getOrDefault(work.getActivityId(), Set.of());
    }
}
