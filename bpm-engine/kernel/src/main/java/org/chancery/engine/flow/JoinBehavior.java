package org.chancery.engine.flow;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.spi.record.RecordDigests;
import org.operaton.bpm.engine.impl.Condition;
import org.operaton.bpm.engine.impl.ProcessEngineLogger;
import org.operaton.bpm.engine.impl.bpmn.behavior.GatewayActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.InclusiveGatewayActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.ParallelGatewayActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.operaton.bpm.engine.impl.core.model.PropertyKey;
import org.operaton.bpm.engine.impl.jobexecutor.AsyncContinuationJobHandler.AsyncContinuationConfiguration;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.JobEntity;
import org.operaton.bpm.engine.impl.pvm.PvmProcessElement;
import org.operaton.bpm.engine.impl.pvm.PvmTransition;
import org.operaton.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ActivityStartBehavior;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;

/**
 * A parallel or inclusive gateway with several incoming flows (BPMN 2.0 §13.3). It consumes one token per flow; further
 * tokens wait for the next round. A token that was placed at the join by hand counts for any flow.
 */
public final class JoinBehavior extends GatewayActivityBehavior {

    static final PropertyKey<JoinBehavior> PROPERTY = new PropertyKey<>("join");

    /** Operaton's migration rules recognise a parallel gateway by this superclass. */
    public static final class Parallel extends ParallelGatewayActivityBehavior {
        @Override
        public void execute(ActivityExecution token) {
            token.getActivity().getProperties().get(PROPERTY).execute(token);
        }
    }

    /** The same for an inclusive gateway. */
    public static final class Inclusive extends InclusiveGatewayActivityBehavior {
        @Override
        public void execute(ActivityExecution token) {
            token.getActivity().getProperties().get(PROPERTY).execute(token);
        }
    }

    private final ActivityImpl join;
    private final boolean inclusive;
    private final Map<String, PvmTransition> flowsByTag = new HashMap<>();

    JoinBehavior(ActivityImpl join, boolean inclusive) {
        this.join = join;
        this.inclusive = inclusive;
        join.getIncomingTransitions().forEach(flow -> flowsByTag.put(tag(flow), flow));
    }

    /** Returns a short prefix for activity instance ids. It is never the id of a flow. */
    static String tag(PvmTransition flow) {
        return tag(Objects.requireNonNullElse(flow.getId(), flow.getSource().getId()));
    }

    /** Returns the prefix of the activity instance id of a token that has arrived at a join on this flow. */
    public static String tag(String flowId) {
        return RecordDigests.hash(flowId.getBytes(StandardCharsets.UTF_8)).substring(0, 12) + ":";
    }

    /** Returns the flow id or tag that an asynchronous continuation has stored. */
    static Optional<String> flowOf(JobEntity job) {
        return job != null && job.getJobHandlerConfiguration() instanceof AsyncContinuationConfiguration continuation
                ? Optional.ofNullable(continuation.getTransitionId())
                : Optional.empty();
    }

    /** Returns the executions at or below this one that are at an activity. */
    static Stream<ExecutionEntity> tokens(ExecutionEntity execution) {
        // A token that pauses after an end event is marked as ended, but its scope is still open.
        if (execution.isEventScope()
                || execution.isEnded() && execution.getJobs().isEmpty()) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(execution).filter(token -> token.getActivity() != null),
                execution.getExecutions().stream().flatMap(JoinBehavior::tokens));
    }

    @Override
    public void execute(ActivityExecution execution) {
        ExecutionEntity token = (ExecutionEntity) execution;
        token.inactivate();
        lockConcurrentRoot(token);
        if (inclusive) {
            token.getProcessInstance().forceUpdate();
        }
        tryFire(token, false);
    }

    /** @param atRest whether no token is moving, so that it is known which ones can still arrive */
    boolean tryFire(ExecutionEntity token, boolean atRest) {
        Set<PvmTransition> filled = new HashSet<>();
        List<ExecutionEntity> consumed = new ArrayList<>();
        List<ExecutionEntity> placed = new ArrayList<>();
        List<ExecutionEntity> elsewhere = new ArrayList<>();
        for (ExecutionEntity other :
                tokens(token.isConcurrent() ? token.getParent() : token).toList()) {
            if (other.getActivity() != join || nextFlow(other).isPresent()) {
                elsewhere.add(other);
            } else if (other.isActive()) {
                return false; // it is about to enter, and the join is evaluated again then
            } else {
                String id = other.getActivityInstanceId();
                PvmTransition flow = flowsByTag.get(id.substring(0, id.indexOf(':') + 1));
                if (flow == null) {
                    placed.add(other);
                } else if (filled.add(flow)) {
                    consumed.add(other);
                }
            }
        }
        placed.stream().limit(flowsByTag.size() - filled.size()).forEach(consumed::add);
        if (consumed.size() < flowsByTag.size() && (!inclusive || !atRest || mustWait(filled, elsewhere))) {
            return false;
        }
        ExecutionEntity leaving = consumed.contains(token) ? token : consumed.getLast();
        lockConcurrentRoot(leaving);
        leaving.leaveActivityViaTransitions(selectFlows(leaving), consumed);
        return true;
    }

    /** Returns whether a token can reach an empty incoming flow, but none that has a token. */
    private boolean mustWait(Set<PvmTransition> filled, List<ExecutionEntity> elsewhere) {
        Set<PvmProcessElement> awaited = upstream(join.getIncomingTransitions());
        awaited.removeAll(upstream(filled));
        return elsewhere.stream().map(this::position).anyMatch(awaited::contains);
    }

    /** Returns the flows and activities that lead to these flows without passing the join. */
    private Set<PvmProcessElement> upstream(Collection<PvmTransition> flows) {
        Set<PvmProcessElement> found = new HashSet<>();
        Deque<PvmProcessElement> open = new ArrayDeque<>(flows);
        while (!open.isEmpty()) {
            PvmProcessElement element = open.pop();
            if (element == join || !found.add(element)) {
                continue;
            }
            if (element instanceof PvmTransition flow) {
                open.add(flow.getSource());
            } else if (element instanceof ActivityImpl activity) {
                open.addAll(activity.getIncomingTransitions());
                // an interrupting boundary event, or an event after an event-based gateway
                if (activity.getActivityStartBehavior() == ActivityStartBehavior.CANCEL_EVENT_SCOPE) {
                    open.add(activity.getEventScope());
                }
            }
        }
        return found;
    }

    /** Returns the flow or activity in the join's scope that holds a token. */
    private PvmProcessElement position(ExecutionEntity token) {
        ScopeImpl activity = token.getActivity();
        if (activity.getFlowScope() == join.getFlowScope() && nextFlow(token).isPresent()) {
            return nextFlow(token).orElseThrow();
        }
        while (activity != null && activity.getFlowScope() != join.getFlowScope()) {
            activity = activity.getFlowScope();
        }
        return activity;
    }

    /** Returns the flow that a token takes next, if it has left its activity. */
    private static Optional<PvmTransition> nextFlow(ExecutionEntity token) {
        ActivityImpl activity = token.getActivity();
        if (token.getTransition() != null && token.getTransition().getSource() == activity) {
            return Optional.of(token.getTransition());
        }
        return !activity.isAsyncAfter() || !token.isActive()
                ? Optional.empty()
                : token.getJobs().stream()
                        .flatMap(job -> flowOf(job).<PvmTransition>map(activity::findOutgoingTransition).stream())
                        .findFirst();
    }

    private List<PvmTransition> selectFlows(ExecutionEntity token) {
        if (!inclusive) {
            return join.getOutgoingTransitions();
        }
        PvmTransition fallback = join.findOutgoingTransition((String) join.getProperty("default"));
        List<PvmTransition> flows = join.getOutgoingTransitions().stream()
                .filter(flow -> flow != fallback)
                .filter(flow -> !(flow.getProperty(BpmnParse.PROPERTYNAME_CONDITION) instanceof Condition condition)
                        || condition.evaluate(token))
                .toList();
        if (flows.isEmpty() && fallback == null) {
            throw ProcessEngineLogger.BPMN_BEHAVIOR_LOGGER.stuckExecutionException(join.getId());
        }
        return flows.isEmpty() ? List.of(fallback) : flows;
    }
}
