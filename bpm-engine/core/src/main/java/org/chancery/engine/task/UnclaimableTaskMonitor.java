package org.chancery.engine.task;

import java.sql.Connection;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.context.Context;

/**
 * Raises an incident for a department's task that no member of staff may take, and resolves it once someone may. Each
 * run examines the next page of open tasks and of these incidents. Not thread-safe.
 */
public final class UnclaimableTaskMonitor implements Runnable {

    public static final String INCIDENT = "unclaimableTask";

    /** Most tasks are claimed sooner, and are never examined. */
    private static final Duration MIN_AGE = Duration.ofMinutes(5);

    private static final int PAGE = 50;

    private record Row(String id, String reference) {}

    private final TransactionRunner transactions;
    private final RuntimeService runtime;
    private final InstantSource clock;
    private String lastTask = "";
    private String lastIncident = "";

    public UnclaimableTaskMonitor(TransactionRunner transactions, RuntimeService runtime, InstantSource clock) {
        this.transactions = transactions;
        this.runtime = runtime;
        this.clock = clock;
    }

    @Override
    public void run() {
        transactions.run(connection -> {
            List<Row> incidents = page(
                    connection,
                    "select ID_, CONFIGURATION_ from ACT_RU_INCIDENT where ID_ > ? and INCIDENT_TYPE_ = ? and ID_ = ROOT_CAUSE_INCIDENT_ID_"
                            + OwnedRows.andProcessInstance(connection, "ACT_RU_INCIDENT.PROC_INST_ID_"),
                    lastIncident,
                    INCIDENT);
            List<Row> tasks = page(
                    connection,
                    "select ID_, EXECUTION_ID_ from ACT_RU_TASK t where ID_ > ? and CREATE_TIME_ <= ?"
                            + " and not exists (select 1 from ACT_RU_INCIDENT i where i.CONFIGURATION_ = t.ID_)"
                            + OwnedRows.andProcessInstance(connection, "t.PROC_INST_ID_"),
                    lastTask,
                    Timestamp.from(clock.instant().minus(MIN_AGE)));
            lastIncident = incidents.size() < PAGE ? "" : incidents.getLast().id();
            lastTask = tasks.size() < PAGE ? "" : tasks.getLast().id();
            List<Member> staff = incidents.isEmpty() && tasks.isEmpty()
                    ? List.of()
                    : TaskAuthorizationSession.queryOrganisation(
                            connection, main -> new StaffRepository(main).findAll());
            incidents.stream()
                    .filter(incident -> !isUnclaimable(incident.reference(), staff))
                    .forEach(incident -> runtime.resolveIncident(incident.id()));
            return tasks.stream()
                    .filter(task -> isUnclaimable(task.id(), staff))
                    .map(task -> runtime.createIncident(INCIDENT, task.reference(), task.id(), "task.unclaimable"))
                    .toList();
        });
    }

    private static List<Row> page(Connection connection, String query, Object... values) {
        return Jdbc.query(
                connection,
                query + " order by ID_ fetch first " + PAGE + " rows only",
                row -> new Row(row.getString(1), row.getString(2)),
                values);
    }

    /** An engine without staff, such as a sandbox, cannot know; nor can any if the assignee is not on the list. */
    private static boolean isUnclaimable(String taskId, List<Member> staff) {
        var task = staff.isEmpty()
                ? null
                : Context.getCommandContext().getTaskManager().findTaskById(taskId);
        if (task == null || task.getExecution() == null) {
            return false;
        }
        TaskAssignment assignment = UserTaskGuard.assignmentOf(task);
        return !assignment.groups().isEmpty()
                && (assignment.assignee().isEmpty()
                        || staff.stream().map(Member::account).anyMatch(assignment::isAssignedTo))
                && staff.stream()
                        .map(Member::account)
                        .filter(person ->
                                assignment.groups().stream().anyMatch(group -> TaskAssignment.actsFor(person, group)))
                        .noneMatch(person -> new UserTaskPermissions(task, assignment, person).canClaim());
    }
}
