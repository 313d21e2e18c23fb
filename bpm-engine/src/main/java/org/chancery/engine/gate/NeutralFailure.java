package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.delegate.BpmnError;

/**
 * What may be kept and told of a failure: which exception, and where in the code. Exceptions' own texts may quote
 * personal values ('430102… is no number'), and what the engine keeps of a failed job outlives every erasure, so the
 * texts stay behind.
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
     * @return the exception itself where its text is ours or the engine acts on its kind: refusals, errors that the
     *     model catches, lost races; otherwise one without the texts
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
     * What the tables keep of a job's failure: its text and whole stack trace. Of a refusal that is the code alone, since
     * its details and its causes may quote what was entered. A lost race stays one, and so costs the job no attempt.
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
