package org.chancery.engine.operaton;

import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.jobexecutor.DefaultFailedJobCommandFactory;
import org.operaton.bpm.engine.impl.jobexecutor.FailedJobCommandFactory;

/**
 * Prevents a commit rejected by the gate from counting as a job failure. The job's retries and log are unchanged, and
 * it stays locked until the gate reopens and releases all locks. An attempt to fire a timer early is not a failure
 * either.
 *
 * <p>A record that can never be written, because it is too large, invalid or has unstorable content, does fail the job. Stored
 * failures contain no personal data; see {@link RedactedException}.
 */
final class GateAwareFailedJobFactory implements FailedJobCommandFactory {

    private final FailedJobCommandFactory delegate = new DefaultFailedJobCommandFactory();

    @Override
    public Command<Object> getCommand(String jobId, Throwable exception) {
        if (CommitRejectedException.findReason(exception)
                        .map(Throwable::getCause)
                        .orElse(null)
                instanceof OptimisticLockingException conflict) {
            return delegate.getCommand(jobId, conflict); // unlocks the job, and keeps its retries
        }
        return findRejection(exception)
                .<Command<Object>>map(reason -> context -> {
                    throw reason;
                })
                .orElseGet(() -> delegate.getCommand(jobId, RedactedException.forStorage(exception)));
    }

    private static Optional<EngineException> findRejection(Throwable exception) {
        return CommitRejectedException.findReason(exception)
                .filter(reason -> !(reason instanceof EngineException.Failed))
                .filter(reason -> !(reason instanceof EngineException.InvalidInput))
                .filter(reason -> !reason.code().startsWith("consortium."))
                .or(() -> findNotDueRejection(exception))
                .or(() -> DatabaseOutageClassifier.classify(exception));
    }

    /** The engine runs its command checkers before the job starts and propagates their exceptions unwrapped. */
    private static Optional<EngineException> findNotDueRejection(Throwable exception) {
        return exception instanceof EngineException.NotPermitted rejection
                        && rejection.code().equals(TimerDueDateGuard.NOT_DUE)
                ? Optional.of(rejection)
                : Optional.empty();
    }
}
