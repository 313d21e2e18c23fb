package org.chancery.engine.sla;

import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.sla.SlaPolicy;
import org.operaton.bpm.engine.impl.bpmn.behavior.CallActivityBehavior;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.JobEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TimerEntity;
import org.operaton.bpm.model.bpmn.instance.CatchEvent;
import org.operaton.bpm.model.bpmn.instance.TimeDate;
import org.operaton.bpm.model.bpmn.instance.TimerEventDefinition;
import org.operaton.bpm.model.xml.instance.ModelElementInstance;

/**
 * Synchronises a case's processes with its clock: the variables {@link SlaPolicy#PROMISED_DUE} and
 * {@link SlaPolicy#STATUTORY_DUE}, and each open task and timer whose date is exactly one of them.
 */
final class DueDateSynchronizer {

    private static final Pattern VARIABLE = Pattern.compile("\\s*[#$]\\{\\s*(\\w+)\\s*}\\s*");

    private final Map<String, Date> changed = new HashMap<>();

    private DueDateSynchronizer() {}

    /** @param process the case's root process instance */
    static void synchronize(ExecutionEntity process, SlaDates dates) {
        DueDateSynchronizer synchronizer = new DueDateSynchronizer();
        synchronizer.updateVariable(process, SlaPolicy.PROMISED_DUE, dates.promised());
        synchronizer.updateVariable(process, SlaPolicy.STATUTORY_DUE, dates.statutory());
        if (!synchronizer.changed.isEmpty()) {
            synchronizer.updateDueDates(process);
        }
    }

    private void updateVariable(ExecutionEntity process, String name, Instant due) {
        Date date = Date.from(due);
        Object before = process.getVariable(name);
        if (!date.equals(before)) {
            process.setVariable(name, date);
            if (before != null) {
                changed.put(name, date);
            }
        }
    }

    /** Walks the execution tree, because a query would miss entities created in this transaction. */
    private void updateDueDates(ExecutionEntity execution) {
        // Forces a conflict with a concurrent transaction that could create a task with the old date.
        execution.forceUpdate();
        for (TaskEntity task : execution.getTasks()) {
            Optional.ofNullable(task.getTaskDefinition().getDueDateExpression())
                    .flatMap(expression -> changedDate(expression.getExpressionText()))
                    .ifPresent(task::setDueDate);
        }
        for (JobEntity job : execution.getJobs()) {
            if (job instanceof TimerEntity) {
                timeDate(execution, job).flatMap(this::changedDate).ifPresent(job::setDuedate);
            }
        }
        List.copyOf(execution.getExecutions()).forEach(this::updateDueDates);
        if (execution.getActivity() != null
                && execution.getActivity().getActivityBehavior() instanceof CallActivityBehavior) {
            Optional.ofNullable(execution.getSubProcessInstance()).ifPresent(called -> {
                changed.forEach((name, date) -> {
                    if (called.hasVariable(name)) {
                        called.setVariable(name, date);
                    }
                });
                updateDueDates(called);
            });
        }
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

    private Optional<Date> changedDate(String expression) {
        Matcher variable = VARIABLE.matcher(expression);
        return variable.matches() ? Optional.ofNullable(changed.get(variable.group(1))) : Optional.empty();
    }
}
