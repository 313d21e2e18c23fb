package org.chancery.engine.rest;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PersonalValue;
import org.chancery.engine.model.DeploymentResourceCache;
import org.operaton.bpm.engine.rest.dto.externaltask.LockedExternalTaskDto;

/**
 * Limits the variables of fetched external tasks to those in the task's {@code workerInputs} property; none by default.
 * The extension property {@code withheldVariables} names the others, since Camunda's clients can read it.
 * This is a response filter because the tasks are not known when the request arrives.
 */
final class WorkerInputFilter implements ContainerResponseFilter {

    private final RestShardRegistry shards;
    private final ObjectMapper mapper = new CaseValueJacksonConfigurator().getContext(LockedExternalTaskDto.class);

    WorkerInputFilter(RestShardRegistry shards) {
        this.shards = shards;
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (response.getEntity() instanceof List<?> results
                && results.stream().anyMatch(LockedExternalTaskDto.class::isInstance)) {
            response.setEntity(results.stream()
                    .map(result -> result instanceof LockedExternalTaskDto task ? restrict(request, task) : result)
                    .toList());
        }
    }

    private ObjectNode restrict(ContainerRequestContext request, LockedExternalTaskDto task) {
        DeploymentResourceCache files = shards.get(
                        RestPath.parse(request.getUriInfo().getPath()).shard())
                .files();
        Set<String> allowed = files.process(task.getProcessDefinitionId())
                .workerInputs()
                .getOrDefault(task.getActivityId(), Set.of());
        Set<String> withheld = new TreeSet<>(task.getVariables().keySet());
        files.forms(task.getProcessDefinitionId())
                .flatMap(form -> form.fields().stream())
                .filter(FormField::personal)
                .forEach(field -> withheld.add(field.key()));
        task.getVariables()
                .entrySet()
                .removeIf(variable -> !allowed.contains(variable.getKey())
                        || variable.getValue().getValue() instanceof PersonalValue.Encrypted);
        withheld.removeAll(task.getVariables().keySet());
        withheld.removeAll(FormSchema.RESERVED);
        ObjectNode json = mapper.valueToTree(task);
        if (!withheld.isEmpty()) {
            json.withObjectProperty("extensionProperties").put("withheldVariables", String.join(",", withheld));
        }
        return json;
    }
}
