package org.chancery.engine.operaton;

import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.api.EngineException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.delegate.BpmnError;

/**
 * A failure reduced to its exception type and code location, safe to store and report. The message is dropped because
 * it may quote personal data ('430102… is not a number'), and stored job failures survive erasure.
 */
public final class RedactedException extends RuntimeException {

    private RedactedException(String message, Throwable source) {
        super(message);
        setStackTrace(source.getStackTrace());
    }

    private static RedactedException redact(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        String location = frames.length == 0 ? "" : " at " + frames[0];
        return new RedactedException("service-task-failed: " + thrown.getClass().getSimpleName() + location, thrown);
    }

    /**
     * Redacts a failure unless its message is our own or the engine acts on its type.
     *
     * @return the original rejection, BPMN error or optimistic locking conflict; otherwise a redacted exception
     */
    public static Throwable of(Throwable thrown) {
        Throwable innermost = thrown;
        List<Throwable> chain = new ArrayList<>();
        for (Throwable cause = thrown; cause != null && !chain.contains(cause); cause = cause.getCause()) {
            boolean known = cause instanceof RedactedException
                    || cause instanceof BpmnError
                    || cause instanceof OptimisticLockingException
                    || cause instanceof EngineException && !(cause instanceof EngineException.Failed);
            if (known) {
                return cause;
            }
            chain.add(cause);
            innermost = cause;
        }
        return redact(innermost);
    }

    /**
     * Returns the form of a job failure whose message and full stack trace may be persisted. A rejection is reduced to
     * its code, because details and causes may quote user input. An optimistic locking conflict keeps its type, so it
     * does not use up a retry.
     */
    static Throwable forStorage(Throwable thrown) {
        return switch (of(thrown)) {
            case RedactedException neutral -> neutral;
            case EngineException rejection -> new RedactedException(rejection.code(), rejection);
            case OptimisticLockingException conflict ->
                new OptimisticLockingException(redact(conflict).getMessage());
            case Throwable other -> redact(other);
        };
    }
}
