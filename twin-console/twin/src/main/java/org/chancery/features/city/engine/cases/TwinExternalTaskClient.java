package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.TwinTopics;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.identity.ActorContext;
import org.chancery.engine.model.DeploymentResourceCache;
import org.chancery.engine.model.ProcessMetadata;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.CaseSubjectIds;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Access;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.externaltask.ExternalTaskQueryBuilder;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;

/** Fetches and completes external tasks for the twin, which is an in-process worker. Thread-safe. */
record TwinExternalTaskClient(
        ExternalTaskService tasks,
        DeploymentResourceCache files,
        TransactionRunner transactions,
        SubjectKeyStore keys,
        String worker,
        Clock clock) {

    private static final int MAX_ATTEMPTS = 3;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    List<Job> fetchAndLock(Set<String> topics, Duration lockDuration, int limit) {
        return asTwin(connection -> {
            ExternalTaskQueryBuilder query = tasks.fetchAndLock(limit, worker);
            topics.forEach(topic -> query.topic(topic, lockDuration.toMillis()).includeExtensionProperties());
            return query.execute().stream().map(this::toJob).toList();
        });
    }

    private Job toJob(LockedExternalTask task) {
        ProcessMetadata process = files.process(task.getProcessDefinitionId());
        Map<String, Object> variables = new HashMap<>(task.getVariables());
        if (!process.exOfficio()) {
            variables.keySet().retainAll(process.workerInputs().getOrDefault(task.getActivityId(), Set.of()));
        }
        Map<String, String> properties = new HashMap<>(task.getExtensionProperties());
        properties.entrySet().removeIf(property -> property.getKey() == null || property.getValue() == null);
        return new Job(
                task.getId(),
                task.getTopicName(),
                Objects.toString(task.getBusinessKey(), ""),
                task.getActivityId(),
                Collections.unmodifiableMap(variables),
                Map.copyOf(properties));
    }

    void complete(Job job, Map<String, Object> results) {
        Map<String, Object> plain = new HashMap<>(results);
        boolean personal = plain.values().removeIf(CityCaseService.PersonalValue.class::isInstance);
        if (personal) { // creating a key needs a separate quorum round, so do it before the transaction
            String person = transactions.run(connection -> subjectId(connection, job));
            if (!keys.isErased(person)) {
                keys.create(person);
            }
        }
        asTwin(connection -> {
            if (personal) {
                storePersonalValues(connection, job, results);
            }
            if (job.topic().equals(TwinTopics.READ)) {
                recordAccess(connection, job, results.keySet());
            }
            if (results.get(CityCaseService.PLACE) instanceof String place) {
                CaseRepository cases = new CaseRepository(connection);
                cases.findByNumber(job.caseNumber())
                        .filter(caseEntity -> caseEntity.isOpenedByTwin()
                                && !caseEntity.title().equals(place))
                        .ifPresent(caseEntity -> cases.updateTitle(caseEntity.number(), place));
            }
            tasks.complete(job.id(), worker, toVariables(plain));
            return job;
        });
    }

    private void storePersonalValues(Connection connection, Job job, Map<String, Object> results) {
        String person = subjectId(connection, job);
        keys.find(person)
                .ifPresent(key -> results.forEach((field, value) -> {
                    if (value instanceof CityCaseService.PersonalValue it) {
                        new PersonalFieldRepository(connection, keys)
                                .put(job.caseNumber(), field, person, key, it.text());
                    }
                }));
    }

    private static String subjectId(Connection connection, Job job) {
        return CaseSubjectIds.of(requireCase(connection, job)).applicant();
    }

    private static CaseEntity requireCase(Connection connection, Job job) {
        return new CaseRepository(connection)
                .findByNumber(job.caseNumber())
                .orElseThrow(() -> new EngineException.NotFound("case", job.caseNumber()));
    }

    /** Records the access in the transaction that gives the values to the case, so both commit or neither. */
    private void recordAccess(Connection connection, Job job, Set<String> attributes) {
        CaseEntity caseEntity = requireCase(connection, job);
        Access access = new Access(
                caseEntity.number(),
                job.properties().get("purpose"),
                attributes.stream().sorted().toList(),
                clock.instant());
        new TwinAccessLogRepository(connection).insert(job.id(), job.entity(), access);
        CaseEventRecorder recorder = new CaseEventRecorder(connection, caseEntity.rootId());
        recorder.add(recorder.newTransition(TwinTopics.READ)
                .with("purpose", access.purpose())
                .with("attributes", access.attributes())
                .withCommitment("entity", job.entity()));
    }

    void fail(Job job, String reason) {
        asTwin(connection -> {
            ExternalTask task =
                    tasks.createExternalTaskQuery().externalTaskId(job.id()).singleResult();
            if (task != null) { // otherwise the case has taken another path
                int retries = Objects.requireNonNullElse(task.getRetries(), MAX_ATTEMPTS) - 1;
                tasks.handleFailure(job.id(), worker, reason, Math.max(retries, 0), RETRY_DELAY.toMillis());
            }
            return job;
        });
    }

    /** Drops reserved variables such as the applicant and case number. */
    static Map<String, Object> toVariables(Map<String, Object> values) {
        Map<String, Object> variables = new HashMap<>(values);
        variables.keySet().removeAll(FormSchema.RESERVED);
        return variables;
    }

    private <T> T asTwin(Function<Connection, T> command) {
        return ActorContext.runAs(Actor.TWIN, () -> transactions.runWithRetry(command));
    }
}
