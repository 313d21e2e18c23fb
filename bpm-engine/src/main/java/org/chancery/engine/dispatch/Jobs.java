package org.chancery.engine.dispatch;

import java.math.BigDecimal;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Access;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.externaltask.ExternalTaskQueryBuilder;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;

/** Fetches and completes external tasks for the twin, which is an in-process worker. Thread-safe. */
record Jobs(
        ExternalTaskService tasks,
        DeployedFiles files,
        Transactions transactions,
        PersonKeys keys,
        String worker,
        Clock clock) {

    private static final int ATTEMPTS = 3;
    private static final Duration AGAIN_AFTER = Duration.ofSeconds(10);

    List<Job> take(Set<String> topics, Duration lock, int most) {
        return asTwin(connection -> {
            ExternalTaskQueryBuilder query = tasks.fetchAndLock(most, worker);
            topics.forEach(topic -> query.topic(topic, lock.toMillis()).includeExtensionProperties());
            return query.execute().stream().map(this::job).toList();
        });
    }

    private Job job(LockedExternalTask task) {
        ProcessFile process = files.process(task.getProcessDefinitionId());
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

    void finish(Job job, Map<String, Object> results) {
        Map<String, Object> plain = new HashMap<>(results);
        boolean personal = plain.values().removeIf(Dispatch.Personal.class::isInstance);
        if (personal) { // creating a key needs a separate quorum round, so do it before the transaction
            String person = transactions.run(connection -> person(connection, job));
            if (!keys.erased(person)) {
                keys.create(person);
            }
        }
        asTwin(connection -> {
            if (personal) {
                seal(connection, job, results);
            }
            if (job.topic().equals(Dispatch.READ)) {
                tellAccess(connection, job, results.keySet());
            }
            if (results.get(Dispatch.PLACE) instanceof String place) {
                CaseTable cases = new CaseTable(connection);
                cases.byNumber(job.caseNumber())
                        .filter(file -> file.isExOfficio() && !file.title().equals(place))
                        .ifPresent(file -> cases.title(file.number(), place));
            }
            tasks.complete(job.id(), worker, variables(plain));
            return job;
        });
    }

    private void seal(Connection connection, Job job, Map<String, Object> results) {
        String person = person(connection, job);
        keys.find(person)
                .ifPresent(key -> results.forEach((field, value) -> {
                    if (value instanceof Dispatch.Personal it) {
                        new FieldTable(connection, keys).put(job.caseNumber(), field, person, key, it.text());
                    }
                }));
    }

    private static String person(Connection connection, Job job) {
        return CasePersons.of(file(connection, job)).applicant();
    }

    private static CaseFile file(Connection connection, Job job) {
        return new CaseTable(connection)
                .byNumber(job.caseNumber())
                .orElseThrow(() -> new EngineException.NotFound("case", job.caseNumber()));
    }

    /** Records the access in the transaction that gives the values to the case, so both commit or neither. */
    private void tellAccess(Connection connection, Job job, Set<String> read) {
        CaseFile file = file(connection, job);
        Access access = new Access(
                file.number(),
                job.properties().get("purpose"),
                read.stream().sorted().toList(),
                clock.instant());
        new AccessTable(connection).insert(job.id(), job.entity(), access);
        CaseTransitions record = new CaseTransitions(connection, file.rootId());
        record.add(record.of(Dispatch.READ)
                .with("purpose", access.purpose())
                .with("attributes", access.attributes())
                .committing("entity", job.entity()));
    }

    void fail(Job job, String reason) {
        asTwin(connection -> {
            ExternalTask task =
                    tasks.createExternalTaskQuery().externalTaskId(job.id()).singleResult();
            if (task != null) { // otherwise the case has taken another path
                int left = Objects.requireNonNullElse(task.getRetries(), ATTEMPTS) - 1;
                tasks.handleFailure(job.id(), worker, reason, Math.max(left, 0), AGAIN_AFTER.toMillis());
            }
            return job;
        });
    }

    /** Converts values to engine types and drops reserved variables such as the applicant and case number. */
    static Map<String, Object> variables(Map<String, Object> values) {
        Map<String, Object> variables = new HashMap<>();
        values.forEach((name, value) -> variables.put(
                name,
                switch (value) {
                    case BigDecimal number -> number.doubleValue();
                    case Instant moment -> Date.from(moment);
                    case null, default -> value;
                }));
        variables.keySet().removeAll(FormSchema.RESERVED);
        return variables;
    }

    private <T> T asTwin(Function<Connection, T> act) {
        return Acting.as(ControlRoom.TWIN, () -> transactions.runInTurn(act));
    }
}
