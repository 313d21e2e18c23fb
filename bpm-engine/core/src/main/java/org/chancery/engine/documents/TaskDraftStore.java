package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.DocumentService.Draft;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.UserTaskPermissions;
import org.operaton.bpm.engine.OptimisticLockingException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores form drafts in {@code CH_DRAFT}: one row per task and person, with a JSON object of encrypted values by field
 * key. Each value is encrypted for its data subject and also for the applicant, because the ledger retains every
 * draft's ciphertext and a subject who appears only in drafts cannot be selected for erasure.
 */
record TaskDraftStore(
        DocumentContext context,
        DefaultUserTaskService tasks,
        DeploymentResourceCache files,
        WriteRateLimiter rateLimiter) {

    /** Enough for four lists of maximum length. */
    static final int MAX_JSON_BYTES = 4 * FormInputValidator.MAX_LIST_LENGTH * 3;

    /** Bytes that count as one save for rate limiting. */
    static final int BYTES_PER_PERMIT = 4096;

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    private static final TypeReference<Map<String, byte[]>> CIPHERTEXT_MAP = new TypeReference<>() {};

    Optional<Draft> find(Actor actor, String taskId) {
        return context.transactions().run(connection -> {
            Optional<String> assignee = requireAssigned(actor, taskId).assignee();
            return load(connection, actor.personId(), taskId)
                    .or(() -> assignee.flatMap(absent -> load(connection, absent, taskId)));
        });
    }

    void save(Actor actor, String taskId, Map<String, Object> values) {
        if (toJson(values).length > MAX_JSON_BYTES) {
            throw new NotPermitted("document.draft-too-long", Map.of());
        }
        Map<String, byte[]> encrypted = new TreeMap<>();
        Map<String, Object> accepted = new TreeMap<>();
        context.transactions()
                .run(connection -> subjectsByField(connection, requireAssigned(actor, taskId), values))
                .forEach((field, persons) -> context.jointKey(persons).ifPresent(key -> {
                    accepted.put(field, values.get(field));
                    encrypted.put(
                            field,
                            key.encrypt(encryptionContext(actor.personId(), taskId, field), toJson(values.get(field))));
                }));
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            int revision = revision(connection, taskId);
            requireAssigned(actor, taskId);
            Map<String, Object> before = load(connection, actor.personId(), taskId)
                    .map(Draft::values)
                    .orElse(Map.of());
            if (!Arrays.equals(toJson(before), toJson(accepted))) {
                rateLimiter.acquire(actor.personId(), Math.ceilDiv(toJson(encrypted).length, BYTES_PER_PERMIT));
                write(connection, actor, taskId, encrypted);
                incrementTaskRevision(connection, taskId, revision);
                context.recordWithoutCase(connection, "draft-saved");
            }
        });
    }

    private UserTaskService.Task requireAssigned(Actor actor, String taskId) {
        UserTaskService.Task task = tasks.get(actor, taskId);
        if (UserTaskPermissions.of(taskId, actor)
                .filter(UserTaskPermissions::isAssignee)
                .isEmpty()) {
            throw new NotPermitted("document.assignee-only", Map.of());
        }
        return task;
    }

    /** Returns the subjects whose keys encrypt each field. Omits read-only fields and those of erased subjects. */
    private Map<String, Set<String>> subjectsByField(
            Connection connection, UserTaskService.Task task, Map<String, Object> values) {
        CaseEntity file = new CaseRepository(connection)
                .findByNumber(task.caseNumber())
                .orElseThrow(() -> new NotFound("case", task.caseNumber()));
        String form = files.process(task.definitionId()).taskForms().get(task.element());
        Map<String, Set<String>> subjects = new HashMap<>();
        for (FormField field : files.form(task.definitionId(), form).fields()) {
            if (field.readOnly() || !values.containsKey(field.key())) {
                continue;
            }
            Set<String> persons = new HashSet<>(Set.of(CaseSubjectIds.of(file).applicant()));
            if (field.isPersonList()) {
                persons.addAll(listSubjects(connection, file, field.key(), values.get(field.key())));
            } else if (field.personal()) {
                String person = CaseSubjectIds.of(file).forSubject(field.subject());
                if (context.keys().isErased(person)) {
                    continue;
                }
                persons.add(person);
            }
            subjects.put(field.key(), persons);
        }
        return subjects;
    }

    /** Returns the subjects in a list, plus the ids that the draft's entries would get if they are new. */
    private Set<String> listSubjects(Connection connection, CaseEntity file, String list, Object drafted) {
        Set<Integer> positions = new PersonalFieldRepository(connection, context.keys())
                .findListEntries(file.number(), list)
                .keySet();
        int firstNew = positions.isEmpty() ? 0 : Collections.max(positions) + 1;
        int entries = drafted instanceof List<?> rows ? Math.min(rows.size(), FormInputValidator.MAX_PERSONS) : 0;
        Set<String> persons = new HashSet<>();
        for (int position = 0; position < firstNew + entries; position++) {
            persons.add(CaseSubjectIds.of(file).forSubject(CaseSubjectIds.entryName(list, position)));
        }
        return persons;
    }

    private Optional<Draft> load(Connection connection, String person, String taskId) {
        return Jdbc.query(
                        connection,
                        "select CIPHERTEXT_, SAVED_AT_ from CH_DRAFT where TASK_ID_ = ? and PERSON_ID_ = ?",
                        row -> new Draft(
                                decrypt(person, taskId, row.getBytes(1)), Instant.ofEpochMilli(row.getLong(2))),
                        taskId,
                        person)
                .stream()
                .filter(draft -> !draft.values().isEmpty())
                .findFirst();
    }

    private Map<String, Object> decrypt(String person, String taskId, byte[] row) {
        Map<String, Object> values = new TreeMap<>();
        try {
            for (Map.Entry<String, byte[]> field :
                    JSON.readValue(row, CIPHERTEXT_MAP).entrySet()) {
                Optional<byte[]> plain =
                        context.decrypt(encryptionContext(person, taskId, field.getKey()), field.getValue());
                if (plain.isPresent()) {
                    values.put(field.getKey(), JSON.readValue(plain.get(), Object.class));
                }
            }
        } catch (JacksonException e) { // not chained, because its message quotes user input
            throw new EngineException.Failed("the draft of task " + taskId + " cannot be read", null);
        }
        return Collections.unmodifiableMap(values);
    }

    private void write(Connection connection, Actor actor, String taskId, Map<String, byte[]> encrypted) {
        String byKey = " where TASK_ID_ = ? and PERSON_ID_ = ?";
        if (encrypted.isEmpty()) {
            Jdbc.update(connection, "delete from CH_DRAFT" + byKey, taskId, actor.personId());
            return;
        }
        Object[] row = {toJson(encrypted), context.clock().instant(), taskId, actor.personId()};
        if (Jdbc.update(connection, "update CH_DRAFT set CIPHERTEXT_ = ?, SAVED_AT_ = ?" + byKey, row) == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_DRAFT (CIPHERTEXT_, SAVED_AT_, TASK_ID_, PERSON_ID_) values (?, ?, ?, ?)",
                    row);
        }
    }

    private static int revision(Connection connection, String taskId) {
        return Jdbc.first(connection, "select REV_ from ACT_RU_TASK where ID_ = ?", row -> row.getInt(1), taskId)
                .orElse(0);
    }

    /**
     * Causes an optimistic locking conflict with a concurrent task end, so no draft is orphaned. Must be called after
     * writing the draft row, to use the same lock order as ending a task.
     */
    private static void incrementTaskRevision(Connection connection, String taskId, int revision) {
        String sql = "update ACT_RU_TASK set REV_ = ? where ID_ = ? and REV_ = ?";
        if (Jdbc.update(connection, sql, revision + 1, taskId, revision) == 0) {
            throw new OptimisticLockingException("task " + taskId + " was changed while its draft was saved");
        }
    }

    private static String encryptionContext(String person, String taskId, String field) {
        return "draft " + taskId + " " + person + " " + field;
    }

    static byte[] toJson(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JacksonException e) { // not chained, because its message may quote user input
            throw new IllegalArgumentException("a draft may contain only JSON values");
        }
    }
}
