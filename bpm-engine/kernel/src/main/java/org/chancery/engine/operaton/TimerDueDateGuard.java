package org.chancery.engine.operaton;

import java.util.Date;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.operaton.bpm.engine.impl.cfg.multitenancy.TenantCommandChecker;
import org.operaton.bpm.engine.impl.cmd.DeployCmd;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.JobEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TimerEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Prevents timers from being triggered early, which could withdraw or close a citizen's case. The engine calls this
 * before a job is run, rescheduled or deleted by anything other than the job executor, which acquires only due jobs.
 */
final class TimerDueDateGuard extends TenantCommandChecker {

    /** The error code. Its details contain {@code due}. */
    static final String NOT_DUE = "case.timer-not-due";

    @Override
    public void checkUpdateJob(JobEntity job) {
        super.checkUpdateJob(job);
        // a deployment replaces the start timer of the previous version
        if (!(Context.getCommandInvocationContext().getCommand() instanceof DeployCmd)) {
            requireDue(job);
        }
    }

    /** Setting retries can also set the due date, and a timer that is not due cannot have failed. */
    @Override
    public void checkUpdateRetriesJob(JobEntity job) {
        super.checkUpdateRetriesJob(job);
        requireDue(job);
    }

    private static void requireDue(JobEntity job) {
        Date due = job.getDuedate();
        if (job instanceof TimerEntity && due != null && due.after(ClockUtil.getCurrentTime())) {
            throw new EngineException.NotPermitted(NOT_DUE, Map.of("due", due.toInstant()));
        }
    }
}
