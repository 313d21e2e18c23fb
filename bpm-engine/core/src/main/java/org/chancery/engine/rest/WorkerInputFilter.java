package org.chancery.engine.rest;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.rest.dto.externaltask.LockedExternalTaskDto;

/**
 * Limits the variables of fetched external tasks to those in the task's {@code workerInputs} property; none by default.
 * It adds those in {@code personalWorkerInputs}, once their disclosure is recorded.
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
        RestShard shard =
                shards.get(RestPath.parse(request.getUriInfo().getPath()).shard());
        DeploymentResourceCache files = shard.files();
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
        readPersonal(shard, task).forEach((name, value) -> {
            withheld.remove(name);
            boolean plain = value instanceof String || value instanceof Boolean;
            ObjectNode variable = json.withObjectProperty("variables").putObject(name);
            variable.put("type", plain ? value.getClass().getSimpleName() : "Json")
                    .putObject("valueInfo");
            variable.putPOJO("value", plain ? value : CaseValueCodec.write(value));
        });
        if (!withheld.isEmpty()) {
            json.withObjectProperty("extensionProperties").put("withheldVariables", String.join(",", withheld));
        }
        return json;
    }

    private static Map<String, Object> readPersonal(RestShard shard, LockedExternalTaskDto task) {
        Set<String> names = shard.files()
                .process(task.getProcessDefinitionId())
                .personalWorkerInputs()
                .getOrDefault(task.getActivityId(), Set.of());
        if (names.isEmpty()) {
            return Map.of();
        }
        var transactions = new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) shard.engine().getProcessEngineConfiguration());
        return shard.disclosures()
                .disclose(session -> transactions.run(connection -> {
                    ExecutionEntity execution =
                            Context.getCommandContext().getExecutionManager().findExecutionById(task.getExecutionId());
                    Optional<CaseEntity> caseEntity = Optional.ofNullable(execution)
                            .flatMap(running ->
                                    new CaseRepository(connection).findByRoot(running.getRootProcessInstanceId()));
                    Map<String, Object> values = new TreeMap<>();
                    caseEntity.ifPresent(found -> {
                        Map<String, Set<String>> subjects = new HashMap<>();
                        names.forEach(name -> read(execution, name).ifPresent(value -> {
                            values.put(name, value.value());
                            subjects.put(name, value.subjects());
                        }));
                        var worker = new DataRequest.Reader(task.getWorkerId().split("/")[0], "");
                        DataRequest request = DataRequest.ofCase(worker, Channel.WORKER, found, subjects);
                        values.keySet()
                                .removeAll(session.request(request.withItem(task.getId()))
                                        .keySet());
                    });
                    return values;
                }));
    }

    /** Returns empty if the value is missing or erased. */
    private static Optional<PersonalValue> read(ExecutionEntity execution, String name) {
        ExpressionScope scope = new ExpressionScope(execution);
        try {
            return Optional.ofNullable(scope.read(name))
                    .map(value -> scope.protect(value, "") instanceof PersonalValue personal
                            ? personal
                            : new PersonalValue(value, Set.of(), Set.of()));
        } catch (EngineException.NotPermitted erased) {
            return Optional.empty();
        }
    }
}
