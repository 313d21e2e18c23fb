package org.chancery.engine.papers;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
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
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Papers.Draft;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.task.TaskRights;
import org.operaton.bpm.engine.OptimisticLockingException;

/**
 * Stores form drafts in {@code CH_DRAFT}: one row per task and person, with a JSON object of encrypted values by field
 * key. Each value is encrypted for its data subject and also for the applicant, because the ledger retains every
 * draft's ciphertext and a subject who appears only in drafts cannot be selected for erasure.
 */
record Drafts(Folders folders, Tasks tasks, DeployedFiles files, Pace pace) {

    /** Enough for four lists of maximum length. */
    private static final int LARGEST = 4 * FormInput.MAX_LIST * 3;

    /** Bytes that count as one save for rate limiting. */
    private static final int PAGE = 4096;

    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final TypeReference<Map<String, byte[]>> SEALED = new TypeReference<>() {};

    Optional<Draft> of(Actor actor, String taskId) {
        return folders.transactions().run(connection -> {
            Optional<String> holder = held(actor, taskId).assignee();
            return kept(connection, actor.personId(), taskId)
                    .or(() -> holder.flatMap(absent -> kept(connection, absent, taskId)));
        });
    }

    void save(Actor actor, String taskId, Map<String, Object> values) {
        if (json(values).length > LARGEST) {
            throw new NotPermitted("paper.draft-too-long", Map.of());
        }
        Map<String, byte[]> sealed = new TreeMap<>();
        Map<String, Object> taken = new TreeMap<>();
        folders.transactions()
                .run(connection -> subjects(connection, held(actor, taskId), values))
                .forEach((field, persons) -> folders.keyOf(persons).ifPresent(key -> {
                    taken.put(field, values.get(field));
                    sealed.put(field, key.seal(place(actor.personId(), taskId, field), json(values.get(field))));
                }));
        folders.act(actor, Folders.actId(), connection -> {
            int revision = revision(connection, taskId);
            held(actor, taskId);
            Map<String, Object> before = kept(connection, actor.personId(), taskId)
                    .map(Draft::values)
                    .orElse(Map.of());
            if (!Arrays.equals(json(before), json(taken))) {
                pace.take(actor.personId(), Math.ceilDiv(json(sealed).length, PAGE));
                write(connection, actor, taskId, sealed);
                touch(connection, taskId, revision);
                folders.tellOfNoCase(connection, "draft-saved");
            }
        });
    }

    private Tasks.Task held(Actor actor, String taskId) {
        Tasks.Task task = tasks.open(actor, taskId).task();
        if (TaskRights.of(taskId, actor).filter(TaskRights::holds).isEmpty()) {
            throw new NotPermitted("paper.holder-only", Map.of());
        }
        return task;
    }

    /** Returns the subjects whose keys encrypt each field. Omits read-only fields and those of erased subjects. */
    private Map<String, Set<String>> subjects(Connection connection, Tasks.Task task, Map<String, Object> values) {
        CaseFile file = new CaseTable(connection)
                .byNumber(task.caseNumber())
                .orElseThrow(() -> new NotFound("case", task.caseNumber()));
        String form = files.process(task.definitionId()).taskForms().get(task.element());
        Map<String, Set<String>> subjects = new HashMap<>();
        for (FormField field : files.form(task.definitionId(), form).fields()) {
            if (field.readOnly() || !values.containsKey(field.key())) {
                continue;
            }
            Set<String> persons = new HashSet<>(Set.of(CasePersons.of(file).applicant()));
            if (field.isOfPersons()) {
                persons.addAll(ofList(connection, file, field.key(), values.get(field.key())));
            } else if (field.personal()) {
                String person = CasePersons.of(file).id(field.subject());
                if (folders.keys().erased(person)) {
                    continue;
                }
                persons.add(person);
            }
            subjects.put(field.key(), persons);
        }
        return subjects;
    }

    /** Returns the subjects in a list, plus the ids that the draft's entries would get if they are new. */
    private Set<String> ofList(Connection connection, CaseFile file, String list, Object drafted) {
        Set<Integer> places = new FieldTable(connection, folders.keys())
                .places(file.number(), list)
                .keySet();
        int firstNew = places.isEmpty() ? 0 : Collections.max(places) + 1;
        int entries = drafted instanceof List<?> rows ? Math.min(rows.size(), FormInput.MAX_PERSONS) : 0;
        Set<String> persons = new HashSet<>();
        for (int place = 0; place < firstNew + entries; place++) {
            persons.add(CasePersons.of(file).id(FieldTable.entry(list, place)));
        }
        return persons;
    }

    private Optional<Draft> kept(Connection connection, String person, String taskId) {
        return Sql.ask(
                        connection,
                        "select SEALED_, SAVED_AT_ from CH_DRAFT where TASK_ID_ = ? and PERSON_ID_ = ?",
                        row -> new Draft(opened(person, taskId, row.getBytes(1)), Instant.ofEpochMilli(row.getLong(2))),
                        taskId,
                        person)
                .stream()
                .filter(draft -> !draft.values().isEmpty())
                .findFirst();
    }

    private Map<String, Object> opened(String person, String taskId, byte[] row) {
        Map<String, Object> values = new TreeMap<>();
        try {
            for (Map.Entry<String, byte[]> field : JSON.readValue(row, SEALED).entrySet()) {
                Optional<byte[]> plain = folders.open(place(person, taskId, field.getKey()), field.getValue());
                if (plain.isPresent()) {
                    values.put(field.getKey(), JSON.readValue(plain.get(), Object.class));
                }
            }
        } catch (IOException e) { // not chained, because its message quotes user input
            throw new EngineException.Failed("the draft of task " + taskId + " cannot be read", null);
        }
        return Collections.unmodifiableMap(values);
    }

    private void write(Connection connection, Actor actor, String taskId, Map<String, byte[]> sealed) {
        String own = " where TASK_ID_ = ? and PERSON_ID_ = ?";
        if (sealed.isEmpty()) {
            Sql.change(connection, "delete from CH_DRAFT" + own, taskId, actor.personId());
            return;
        }
        Object[] row = {json(sealed), folders.clock().instant(), taskId, actor.personId()};
        if (Sql.change(connection, "update CH_DRAFT set SEALED_ = ?, SAVED_AT_ = ?" + own, row) == 0) {
            Sql.change(
                    connection,
                    "insert into CH_DRAFT (SEALED_, SAVED_AT_, TASK_ID_, PERSON_ID_) values (?, ?, ?, ?)",
                    row);
        }
    }

    private static int revision(Connection connection, String taskId) {
        return Sql.ask(connection, "select REV_ from ACT_RU_TASK where ID_ = ?", row -> row.getInt(1), taskId).stream()
                .findFirst()
                .orElse(0);
    }

    /**
     * Causes an optimistic locking conflict with a concurrent task end, so no draft is orphaned. Must be called after
     * writing the draft row, to use the same lock order as ending a task.
     */
    private static void touch(Connection connection, String taskId, int revision) {
        String sql = "update ACT_RU_TASK set REV_ = ? where ID_ = ? and REV_ = ?";
        if (Sql.change(connection, sql, revision + 1, taskId, revision) == 0) {
            throw new OptimisticLockingException("task " + taskId + " was changed while its draft was saved");
        }
    }

    private static String place(String person, String taskId, String field) {
        return "draft " + taskId + " " + person + " " + field;
    }

    private static byte[] json(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (IOException e) { // not chained, because its message may quote user input
            throw new IllegalArgumentException("a draft may contain only JSON values");
        }
    }
}
