package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.delegate.BpmnError;

/**
 * A failure reduced to its exception type and code location, safe to store and report. The message is dropped because
 * it may quote personal data ('430102… is not a number'), and stored job failures survive erasure.
 */
public final class NeutralFailure extends RuntimeException {

    private NeutralFailure(String what, Throwable where) {
        super(what);
        setStackTrace(where.getStackTrace());
    }

    private static NeutralFailure named(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        String place = frames.length == 0 ? "" : " at " + frames[0];
        return new NeutralFailure("work-failed: " + thrown.getClass().getSimpleName() + place, thrown);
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
            boolean known = cause instanceof NeutralFailure
                    || cause instanceof BpmnError
                    || cause instanceof OptimisticLockingException
                    || cause instanceof EngineException && !(cause instanceof EngineException.Failed);
            if (known) {
                return cause;
            }
            chain.add(cause);
            innermost = cause;
        }
        return named(innermost);
    }

    /**
     * Returns the form of a job failure whose message and full stack trace may be persisted. A rejection is reduced to
     * its code, because details and causes may quote user input. An optimistic locking conflict keeps its type, so it
     * does not use up a retry.
     */
    static Throwable kept(Throwable thrown) {
        return switch (of(thrown)) {
            case NeutralFailure neutral -> neutral;
            case EngineException refusal -> new NeutralFailure(refusal.code(), refusal);
            case OptimisticLockingException lost ->
                new OptimisticLockingException(named(lost).getMessage());
            case Throwable other -> named(other);
        };
    }
}
