package org.chancery.engine.persistence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.operaton.bpm.engine.HistoryService;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.history.HistoricProcessInstance;
import org.operaton.bpm.engine.history.HistoricTaskInstance;
import org.operaton.bpm.engine.history.UserOperationLogEntry;
import org.operaton.bpm.engine.impl.pvm.runtime.ActivityInstanceState;

/**
 * The only reader of Operaton's history. Instance methods use Operaton's queries, which join the current transaction if
 * there is one. Static methods use SQL, or return an SQL fragment for a query over many cases, in which {@code c} is
 * {@code CH_CASE}. The caller checks permissions.
 */
public record CaseHistoryService(ProcessEngine engine) {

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

    /**
     * An activity instance of a root process that was active at a given time.
     *
     * @param due its task's due date, unless that is one of the case's deadlines
     */
    public record OpenActivity(String root, String id, String parent, String element, Optional<Instant> due) {}

    /** Returns the root process instance of an existing case. */
    public HistoricProcess rootProcess(String caseNumber) {
        var root = history()
                .createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(caseNumber)
                .rootProcessInstances()
                .singleResult();
        return new HistoricProcess(
                root.getId(), root.getProcessDefinitionId(), root.getProcessDefinitionKey(), root.getEndTime() != null);
    }

    /** Returns the activity instances of a process instance, with times in epoch milliseconds. */
    public List<ActivityRun> findActivities(String processId) {
        return history().createHistoricActivityInstanceQuery().processInstanceId(processId).list().stream()
                .map(activity -> new ActivityRun(
                        activity.getActivityId(),
                        activity.getStartTime().getTime(),
                        Optional.ofNullable(activity.getEndTime())
                                .filter(end -> !activity.isCanceled())
                                .map(Date::getTime)))
                .toList();
    }

    /** Returns the latest values of a process instance's variables, which may be {@code null}. */
    public Map<String, Object> findVariables(String processId) {
        Map<String, Object> variables = new HashMap<>();
        var query = history().createHistoricVariableInstanceQuery().processInstanceId(processId);
        query.disableBinaryFetching().list().forEach(one -> variables.put(one.getName(), one.getValue()));
        return variables;
    }

    /** Returns a variable's value from the first scope of the process instance in which it is not {@code null}. */
    public Optional<Object> findVariable(String processId, String name) {
        return history()
                .createHistoricVariableInstanceQuery()
                .processInstanceId(processId)
                .variableName(name)
                .list()
                .stream()
                .flatMap(variable -> Stream.ofNullable(variable.getValue()))
                .findFirst();
    }

    public Optional<EndedTask> findEndedTask(String taskId) {
        var query = history().createHistoricTaskInstanceQuery().taskId(taskId);
        return Optional.ofNullable(query.singleResult())
                .filter(task -> task.getEndTime() != null)
                .map(CaseHistoryService::toEndedTask);
    }

    /** Returns the completed user tasks in all of a case's processes. */
    public List<EndedTask> findCompletedTasks(String rootId) {
        var query = history().createHistoricTaskInstanceQuery().rootProcessInstanceId(rootId);
        return query.taskDeleteReason("completed").list().stream()
                .map(CaseHistoryService::toEndedTask)
                .toList();
    }

    private static EndedTask toEndedTask(HistoricTaskInstance task) {
        return new EndedTask(
                task.getRootProcessInstanceId(),
                task.getProcessDefinitionId(),
                task.getTaskDefinitionKey(),
                Optional.ofNullable(task.getAssignee()),
                task.getEndTime().toInstant());
    }

    /** Returns the person who requested a deployment; empty if the node itself deployed it. */
    public Optional<String> findDeployer(String deploymentId) {
        var query = history().createUserOperationLogQuery().deploymentId(deploymentId);
        return query.operationType(UserOperationLogEntry.OPERATION_TYPE_CREATE).list().stream()
                .map(UserOperationLogEntry::getUserId)
                .findFirst();
    }

    private HistoryService history() {
        return engine.getHistoryService();
    }

    /** Returns the root process instance id of a current or past task. */
    public static Optional<String> findRootOfTask(Connection connection, String taskId) {
        String sql = "select ROOT_PROC_INST_ID_ from ACT_HI_TASKINST where ID_ = ? and ROOT_PROC_INST_ID_ is not null";
        return Jdbc.query(connection, sql, row -> row.getString(1), taskId).stream()
                .findFirst();
    }

    /** Returns the definition ids of a case's running and ended processes. */
    public static List<String> findDefinitions(Connection connection, String rootId) {
        String sql = "select distinct PROC_DEF_ID_ from ACT_HI_PROCINST where ROOT_PROC_INST_ID_ = ?";
        return Jdbc.query(connection, sql, row -> row.getString(1), rootId);
    }

    /** Returns the steps that any of a case's processes has reached, without this transaction's changes. */
    public static List<StepRef> findReachedSteps(Connection connection, String rootId) {
        return Jdbc.query(
                connection,
                "select distinct PROC_DEF_ID_, ACT_ID_, ACT_INST_STATE_ from ACT_HI_ACTINST where ROOT_PROC_INST_ID_ = ?",
                row -> new StepRef(
                        row.getString(1),
                        row.getString(2),
                        row.getInt(3) == ActivityInstanceState.CANCELED.getStateCode()),
                rootId);
    }

    public static List<TaskPerformer> findPerformers(Connection connection, String rootId) {
        return Jdbc.query(
                connection,
                "select PROC_DEF_KEY_, TASK_DEF_KEY_, ASSIGNEE_ from ACT_HI_TASKINST where ROOT_PROC_INST_ID_ = ?"
                        + " and DELETE_REASON_ = 'completed' and ASSIGNEE_ is not null",
                row -> new TaskPerformer(row.getString(1), row.getString(2), row.getString(3)),
                rootId);
    }

    /** Returns a mutable map of the variables of a process instance that are stored as text. */
    public static Map<String, String> findTextVariables(Connection connection, String processId) {
        Map<String, String> texts = new HashMap<>();
        String sql = "select NAME_, TEXT_ from ACT_HI_VARINST where PROC_INST_ID_ = ? and TEXT_ is not null";
        Jdbc.query(connection, sql, row -> texts.put(row.getString(1), row.getString(2)), processId);
        return texts;
    }

    /** Returns each text that a variable of the applicant's case has had, and when it was first set, oldest first. */
    public static <T> List<T> findValues(
            Connection connection, String number, String applicant, String name, BiFunction<String, Instant, T> value) {
        return Jdbc.query(
                connection,
                "select d.TEXT_, min(d.TIME_) from CH_CASE c join ACT_HI_DETAIL d on d.PROC_INST_ID_ = c.ROOT_ID_"
                        + " where c.NUMBER_ = ? and c.APPLICANT_ = ? and d.NAME_ = ? and d.TEXT_ <> ''"
                        + " group by d.TEXT_ order by min(d.TIME_), d.TEXT_",
                row -> value.apply(row.getString(1), row.getTimestamp(2).toInstant()),
                number,
                applicant,
                name);
    }

    /**
     * Finds the active instances in all of an applicant's cases with one query.
     *
     * @param moment empty for now
     */
    public static Stream<OpenActivity> findOpenActivities(
            Connection connection, String applicant, Optional<Instant> moment) {
        long at = moment.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        String sql = "select c.ROOT_ID_, v.ID_, v.PARENT_ACT_INST_ID_, v.ACT_ID_, v.START_TIME_, v.END_TIME_,"
                + " t.DUE_DATE_, c.PROMISED_AT_, c.STATUTORY_AT_"
                + " from CH_CASE c join ACT_HI_ACTINST v on v.PROC_INST_ID_ = c.ROOT_ID_"
                + " left join ACT_HI_TASKINST t on t.ID_ = v.TASK_ID_"
                + " where c.APPLICANT_ = ? and c.STARTED_AT_ <= ? and (c.ENDED_AT_ is null or c.ENDED_AT_ > ?)"
                + (moment.isEmpty() ? " and v.END_TIME_ is null" : "");
        return Jdbc.query(connection, sql, row -> readIfOpen(row, at), applicant, at, at).stream()
                .flatMap(Optional::stream);
    }

    private static Optional<OpenActivity> readIfOpen(ResultSet row, long at) throws SQLException {
        Timestamp ended = row.getTimestamp("END_TIME_");
        if (row.getTimestamp("START_TIME_").getTime() > at || ended != null && ended.getTime() <= at) {
            return Optional.empty();
        }
        List<Long> limits = List.of(row.getLong("PROMISED_AT_"), row.getLong("STATUTORY_AT_"));
        Optional<Instant> due = Optional.ofNullable(row.getTimestamp("DUE_DATE_"))
                .filter(date -> !limits.contains(date.getTime()))
                .map(Timestamp::toInstant);
        return Optional.of(
                new OpenActivity(row.getString(1), row.getString(2), row.getString(3), row.getString(4), due));
    }

    /** See {@link CaseRepository#hasTaskForGroups}. There must be at least one group. */
    static boolean hasTaskForGroups(Connection connection, String rootId, Collection<String> groups) {
        List<Object> values = new ArrayList<>(List.of(rootId));
        String sql = "select l.ID_" + fromCandidateLinks("?", groups, values);
        return !Jdbc.query(connection, sql, row -> row.getString(1), values.toArray())
                .isEmpty();
    }

    /**
     * Returns the condition that a case is within the scope, and one of the scope's groups has or had a task in it.
     *
     * @param scope must have at least one group
     * @param values receives the condition's parameters
     */
    public static String handledWithin(WorkScope scope, List<Object> values) {
        String covered = scope.covers("c", values);
        return covered + " and exists (select 1" + fromCandidateLinks("c.ROOT_ID_", scope.groups(), values) + ")";
    }

    private static String fromCandidateLinks(String root, Collection<String> groups, List<Object> values) {
        values.addAll(groups);
        return " from ACT_HI_IDENTITYLINK l where l.ROOT_PROC_INST_ID_ = " + root + " and l.TYPE_ = 'candidate'"
                + " and l.GROUP_ID_ in (" + String.join(", ", Collections.nCopies(groups.size(), "?")) + ")";
    }

    /** Returns a join for everyone who has or had a task in the case: {@code l.USER_ID_} or {@code l.GROUP_ID_}. */
    public static String joinParticipants() {
        return " join ACT_HI_IDENTITYLINK l on l.ROOT_PROC_INST_ID_ = c.ROOT_ID_";
    }

    /** Returns an SQL join for a variable of the case's root process. */
    public static String joinVariable(String alias, String name) {
        return " join ACT_HI_VARINST %1$s on %1$s.PROC_INST_ID_ = c.ROOT_ID_ and %1$s.EXECUTION_ID_ = c.ROOT_ID_ and %1$s.NAME_ = '%2$s'"
                .formatted(alias, name);
    }

    /**
     * Returns the table and condition for the open activity instances {@code r} that started before a time. The
     * parameters are the definition id, then an element id and a timestamp for each element.
     */
    public static String activitiesOpenSince(int elements) {
        return "ACT_HI_ACTINST r where PROC_DEF_ID_ = ? and END_TIME_ is null and START_TIME_ < case ACT_ID_"
                + " when ? then cast(? as timestamp)".repeat(elements) + " end";
    }

    /**
     * Returns the table and condition for the activity instances {@code r} that ended in a period. The parameters are
     * the definition id, the element id and two timestamps.
     */
    public static String activitiesEndedBetween() {
        return "ACT_HI_ACTINST r where PROC_DEF_ID_ = ? and ACT_ID_ = ?"
                + " and END_TIME_ >= cast(? as timestamp) and END_TIME_ < cast(? as timestamp)";
    }

    /** Returns the definitions of the processes that a case has started in earlier transactions. */
    public List<String> findDefinitionIds(String rootId) {
        return history().createHistoricProcessInstanceQuery().rootProcessInstanceId(rootId).list().stream()
                .map(HistoricProcessInstance::getProcessDefinitionId)
                .distinct()
                .toList();
    }
}
