package org.chancery.engine.gate;

import java.util.Optional;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.jobexecutor.DefaultFailedJobCommandFactory;
import org.operaton.bpm.engine.impl.jobexecutor.FailedJobCommandFactory;

/**
 * Prevents a commit rejected by the gate from counting as a job failure. The job's retries and log are unchanged, and
 * it stays locked until the gate reopens and releases all locks. An attempt to fire a timer early is not a failure
 * either.
 *
 * <p>A record that can never be written, because it is too large or has unstorable content, does fail the job. Stored
 * failures contain no personal data; see {@link NeutralFailure}.
 */
final class RefusedJobs implements FailedJobCommandFactory {

    private final FailedJobCommandFactory failed = new DefaultFailedJobCommandFactory();

    @Override
    public Command<Object> getCommand(String jobId, Throwable exception) {
        return refused(exception)
                .<Command<Object>>map(reason -> context -> {
                    throw reason;
                })
                .orElseGet(() -> failed.getCommand(jobId, NeutralFailure.kept(exception)));
    }

    private static Optional<EngineException> refused(Throwable exception) {
        return GateRefused.reason(exception)
                .filter(reason -> !(reason instanceof EngineException.Failed))
                .filter(reason -> !(reason instanceof EngineException.InvalidInput))
                .or(() -> early(exception))
                .or(() -> DatabaseAway.reason(exception));
    }

    /** The engine runs its command checkers before the job starts and propagates their exceptions unwrapped. */
    private static Optional<EngineException> early(Throwable exception) {
        return exception instanceof EngineException.NotPermitted refusal
                        && refusal.code().equals(DueTimers.NOT_DUE)
                ? Optional.of(refusal)
                : Optional.empty();
    }
}
