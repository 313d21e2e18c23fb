package org.chancery.engine.persistence;

import java.sql.Connection;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.rowimage.HistoricRowSet;
import org.chancery.engine.rowimage.HistoricRowSet.Row;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseHistoryReader.OpenActivity;
import org.chancery.engine.spi.cases.CaseHistoryReader.Participant;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.entity.ByteArrayEntity;
import org.operaton.bpm.engine.impl.persistence.entity.HistoricVariableInstanceEntity;
import org.operaton.bpm.engine.impl.pvm.runtime.ActivityInstanceState;

/**
 * Reads the history of open and archived cases. It is rebuilt from the case's records in the ledger, so decisions may
 * rely on it. It lacks the current transaction's changes. Instance methods join the current transaction if there is
 * one. The caller checks permissions.
 */
public record CaseHistoryService(ProcessEngine engine) {

    private static final String PROCESSES = "ACT_HI_PROCINST";
    private static final String ACTIVITIES = "ACT_HI_ACTINST";
    private static final String TASKS = "ACT_HI_TASKINST";
    private static final String PROCESS = "PROC_INST_ID_";
    private static final String DEFINITION = "PROC_DEF_ID_";

    /** See {@link CaseHistoryReader#stepsSql}. */
    static final String STEPS = "ACT_HI_ACTINST r where PROC_DEF_ID_ = ? and ACT_ID_ = ?";

    /** A running or ended process instance. */
    public record HistoricProcess(String id, String definitionId, String definitionKey, boolean ended) {}

    /** A user task that was completed or cancelled, with the version of its process at that time. */
    public record EndedTask(
            String rootId, String definitionId, String element, Optional<String> assignee, Instant endedAt) {}

    /** An element in one version of a process, and whether this instance of it was cancelled. */
    public record StepRef(String definitionId, String element, boolean cancelled) {}

    /** The person who completed a user task. */
    public record TaskPerformer(String process, String element, String person) {}

    /**
     * An activity instance.
     *
     * @param entered the start time, in any increasing unit
     * @param completed the end time in the same unit; empty if it is active or was cancelled
     */
    public record ActivityRun(String element, long entered, Optional<Long> completed) {}

    private static HistoricRowSet read(Connection connection, String rootId) {
        CaseArchive archive = CaseArchive.of(connection);
        return archive.readHistory(rootId, new CaseLeafRepository(archive.database()).findByRoot(rootId));
    }

    private <T> T run(Function<Connection, T> query) {
        return new CommandTransactionRunner((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration())
                .run(query);
    }

    /** Returns the root process instance of an existing case. */
    public HistoricProcess rootProcess(String caseNumber) {
        return run(connection -> {
            String root = new CaseRepository(connection)
                    .findSummary(caseNumber)
                    .orElseThrow()
                    .rootId();
            Row process = read(connection, root)
                    .select(PROCESSES, "ID_", root)
                    .findFirst()
                    .orElseThrow();
            return new HistoricProcess(
                    root, process.text(DEFINITION), process.text("PROC_DEF_KEY_"), process.has("END_TIME_"));
        });
    }

    /** Returns the activity instances of a root process instance or a running one, with times in epoch milliseconds. */
    public List<ActivityRun> findActivities(String processId) {
        return run(connection -> {
            String root = Jdbc.first(
                            connection,
                            "select ROOT_PROC_INST_ID_ from ACT_RU_EXECUTION where ID_ = ?",
                            row -> row.getString(1),
                            processId)
                    .orElse(processId);
            return activities(read(connection, root), processId);
        });
    }

    /** Returns the activity instances of a process instance in these rows. */
    public static List<ActivityRun> activities(HistoricRowSet rows, String processId) {
        return rows.select(ACTIVITIES, PROCESS, processId)
                .map(activity -> new ActivityRun(
                        activity.text("ACT_ID_"),
                        activity.millis("START_TIME_"),
                        activity.has("END_TIME_") && !isCancelled(activity)
                                ? Optional.of(activity.millis("END_TIME_"))
                                : Optional.empty()))
                .toList();
    }

    private static boolean isCancelled(Row activity) {
        return activity.number("ACT_INST_STATE_") == ActivityInstanceState.CANCELED.getStateCode();
    }

    /** Returns the latest values of a root process instance's variables, which may be {@code null}. */
    public Map<String, Object> findVariables(String rootId) {
        return run(connection -> findVariables(connection, rootId));
    }

    /** See {@link #findVariables(String)}. */
    public static Map<String, Object> findVariables(Connection connection, String rootId) {
        HistoricRowSet rows = read(connection, rootId);
        Map<String, Object> values = new HashMap<>();
        variables(rows, rootId).forEach(variable -> values.put(variable.text("NAME_"), value(rows, variable)));
        return values;
    }

    /** Returns a variable's value from the first scope of a root process instance in which it is not {@code null}. */
    public Optional<Object> findVariable(String rootId, String name) {
        return run(connection -> {
            HistoricRowSet rows = read(connection, rootId);
            return variables(rows, rootId)
                    .filter(variable -> variable.text("NAME_").equals(name))
                    .flatMap(variable -> Stream.ofNullable(value(rows, variable)))
                    .findFirst();
        });
    }

    /** Returns the variables of a process instance in these rows that were not deleted, oldest first. */
    public static Stream<Row> variables(HistoricRowSet rows, String processId) {
        return rows.select("ACT_HI_VARINST", PROCESS, processId)
                .filter(variable -> !variable.text("STATE_").equals("DELETED"));
    }

    private static Object value(HistoricRowSet rows, Row row) {
        HistoricVariableInstanceEntity variable = new HistoricVariableInstanceEntity();
        variable.setSerializerName(row.text("VAR_TYPE_"));
        variable.setTextValue((String) row.value("TEXT_"));
        variable.setTextValue2((String) row.value("TEXT2_"));
        variable.setLongValue((Long) row.value("LONG_"));
        variable.setDoubleValue((Double) row.value("DOUBLE_"));
        rows.select("ACT_GE_BYTEARRAY", "ID_", row.text("BYTEARRAY_ID_"))
                .forEach(bytes -> variable.setByteArrayValue(
                        new ByteArrayEntity(bytes.text("NAME_"), (byte[]) bytes.value("BYTES_"))));
        return variable.getValue();
    }

    public Optional<EndedTask> findEndedTask(String taskId) {
        return run(connection -> findRootOfTask(connection, taskId)
                .flatMap(root ->
                        read(connection, root).select(TASKS, "ID_", taskId).findFirst())
                .filter(task -> task.has("END_TIME_"))
                .map(CaseHistoryService::toEndedTask));
    }

    /** Returns the completed user tasks in all of a case's processes. */
    public List<EndedTask> findCompletedTasks(String rootId) {
        return run(connection -> completedTasks(connection, rootId)
                .map(CaseHistoryService::toEndedTask)
                .toList());
    }

    /** A task that someone holds, or held when it ended. */
    public record AssignedTask(String definitionId, String element, String person) {}

    public static List<AssignedTask> findAssignedTasks(Connection connection, String rootId) {
        return read(connection, rootId)
                .select(TASKS, "ROOT_PROC_INST_ID_", rootId)
                .filter(task -> task.has("ASSIGNEE_"))
                .map(task ->
                        new AssignedTask(task.text("PROC_DEF_ID_"), task.text("TASK_DEF_KEY_"), task.text("ASSIGNEE_")))
                .toList();
    }

    private static Stream<Row> completedTasks(Connection connection, String rootId) {
        return read(connection, rootId).select(TASKS, "DELETE_REASON_", "completed");
    }

    private static EndedTask toEndedTask(Row task) {
        return new EndedTask(
                task.text("ROOT_PROC_INST_ID_"),
                task.text(DEFINITION),
                task.text("TASK_DEF_KEY_"),
                Optional.ofNullable((String) task.value("ASSIGNEE_")),
                Instant.ofEpochMilli(task.millis("END_TIME_")));
    }

    /** Returns the person who requested a deployment; empty if the node itself deployed it. */
    public Optional<String> findDeployer(String deploymentId) {
        String sql = "select USER_ID_ from ACT_HI_OP_LOG where DEPLOYMENT_ID_ = ? and OPERATION_TYPE_ = 'Create'"
                + " and coalesce(PROC_INST_ID_, '') = ''";
        return run(connection -> Jdbc.first(connection, sql, row -> row.getString(1), deploymentId));
    }

    /** Returns the root process instance id of a current or past task, according to the projection. */
    public static Optional<String> findRootOfTask(Connection connection, String taskId) {
        String sql = "select ROOT_PROC_INST_ID_ from ACT_HI_TASKINST where ID_ = ? and ROOT_PROC_INST_ID_ is not null";
        return CaseArchive.of(connection)
                .query(projection -> Jdbc.first(projection, sql, row -> row.getString(1), taskId));
    }

    /** Returns the definition ids of a case's running and ended processes. */
    public static List<String> findDefinitions(Connection connection, String rootId) {
        return read(connection, rootId)
                .select(PROCESSES)
                .map(process -> process.text(DEFINITION))
                .distinct()
                .toList();
    }

    /** Returns the steps that any of a case's processes has reached. */
    public static List<StepRef> findReachedSteps(Connection connection, String rootId) {
        return read(connection, rootId)
                .select(ACTIVITIES)
                .map(activity ->
                        new StepRef(activity.text(DEFINITION), activity.text("ACT_ID_"), isCancelled(activity)))
                .distinct()
                .toList();
    }

    public static List<TaskPerformer> findPerformers(Connection connection, String rootId) {
        return completedTasks(connection, rootId)
                .filter(task -> task.has("ASSIGNEE_"))
                .map(task -> new TaskPerformer(
                        task.text("PROC_DEF_KEY_"), task.text("TASK_DEF_KEY_"), task.text("ASSIGNEE_")))
                .toList();
    }

    /** Returns who completed each task that was offered to a department, once for each task. */
    public static List<String> findStaffPerformers(Connection connection, String rootId) {
        HistoricRowSet rows = read(connection, rootId);
        Set<String> staffTasks = rows.select("ACT_HI_IDENTITYLINK")
                .filter(link -> link.has("GROUP_ID_"))
                .map(link -> link.text("TASK_ID_"))
                .collect(Collectors.toSet());
        return rows.select(TASKS, "DELETE_REASON_", "completed")
                .filter(task -> task.has("ASSIGNEE_") && staffTasks.contains(task.text("ID_")))
                .map(task -> task.text("ASSIGNEE_"))
                .toList();
    }

    public static List<Participant> findParticipants(Connection connection, String rootId) {
        return read(connection, rootId)
                .select("ACT_HI_IDENTITYLINK")
                .map(link -> new Participant((String) link.value("USER_ID_"), (String) link.value("GROUP_ID_")))
                .toList();
    }

    /** Returns a mutable map of the variables of a root process instance that are stored as text. */
    public static Map<String, String> findTextVariables(Connection connection, String rootId) {
        Map<String, String> texts = new HashMap<>();
        read(connection, rootId)
                .select("ACT_HI_VARINST", PROCESS, rootId)
                .filter(variable -> variable.has("TEXT_"))
                .forEach(variable -> texts.put(variable.text("NAME_"), variable.text("TEXT_")));
        return texts;
    }

    /** Returns each value other than {@code null} that a variable has had, in any scope of a case. */
    public static List<Object> findAllValues(Connection connection, String rootId, String name) {
        HistoricRowSet rows = read(connection, rootId);
        return rows.select("ACT_HI_DETAIL", "NAME_", name)
                .filter(detail -> detail.has("VAR_TYPE_"))
                .flatMap(detail -> Stream.ofNullable(value(rows, detail)))
                .toList();
    }

    /** Returns each text that a variable of a root process instance has had, and when it was first set, oldest first. */
    public static Map<String, Instant> findValues(Connection connection, String rootId, String name) {
        Map<String, Instant> values = new LinkedHashMap<>();
        read(connection, rootId)
                .select("ACT_HI_DETAIL", PROCESS, rootId)
                .filter(detail -> detail.text("NAME_").equals(name)
                        && !detail.text("TEXT_").isEmpty())
                .sorted(Comparator.<Row>comparingLong(detail -> detail.number("TIME_"))
                        .thenComparing(detail -> detail.text("TEXT_")))
                .forEach(detail ->
                        values.putIfAbsent(detail.text("TEXT_"), Instant.ofEpochMilli(detail.millis("TIME_"))));
        return values;
    }

    /**
     * Returns the active activity instances of a case's root process.
     *
     * @param moment empty for now
     */
    public static List<OpenActivity> findOpenActivities(
            Connection connection, CaseEntity file, Optional<Instant> moment) {
        long at = moment.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        List<Optional<Instant>> deadlines = List.of(file.promisedAt(), file.statutoryAt());
        HistoricRowSet rows = read(connection, file.rootId());
        return rows.select(ACTIVITIES, PROCESS, file.rootId())
                .filter(activity -> activity.millis("START_TIME_") <= at
                        && (!activity.has("END_TIME_") || activity.millis("END_TIME_") > at))
                .map(activity -> new OpenActivity(
                        activity.text("ID_"),
                        activity.text("PARENT_ACT_INST_ID_"),
                        activity.text("ACT_ID_"),
                        rows.select(TASKS, "ID_", activity.text("TASK_ID_"))
                                .filter(task -> task.has("DUE_DATE_"))
                                .map(task -> Instant.ofEpochMilli(task.millis("DUE_DATE_")))
                                .filter(due -> !deadlines.contains(Optional.of(due)))
                                .findFirst()))
                .toList();
    }
}
