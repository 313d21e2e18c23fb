package org.chancery.engine.module;

import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.documents.DocumentContentReader;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.module.CaseRuntime;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.externaltask.ExternalTaskQueryBuilder;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.runtime.ProcessInstance;

/** Implements {@link CaseRuntime} with Operaton's services. */
record OperatonCaseRuntime(EngineComponents components) implements CaseRuntime {

    private static final Actor OFFICE = new Actor(Actor.NO_APPLICANT, "", Set.of(), Set.of());

    @Override
    public void requireNotSuspended(String service) {
        ServiceSuspensionRepository.requireNotSuspended(components.shard(), components.transactions(), service);
    }

    @Override
    public String open(
            Connection connection, String service, FormSchema form, Map<String, Object> values, String request) {
        ProcessDefinition definition = components.models().requireLatestActive(service);
        return components
                .cases()
                .starter()
                .prepareOpening(OFFICE, definition, form, values, request, (same, number) -> {})
                .apply(connection);
    }

    @Override
    public boolean isOpened(Connection connection, String request) {
        return components.cases().starter().isOpened(connection, request);
    }

    @Override
    public String newCaseNumber(Connection connection, String service) {
        return components.cases().starter().newCaseNumber(connection, service);
    }

    @Override
    public String startProcess(CaseEntity inserted, Map<String, Object> variables) {
        return runtime()
                .startProcessInstanceById(inserted.definitionId(), inserted.number(), variables)
                .getProcessInstanceId();
    }

    @Override
    public List<MessageSubscription> findSubscriptions(CaseEntity caseEntity, String message) {
        return runtime()
                .createProcessInstanceQuery()
                .rootProcessInstanceId(caseEntity.rootId())
                .active()
                .list()
                .stream()
                .flatMap(process -> findOldestSubscription(process, message).stream())
                .toList();
    }

    private Optional<MessageSubscription> findOldestSubscription(ProcessInstance process, String message) {
        return runtime()
                .createEventSubscriptionQuery()
                .processInstanceId(process.getId())
                .eventType("message")
                .eventName(message)
                .orderByCreated()
                .asc()
                .list()
                .stream()
                .findFirst()
                .map(waiting -> new MessageSubscription(
                        message, process.getProcessDefinitionId(), waiting.getActivityId(), waiting.getExecutionId()));
    }

    @Override
    public void deliver(MessageSubscription subscription, Map<String, Object> variables) {
        runtime().messageEventReceived(subscription.message(), subscription.executionId(), variables);
    }

    @Override
    public List<LockedTask> fetchAndLock(String worker, Set<String> topics, Duration lockDuration, int limit) {
        ExternalTaskQueryBuilder query = externalTasks().fetchAndLock(limit, worker);
        topics.forEach(topic -> query.topic(topic, lockDuration.toMillis()).includeExtensionProperties());
        return query.execute().stream().map(OperatonCaseRuntime::toLockedTask).toList();
    }

    private static LockedTask toLockedTask(LockedExternalTask task) {
        Map<String, String> properties = new HashMap<>(task.getExtensionProperties());
        properties.entrySet().removeIf(property -> property.getKey() == null || property.getValue() == null);
        return new LockedTask(
                task.getId(),
                task.getTopicName(),
                Objects.toString(task.getBusinessKey(), ""),
                task.getProcessDefinitionId(),
                task.getActivityId(),
                new HashMap<>(task.getVariables()),
                Map.copyOf(properties));
    }

    @Override
    public void completeTask(String taskId, String worker, Map<String, Object> variables) {
        externalTasks().complete(taskId, worker, variables);
    }

    @Override
    public void failTask(String taskId, String worker, String reason, int attempts, Duration retryDelay) {
        ExternalTask task =
                externalTasks().createExternalTaskQuery().externalTaskId(taskId).singleResult();
        if (task != null) { // otherwise the case has taken another path
            int retries = Objects.requireNonNullElse(task.getRetries(), attempts) - 1;
            externalTasks().handleFailure(taskId, worker, reason, Math.max(retries, 0), retryDelay.toMillis());
        }
    }

    @Override
    public List<StoredDocument> findDocuments(Connection connection, String caseNumber, int limit) {
        return new DocumentContentReader(components.keys(), components.ledger(), components.decryptor())
                .findReadable(connection, caseNumber, limit);
    }

    @Override
    public Actor resolveActor(Connection connection, Actor user, CaseEntity caseEntity) {
        return new MandatePolicy(components.shard()).resolve(connection, user, caseEntity);
    }

    @Override
    public boolean isVisible(Connection connection, Actor user, CaseEntity caseEntity) {
        return new CaseAccessPolicy(
                        components.engine().getTaskService(),
                        components.models().files())
                .visibility(user, caseEntity, new CaseRepository(connection))
                .isPresent();
    }

    @Override
    public List<CaseService.Field> fieldsForReviewer(Connection connection, CaseEntity caseEntity) {
        return components.cases().fieldsForReviewer(connection, caseEntity);
    }

    private RuntimeService runtime() {
        return components.engine().getRuntimeService();
    }

    private ExternalTaskService externalTasks() {
        return components.engine().getExternalTaskService();
    }
}
