package org.chancery.engine.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.task.WorkerPermissions;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.entity.EventSubscriptionEntity;

/**
 * Restricts requests from external workers. A worker may use only its own organisation's topics
 * ({@link TaskAssignment#actsFor}), under its own account. It may set only the variables in the task's
 * {@code workerResults} property and throw only declared errors. Free text is dropped, because it may quote personal
 * data and would be stored permanently.
 *
 * <p>Messages and signals follow the naming rule for topics, and cannot return variables. A message may set
 * those that all its receivers list in {@code messageFields}.
 */
final class WorkerRequestSanitizer {

    private static final Pattern TASK =
            Pattern.compile("external-task/([^/]+)/(complete|failure|bpmnError|extendLock|lock|unlock)");
    private static final String FETCH = "external-task/fetchAndLock";
    private static final String MESSAGE = "message";
    private static final Set<String> OTHER_WORKER_PATHS = Set.of(FETCH, MESSAGE, "signal");

    /** Filtering by variable value is excluded, because repeated guesses would reveal the value. */
    private static final Set<String> ALLOWED_TOPIC_MEMBERS = Set.of(
            "topicName",
            "lockDuration",
            "variables",
            "localVariables",
            "businessKey",
            "processDefinitionId",
            "processDefinitionIdIn",
            "processDefinitionKey",
            "processDefinitionKeyIn",
            "processDefinitionVersionTag",
            "includeExtensionProperties",
            "withoutTenantId");

    /** The worker's own id. It is prefixed with the account, and the column has 255 characters. */
    private static final Pattern WORKER_ID = Pattern.compile("[A-Za-z0-9._:@-]{1,120}");

    private final ProcessEngine engine;
    private final DeploymentResourceCache files;

    WorkerRequestSanitizer(ProcessEngine engine, DeploymentResourceCache files) {
        this.engine = engine;
        this.files = files;
    }

    /**
     * Validates the request and removes disallowed content from the body.
     *
     * @throws NotPermitted if the worker may not make this request
     */
    void sanitize(Actor actor, String path, RestRequestBody body) {
        Matcher task = TASK.matcher(path);
        boolean taskRequest = task.matches();
        if (!taskRequest && !OTHER_WORKER_PATHS.contains(path)) {
            return;
        }
        Optional<ExternalTask> found = taskRequest ? find(task.group(1)) : Optional.empty();
        boolean unlock = taskRequest && "unlock".equals(task.group(2));
        if (!unlock || !actor.hasRole(Role.ADMINISTRATOR)) {
            found.ifPresent(one -> requireOwnName(actor, one.getTopicName()));
        }
        if (body.json() instanceof ObjectNode json) {
            qualifyWorkerId(actor, json);
            if (taskRequest) {
                found.ifPresent(one -> sanitize(one, task.group(2), json));
            } else if (FETCH.equals(path)) {
                checkTopics(actor, json.path("topics"));
            } else {
                requireOwnName(
                        actor,
                        json.path(MESSAGE.equals(path) ? "messageName" : "name").asText());
                checkMessage(MESSAGE.equals(path) ? json : json.without("messageName"));
                requireAllJurisdictions(actor);
            }
            variableMembers(json).flatMap(JsonNode::valueStream).forEach(WorkerRequestSanitizer::toCaseValue);
        } else if (!body.json().isMissingNode()
                && !(unlock && body.json().isNull())) { // the Java client sends null for unlock
            throw new NotPermitted("rest.not-offered", Map.of());
        }
        if (unlock) {
            found.ifPresent(one -> requireLockOwner(actor, one));
        }
    }

    private static void requireOwnName(Actor actor, String name) {
        if (name.startsWith(
                TwinTopics.PREFIX)) { // otherwise readings could be forged, and accesses would not be recorded
            throw new NotPermitted("rest.twin-topic", Map.of());
        }
        if (!TaskAssignment.actsFor(actor, name)) {
            throw new NotPermitted("rest.worker-topic", Map.of("organisation", actor.organisation()));
        }
    }

    private void requireAllJurisdictions(Actor actor) {
        new CommandTransactionRunner((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration())
                .run(connection -> {
                    WorkerPermissions.of(actor).requireAllJurisdictions();
                    return actor;
                });
    }

    private static void checkTopics(Actor actor, JsonNode topics) {
        if (!topics.isArray() && RestRequestBody.isSet(topics)) {
            throw new NotPermitted("rest.member", Map.of("member", "topics"));
        }
        for (JsonNode topic : topics) {
            requireOwnName(actor, topic.path("topicName").asText());
            new RestRequestBody(topic).findUnknownMember(ALLOWED_TOPIC_MEMBERS).ifPresent(member -> {
                throw new NotPermitted("rest.member", Map.of("member", abbreviate(member)));
            });
        }
    }

    private Optional<ExternalTask> find(String id) {
        return Optional.ofNullable(engine.getExternalTaskService()
                .createExternalTaskQuery()
                .externalTaskId(id)
                .singleResult());
    }

    /** Prefixes the worker id with the account, so a worker cannot use another account's locks. */
    private static void qualifyWorkerId(Actor actor, ObjectNode json) {
        JsonNode given = json.get("workerId");
        if (given == null) {
            return; // Operaton reports a missing id where one is required
        }
        String account = accountPrefix(actor);
        String name = given.asText().startsWith(account) ? given.asText().substring(account.length()) : given.asText();
        if (!given.isTextual() || !WORKER_ID.matcher(name).matches()) {
            throw new NotPermitted("rest.worker-id", Map.of());
        }
        json.put("workerId", account + name);
    }

    private static String accountPrefix(Actor actor) {
        return actor.personId() + "/";
    }

    private static void requireLockOwner(Actor actor, ExternalTask task) {
        String lockOwner = Optional.ofNullable(task.getWorkerId()).orElse("");
        if (!lockOwner.isEmpty() && !lockOwner.startsWith(accountPrefix(actor)) && !actor.hasRole(Role.ADMINISTRATOR)) {
            throw new NotPermitted("rest.worker-lock", Map.of());
        }
    }

    private void sanitize(ExternalTask task, String action, ObjectNode json) {
        ProcessMetadata process = files.process(task.getProcessDefinitionId());
        Set<String> allowed = process.workerResults().getOrDefault(task.getActivityId(), Set.of());
        variableNames(json)
                .filter(name -> !allowed.contains(name))
                .findFirst()
                .ifPresent(WorkerRequestSanitizer::rejectVariable);
        switch (action) {
            case "bpmnError" -> {
                json.remove("errorMessage");
                if (!process.errors().contains(json.path("errorCode").asText())) {
                    throw new NotPermitted("rest.error-code", Map.of());
                }
            }
            default -> {}
        }
    }

    private void checkMessage(ObjectNode json) {
        if (RestRequestBody.isSet(json.path("variablesInResultEnabled"))) {
            throw new NotPermitted("rest.message-result", Map.of());
        }
        if (variableNames(json).findAny().isPresent()) {
            List<Set<String>> receivers = findReceiverFields(
                    json.path("messageName").asText(), json.path("businessKey").asText(""));
            variableNames(json)
                    .filter(name ->
                            receivers.isEmpty() || !receivers.stream().allMatch(fields -> fields.contains(name)))
                    .findFirst()
                    .ifPresent(WorkerRequestSanitizer::rejectVariable);
        }
    }

    /** Returns the fields of each element of the case that waits for the message. */
    private List<Set<String>> findReceiverFields(String message, String caseNumber) {
        RuntimeService runtime = engine.getRuntimeService();
        if (caseNumber.isEmpty()) {
            // only a start event accepts variables without a case number, and only if no case would take the message
            // first
            return runtime
                    .createEventSubscriptionQuery()
                    .eventType("message")
                    .eventName(message)
                    .listPage(0, 2)
                    .stream()
                    .map(waiting -> waiting.getExecutionId() != null
                            ? Set.<String>of()
                            : files.process(((EventSubscriptionEntity) waiting).getConfiguration())
                                    .messaging()
                                    .fieldsAt(waiting.getActivityId()))
                    .toList();
        }
        return runtime.createProcessInstanceQuery().processInstanceBusinessKey(caseNumber).list().stream()
                .flatMap(process -> runtime
                        .createEventSubscriptionQuery()
                        .processInstanceId(process.getId())
                        .eventType("message")
                        .eventName(message)
                        .list()
                        .stream()
                        .map(waiting -> files.process(process.getProcessDefinitionId())
                                .messaging()
                                .fieldsAt(waiting.getActivityId())))
                .toList();
    }

    /** Rewrites a typed value so that Operaton neither rounds it nor keeps it out of the record. */
    private static void toCaseValue(JsonNode variable) {
        if (!(variable instanceof ObjectNode typed)) {
            throw CaseValues.invalid();
        }
        String kind = typed.path("valueInfo").path("kind").asText();
        typed.remove("valueInfo"); // witnesses could not check a path that a transient value chose
        JsonNode value = typed.path("value");
        String type = typed.path("type").asText("").toLowerCase(Locale.ROOT);
        if (value.isNull() || value.isMissingNode()) {
            typed.removeAll();
            return;
        }
        Object exact = switch (type) {
            case "" -> decode(value);
            case "json" -> value.isTextual() ? CaseValueCodec.read(value.asText()) : decode(value);
            case "double" -> CaseValues.parse(ValueKind.NUMBER, value.asText());
            case "string" ->
                kind.isEmpty()
                        ? typed
                        : CaseValues.parse(
                                ValueKind.forTypeName(kind).orElseThrow(CaseValues::invalid), value.asText());
            case "boolean", "short", "integer", "long", "date" -> typed;
            default -> throw CaseValues.invalid();
        };
        if (exact != typed) {
            typed.put("type", StoredVariable.JSON).put("value", CaseValueCodec.write(exact));
        }
    }

    /** Returns the names of the variables that the body would set, through any variables member. */
    private static Stream<String> variableNames(ObjectNode json) {
        return variableMembers(json).flatMap(JsonNode::propertyStream).map(Map.Entry::getKey);
    }

    private static Stream<JsonNode> variableMembers(ObjectNode json) {
        return json.propertyStream()
                .filter(member -> member.getKey().toLowerCase(Locale.ROOT).contains("variables"))
                .map(Map.Entry::getValue);
    }

    private static void rejectVariable(String variable) {
        throw new NotPermitted("rest.worker-variables", Map.of("name", abbreviate(variable)));
    }

    private static String abbreviate(String name) {
        return name.length() <= 64 ? name : name.substring(0, 64) + "…";
    }

    private static Object decode(JsonNode value) {
        return CaseValueCodec.decode(RestRequestBody.JSON.convertValue(value, Object.class));
    }
}
