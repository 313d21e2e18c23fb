package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An activity instance in a replayed case. */
final class ReplayedActivity {

    final String tag;
    ProcessNode node;
    ReplayScope scope;
    /** True for a multi-instance body, false for one of its instances. */
    final boolean multiInstanceBody;
    /** The flow on which the token arrived; empty if it did not arrive on a flow. */
    String via;
    /** The start of its wait. An event after an event-based gateway inherits the gateway's. */
    final Instant since;
    /** The inner scope of a subprocess, called process or multi-instance body. */
    Optional<ReplayScope> childScope = Optional.empty();
    /** The non-interrupting boundary events that have occurred, by id. */
    final Map<String, EventOccurrences> occurrences = new HashMap<>();
    /** The assignee's key; empty if the task is unassigned. */
    String assignee = "";
    /** The organisation for which the assignee claimed the task; empty if not recorded. */
    String assigneeOrganisation = "";
    /** True if it was started manually to enclose an element that has not started yet. */
    boolean awaitingChild;
    /** True once a call activity's process has ended. */
    boolean calledProcessEnded;

    private final Map<String, Object> taskVariables = new HashMap<>();

    ReplayedActivity(
            String tag, ProcessNode node, ReplayScope scope, boolean multiInstanceBody, String via, Instant since) {
        this.tag = tag;
        this.node = node;
        this.scope = scope;
        this.multiInstanceBody = multiInstanceBody;
        this.via = via;
        this.since = since;
    }

    /** Returns its own variables, which for a subprocess are those of its inner scope. */
    Map<String, Object> locals() {
        return childScope
                .filter(inside -> !inside.node.is(ProcessNode.Kind.PROCESS))
                .map(inside -> inside.facts)
                .orElse(taskVariables);
    }

    Map<String, Object> variables() {
        Map<String, Object> all = scope.variables();
        all.putAll(locals());
        return all;
    }

    Map<String, Object> holderOf(String name) {
        return locals().containsKey(name) ? locals() : scope.holderOf(name);
    }

    EvaluationFacts evaluationFacts() {
        return scope.evaluationFacts(locals());
    }
}
