package org.chancery.engine.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a state-changing method of a service. In a cluster the leader executes it exactly once, unless it belongs to
 * an {@link AtMostOnceService}. All other methods are served from local state.
 *
 * <p>The method's first record carries the command's id, so the next leader can see whether it has run. Arguments and
 * result travel between nodes as JSON. See also {@link Permission}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Command {

    /** The command's name in the cluster protocol, e.g. {@code tasks.claim}. Unique, and stable across releases. */
    String value();

    /**
     * The method that supplies the result if the command was committed but its response was lost. It belongs to the same
     * interface and has the same parameters and return type; an idempotent command names itself. Without one, the command
     * must return nothing or the {@linkplain RecordId id} of its record.
     */
    String onRetry() default "";

    /** Whether the command's changes must be readable on the calling node when it returns. */
    boolean readYourWrites() default true;

    /** Which organisation executes it on a shared ledger. */
    Executor executor() default Executor.CASE_OWNER;

    /** Whether an at-most-once command stops waiting for a leader that has been replaced and may never respond. */
    boolean abandonOnLeaderChange() default false;

    /** The node that executes a command on a shared ledger. */
    enum Executor {
        /** That of the organisation that owns the command's case, or that of its user if it has no case. */
        CASE_OWNER,
        /** That of its user, because it only reads the case that it names. */
        ORIGIN,
        /** The leader, because it changes a side ledger or the cluster itself. */
        LEADER
    }
}
