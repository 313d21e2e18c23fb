package org.chancery.engine.flow;

import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.model.timer.TimerSchedule;
import org.chancery.engine.scripting.OfficeZone;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.el.StartProcessVariableScope;
import org.operaton.bpm.engine.impl.jobexecutor.TimerDeclarationImpl;
import org.operaton.bpm.engine.impl.jobexecutor.TimerDeclarationType;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TimerEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/** Creates timer jobs from a {@link TimerSchedule} in the office's zone. A spent cycle gets no job. */
final class TimerDeclaration extends TimerDeclarationImpl {

    private static final long serialVersionUID = 1L;

    TimerDeclaration(Expression expression, TimerDeclarationType type, TimerDeclarationImpl parsed) {
        super(expression, type, parsed.getJobHandlerType());
        setActivity(parsed.getActivity());
        setRawJobHandlerConfiguration(parsed.getActivityId());
        setExclusive(parsed.isExclusive());
        setJobConfiguration(parsed.getJobConfiguration());
        setJobPriorityProvider(parsed.getJobPriorityProvider());
    }

    @Override
    public String resolveAndSetDuedate(ExecutionEntity execution, TimerEntity job, boolean fromCreation) {
        Instant now = (fromCreation ? job.getCreateTime() : ClockUtil.getCurrentTime()).toInstant();
        Object value =
                description.getValue(execution == null ? StartProcessVariableScope.getSharedInstance() : execution);
        TimerSchedule schedule = new TimerSchedule(OfficeZone.current());
        return resolve(value, getActivityId(), description, text -> {
            Optional<Instant> due = type == TimerDeclarationType.CYCLE
                    ? schedule.first(text, now)
                    : Optional.of(schedule.dueDate(text, now));
            job.setDuedate(due.map(Date::from).orElse(null));
            return TimerSchedule.anchor(text, now);
        });
    }

    /**
     * Passes the text of an expression's value to a parser.
     *
     * @throws EngineException.NotPermitted if the value is invalid; it is not quoted, since it may be personal
     */
    static <T> T resolve(Object value, String element, Expression source, Function<String, T> parser) {
        String text = value instanceof String given && given.length() <= TimerSchedule.MAX_LENGTH ? given : "";
        try {
            return parser.apply(text);
        } catch (RuntimeException invalid) { // the cron parser has no exception type of its own
            throw new EngineException.NotPermitted(
                    "case.timer-value", Map.of("element", element, "expression", source.getExpressionText()));
        }
    }

    /** Operaton enters a completed subprocess again, on an execution that does not run, to compensate it later. */
    @Override
    public TimerEntity createTimerInstance(ExecutionEntity execution) {
        var running = Context.getCoreExecutionContext();
        boolean completed =
                running != null && running.getExecution() != execution && !execution.isProcessInstanceExecution();
        return completed ? null : super.createTimerInstance(execution);
    }

    @Override
    protected void scheduleTimer(TimerEntity timer) {
        if (timer.getDuedate() != null) {
            super.scheduleTimer(timer);
        } else if (timer.getExecution() != null) {
            timer.getExecution().removeJob(timer);
        }
    }

    @Override
    public void updateJob(TimerEntity timer) {
        super.updateJob(timer);
        if (timer.getDuedate() == null) { // a job without a due date would run at once
            timer.delete();
        }
    }
}
