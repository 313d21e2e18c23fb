package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A flow node of a model, or the process itself.
 *
 * @param parent id of its container; empty for the process
 * @param attachedTo the host activity of a boundary event, or the activity that a compensation handler compensates
 * @param asyncBefore whether it has an asynchronous continuation before it starts
 * @param asyncAfter whether it has one after it ends
 * @param handlerCall the Java code that it runs, which may set any variable
 */
public record ProcessNode(
        String id,
        Kind kind,
        String parent,
        List<Flow> incoming,
        List<Flow> outgoing,
        String defaultFlow,
        Event event,
        String attachedTo,
        boolean forCompensation,
        Optional<MultiInstance> multiInstance,
        boolean asyncBefore,
        boolean asyncAfter,
        Assignment assignment,
        DecisionCall decisionCall,
        String calledElement,
        Binding binding,
        List<VariableMapping> mappings,
        Optional<HandlerCall> handlerCall) {

    /** A handler or template, with the node's extension properties. */
    record HandlerCall(String name, Map<String, String> properties) {}

    public boolean callsHandler() {
        return handlerCall.isPresent();
    }

    public enum Kind {
        PROCESS,
        SUBPROCESS,
        EVENT_SUBPROCESS,
        CALL,
        USER,
        RULE,
        TASK,
        EXCLUSIVE,
        PARALLEL,
        INCLUSIVE,
        EVENT_GATEWAY,
        START,
        END,
        CATCH,
        THROW,
        BOUNDARY,
        /** An element type that the checker does not support. */
        OTHER
    }

    public enum Trigger {
        NONE,
        TIMER,
        MESSAGE,
        SIGNAL,
        CONDITION,
        ERROR,
        ESCALATION,
        COMPENSATION,
        CANCEL,
        TERMINATE,
        LINK
    }

    /** A sequence flow. */
    public record Flow(String id, String source, String target, Optional<ModelExpression> condition) {}

    /**
     * An event definition.
     *
     * @param detail a timer's ISO 8601 text, a link's name or the activity that a compensation refers to
     */
    public record Event(Trigger trigger, String detail, Optional<ModelExpression> condition, boolean interrupting) {
        static final Event NONE = new Event(Trigger.NONE, "", Optional.empty(), true);
    }

    /**
     * Multi-instance characteristics.
     *
     * @param cardinality the number of instances; empty if there is one per collection entry
     * @param collection the collection's name, as written
     */
    public record MultiInstance(
            boolean sequential,
            Optional<ModelExpression> cardinality,
            String collection,
            String elementVariable,
            Optional<ModelExpression> completionCondition,
            boolean asyncInner) {}

    /**
     * The version binding of a called process or decision: {@code latest} if empty, {@code deployment} or
     * {@code version}.
     */
    record Binding(String kind, String version) {
        @Override
        public String toString() {
            return (kind + " " + version).strip();
        }
    }

    /**
     * The assignment of a user task.
     *
     * @param separateFrom the steps that a different person must perform, as {@code ID} or {@code PROCESS/ID}; also
     *     applies to external tasks
     * @param party the name of the party that performs it; empty if none
     * @param awaitsParticipant whether the step cannot end until the applicant or a party acts
     * @param standardActions the value of that property on the task or its process; empty if all are allowed
     * @param form the id of its form
     */
    record Assignment(
            Set<String> groups,
            String assignee,
            boolean hasCandidateUsers,
            Set<String> separateFrom,
            String party,
            boolean awaitsParticipant,
            String standardActions,
            String form) {
        static final Assignment NONE = new Assignment(Set.of(), "", false, Set.of(), "", false, "", "");

        /** @param action its name in the property {@code standardActions} */
        boolean allows(String action) {
            return !groups.isEmpty()
                    && (standardActions.isEmpty()
                            || List.of(standardActions.split("[,\\s]+")).contains(action));
        }
    }

    /** The decision that a business rule task calls, its result variable and its {@code mapDecisionResult}. */
    public record DecisionCall(String decision, String result, String mapping) {
        static final DecisionCall NONE = new DecisionCall("", "", "");
    }

    public boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    public boolean isTriggeredBy(Trigger trigger) {
        return event.trigger() == trigger;
    }

    boolean isSubprocess() {
        return is(Kind.SUBPROCESS, Kind.EVENT_SUBPROCESS);
    }

    /** Returns whether this event cancels the activity immediately but itself appears in a later record. */
    boolean interruptsAsync(ProcessNode activity) {
        return is(Kind.BOUNDARY)
                && attachedTo.equals(activity.id)
                && event.interrupting()
                && asyncBefore
                && !isTriggeredBy(Trigger.COMPENSATION);
    }

    /** Returns whether this is a gateway that waits for more than one token. */
    public boolean isJoin() {
        return is(Kind.PARALLEL, Kind.INCLUSIVE) && incoming.size() > 1;
    }

    public boolean isGateway() {
        return is(Kind.EXCLUSIVE, Kind.PARALLEL, Kind.INCLUSIVE, Kind.EVENT_GATEWAY);
    }

    /** Returns whether compensation handlers may start while this node is active. */
    boolean triggersCompensation() {
        return is(Kind.THROW, Kind.END) && (isTriggeredBy(Trigger.COMPENSATION) || isTriggeredBy(Trigger.CANCEL));
    }
}
