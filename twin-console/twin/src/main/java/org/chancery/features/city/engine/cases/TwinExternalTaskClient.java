package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.CaseRuntime;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Access;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.ledger.SubjectKeyStore;

/** Fetches and completes external tasks for the twin, which is an in-process worker. Thread-safe. */
record TwinExternalTaskClient(
        CaseRuntime runtime,
        DeployedModels models,
        TransactionRunner transactions,
        SubjectKeyStore keys,
        String worker,
        Clock clock) {

    private static final int MAX_ATTEMPTS = 3;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    List<Job> fetchAndLock(Set<String> topics, Duration lockDuration, int limit) {
        return asTwin(connection -> runtime.fetchAndLock(worker, topics, lockDuration, limit).stream()
                .map(this::toJob)
                .toList());
    }

    private Job toJob(CaseRuntime.LockedTask task) {
        ProcessMetadata process = models.process(task.definitionId());
        Map<String, Object> variables = new HashMap<>(task.variables());
        if (!process.exOfficio()) {
            variables.keySet().retainAll(process.workerInputs().getOrDefault(task.element(), Set.of()));
        }
        return new Job(
                task.id(),
                task.topic(),
                task.caseNumber(),
                task.element(),
                Collections.unmodifiableMap(variables),
                task.properties());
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
                CaseStore cases = EngineTransaction.of(connection).cases();
                cases.findByNumber(job.caseNumber())
                        .filter(caseEntity -> caseEntity.isOpenedByTwin()
                                && !caseEntity.title().equals(place))
                        .ifPresent(caseEntity -> cases.updateTitle(caseEntity.number(), place));
            }
            runtime.completeTask(job.id(), worker, toVariables(plain));
            return job;
        });
    }

    private void storePersonalValues(Connection connection, Job job, Map<String, Object> results) {
        String person = subjectId(connection, job);
        keys.find(person)
                .ifPresent(key -> results.forEach((field, value) -> {
                    if (value instanceof CityCaseService.PersonalValue it) {
                        EngineTransaction.of(connection)
                                .personalFields(keys)
                                .put(job.caseNumber(), field, person, key, it.text());
                    }
                }));
    }

    private static String subjectId(Connection connection, Job job) {
        return CaseSubjectIds.of(requireCase(connection, job)).applicant();
    }

    private static CaseEntity requireCase(Connection connection, Job job) {
        return EngineTransaction.of(connection)
                .cases()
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
            runtime.failTask(job.id(), worker, reason, MAX_ATTEMPTS, RETRY_DELAY);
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
