package org.chancery.engine.api.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Something that a case waits for its applicant or a party to do (invariant I13). It contains no personal data.
 *
 * @param id identifies the action while it is open; for a {@link Kind#TASK}, the task's id, and for a {@link
 *     Kind#REQUEST}, the request's
 * @param definitionId the process version that has the step; it may be a called process
 * @param element the id of the step that waits
 * @param name the step's name in the diagram or, for an {@link Kind#INVITATION}, the party's name
 * @param due when a timer ends the step; without a timer, the task's due date
 */
public record NextAction(
        String id,
        Kind kind,
        String definitionId,
        String element,
        String name,
        Optional<Instant> due,
        Consequence ifMissed) {

    public static final Comparator<NextAction> MOST_URGENT_FIRST = Comparator.comparing(
                    (NextAction action) -> action.due().orElse(Instant.MAX))
            .thenComparing(NextAction::element)
            .thenComparing(NextAction::id);

    /** What the person has to do. */
    public enum Kind {
        /** Complete a task, which may include signing a document. */
        TASK,
        PAYMENT,
        /** Answer a request that a member of staff has made on their task. */
        REQUEST,
        /** Get a party to join, because a step waits for that party. */
        INVITATION,
        /** Do something outside the portal, such as visiting a counter. */
        INSTRUCTION
    }

    /** What happens when the due date passes. */
    public enum Consequence {
        /** The case keeps waiting. */
        WAITS,
        /** The case goes on without the action. */
        CONTINUES,
        /** The case is closed without another step by staff. */
        ENDS
    }
}
