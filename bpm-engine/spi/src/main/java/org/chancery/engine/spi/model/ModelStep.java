package org.chancery.engine.spi.model;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * A flow node of a process. Immutable.
 *
 * @param tag the XML element name, e.g. {@code userTask}
 * @param parent the id of the enclosing process or subprocess
 * @param reference the host of a boundary event or the name of a link; otherwise empty
 * @param multiInstance whether it is a multi-instance activity
 * @param target the target duration
 * @param template the template handler that it calls; empty if there is none or it is misconfigured
 * @param lasting whether it may have an effect that outlasts the case, after which the applicant cannot withdraw
 * @param optional whether it is a task that the case offers, but does not wait for
 * @param interrupting whether it is an event that cancels its activity or scope
 * @param waitsFor {@code applicant} or the name of a party, if the step cannot end until that person acts
 * @param standardActions what its assignee may do; empty unless it is a department's user task
 */
public record ModelStep(
        String id,
        String name,
        String tag,
        Kind kind,
        String parent,
        String reference,
        boolean multiInstance,
        Optional<Duration> target,
        Optional<TemplateTask> template,
        boolean lasting,
        boolean optional,
        boolean interrupting,
        Optional<String> waitsFor,
        Set<StandardAction> standardActions) {

    /** Classifies a step for the purpose of skipping it. */
    public enum Kind {
        START,
        END,
        BOUNDARY,
        /** A user task, or an external task that is subject to the four-eyes principle. */
        TASK,
        CALL,
        TIMER,
        /** An automated task or a wait for a message. */
        WORK,
        RULE,
        /** A gateway that does not synchronise. */
        CHOICE,
        /** A gateway that waits for its incoming branches. */
        PARALLEL,
        SUBPROCESS,
        LINK
    }

    /** Returns whether this is an activity rather than an event or gateway. */
    public boolean isActivity() {
        return !tag.endsWith("Event") && !tag.endsWith("Gateway");
    }
}
