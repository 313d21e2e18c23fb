package org.chancery.engine.deadline;

import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.Limits;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.JobEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TimerEntity;
import org.operaton.bpm.model.bpmn.instance.CatchEvent;
import org.operaton.bpm.model.bpmn.instance.TimeDate;
import org.operaton.bpm.model.bpmn.instance.TimerEventDefinition;
import org.operaton.bpm.model.xml.instance.ModelElementInstance;

/**
 * Synchronises a case's root process with its clock: the variables {@link Limits#PROMISED_DUE} and
 * {@link Limits#STATUTORY_DUE}, and each open task and timer whose date is exactly one of them.
 */
final class Followers {

    private static final Pattern VARIABLE = Pattern.compile("\\s*[#$]\\{\\s*(\\w+)\\s*}\\s*");

    private final Map<String, Date> moved = new HashMap<>();

    private Followers() {}

    /** @param process the case's root process instance */
    static void follow(ExecutionEntity process, Dates dates) {
        Followers followers = new Followers();
        followers.set(process, Limits.PROMISED_DUE, dates.promised());
        followers.set(process, Limits.STATUTORY_DUE, dates.statutory());
        if (!followers.moved.isEmpty()) {
            followers.move(process);
        }
    }

    private void set(ExecutionEntity process, String name, Instant due) {
        Date date = Date.from(due);
        Object before = process.getVariable(name);
        if (!date.equals(before)) {
            process.setVariable(name, date);
            if (before != null) {
                moved.put(name, date);
            }
        }
    }

    /** Walks the execution tree, because a query would miss entities created in this transaction. */
    private void move(ExecutionEntity execution) {
        // Forces a conflict with a concurrent transaction that could create a task with the old date.
        execution.forceUpdate();
        for (TaskEntity task : execution.getTasks()) {
            Optional.ofNullable(task.getTaskDefinition().getDueDateExpression())
                    .flatMap(expression -> date(expression.getExpressionText()))
                    .ifPresent(task::setDueDate);
        }
        for (JobEntity job : execution.getJobs()) {
            if (job instanceof TimerEntity) {
                timeDate(execution, job).flatMap(this::date).ifPresent(job::setDuedate);
            }
        }
        List.copyOf(execution.getExecutions()).forEach(this::move);
    }

    private static Optional<String> timeDate(ExecutionEntity execution, JobEntity job) {
        ModelElementInstance element = execution
                .getBpmnModelInstance()
                .getModelElementById(job.getJobDefinition().getActivityId());
        return element instanceof CatchEvent event
                ? event.getEventDefinitions().stream()
                        .filter(TimerEventDefinition.class::isInstance)
                        .flatMap(timer -> Optional.ofNullable(((TimerEventDefinition) timer).getTimeDate()).stream())
                        .map(TimeDate::getTextContent)
                        .findFirst()
                : Optional.empty();
    }

    private Optional<Date> date(String expression) {
        Matcher variable = VARIABLE.matcher(expression);
        return variable.matches() ? Optional.ofNullable(moved.get(variable.group(1))) : Optional.empty();
    }
}
