package org.chancery.engine.flow;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.bpmn.behavior.InclusiveGatewayActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.ParallelGatewayActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.AtomicOperationInvocation;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.jobexecutor.AsyncContinuationJobHandler.AsyncContinuationConfiguration;
import org.operaton.bpm.engine.impl.jobexecutor.MessageJobDeclaration;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.MessageEntity;
import org.operaton.bpm.engine.impl.pvm.PvmActivity;
import org.operaton.bpm.engine.impl.pvm.PvmTransition;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.pvm.process.TransitionImpl;
import org.operaton.bpm.engine.impl.pvm.runtime.AtomicOperation;
import org.operaton.bpm.engine.impl.pvm.runtime.operation.PvmAtomicOperation;

/**
 * Tracks the tokens that move towards joins during one command. Operaton forgets on which flow a token arrived, so the
 * flow's {@linkplain JoinBehavior#tag tag} is kept in the job of an asynchronous join, and then in the id of the token's
 * activity instance. Both move and end with the token.
 */
public final class JoinSession implements Session {

    /** The tag of the flow that has just been taken to each join. */
    private final Map<PvmActivity, String> arriving = new HashMap<>();
    /** The process instances in which a join may have become enabled. */
    private final SequencedSet<ExecutionEntity> changed = new LinkedHashSet<>();

    /** Replaces the joins in a scope and its subprocesses. */
    static void install(ScopeImpl scope) {
        boolean inclusive = false;
        for (ActivityImpl activity : scope.getActivities()) {
            install(activity);
            boolean isInclusive = activity.getActivityBehavior() instanceof InclusiveGatewayActivityBehavior;
            if (activity.getIncomingTransitions().size() > 1
                    && (isInclusive || activity.getActivityBehavior() instanceof ParallelGatewayActivityBehavior)) {
                activity.getProperties().set(JoinBehavior.PROPERTY, new JoinBehavior(activity, isInclusive));
                activity.setActivityBehavior(isInclusive ? new JoinBehavior.Inclusive() : new JoinBehavior.Parallel());
                trackArrivals(activity);
                inclusive |= isInclusive;
            }
        }
        if (inclusive) {
            scope.getActivities()
                    .forEach(activity -> activity.addBuiltInListener(
                            ExecutionListener.EVENTNAME_END,
                            listener(token -> current().onLeaving(activity, token))));
        }
    }

    private static void trackArrivals(ActivityImpl join) {
        for (PvmTransition flow : join.getIncomingTransitions()) {
            ((TransitionImpl) flow)
                    .addBuiltInListener(
                            ExecutionListener.EVENTNAME_TAKE,
                            listener(token -> current().arriving.put(join, JoinBehavior.tag(flow))));
        }
        // first, because the history listener stores the id
        join.addBuiltInListener(
                ExecutionListener.EVENTNAME_START, listener(token -> current().onArrival(token)), 0);
        if (join.getProperty(BpmnParse.PROPERTYNAME_MESSAGE_JOB_DECLARATION) instanceof List<?> declarations) {
            join.setProperty(
                    BpmnParse.PROPERTYNAME_MESSAGE_JOB_DECLARATION,
                    declarations.stream()
                            .map(job -> withArrivalTag((MessageJobDeclaration) job))
                            .toList());
        }
    }

    private static MessageJobDeclaration withArrivalTag(MessageJobDeclaration original) {
        if (!original.isApplicableForOperation(PvmAtomicOperation.TRANSITION_CREATE_SCOPE)) {
            return original;
        }
        return new MessageJobDeclaration(new String[0]) {
            @Override
            public boolean isApplicableForOperation(AtomicOperation operation) {
                return original.isApplicableForOperation(operation);
            }

            @Override
            public MessageEntity createJobInstance(AtomicOperationInvocation invocation) {
                MessageEntity job = original.createJobInstance(invocation);
                var configuration = (AsyncContinuationConfiguration) job.getJobHandlerConfiguration();
                configuration.setTransitionId(current().arriving.remove(original.getActivity()));
                job.setJobHandlerConfiguration(configuration);
                return job;
            }
        };
    }

    private static ExecutionListener listener(Consumer<ExecutionEntity> action) {
        return token -> action.accept((ExecutionEntity) token);
    }

    private static JoinSession current() {
        return Context.getCommandContext().getSession(JoinSession.class);
    }

    private void onArrival(ExecutionEntity token) {
        changed.add(token.getProcessInstance());
        IdGenerator ids = Context.getProcessEngineConfiguration().getIdGenerator();
        Optional.ofNullable(arriving.remove(token.getActivity()))
                .or(() -> JoinBehavior.flowOf(Context.getCommandContext().getCurrentJob()))
                .ifPresent(tag -> token.setActivityInstanceId(tag + ids.getNextId()));
    }

    /** A token that may turn away from a join must conflict with a concurrent arrival, which would wait for it. */
    private void onLeaving(ActivityImpl activity, ExecutionEntity token) {
        changed.add(token.getProcessInstance());
        if (activity.getOutgoingTransitions().size() != 1
                || !activity.getEventActivities().isEmpty()) {
            token.getProcessInstance().forceUpdate();
        }
    }

    /** Fires joins until none is enabled. All tokens must be at rest. */
    void fireEnabledJoins() {
        while (!changed.isEmpty()) {
            ExecutionEntity process = changed.removeFirst();
            for (ExecutionEntity token : JoinBehavior.tokens(process).toList()) {
                JoinBehavior join = token.getActivity().getProperties().get(JoinBehavior.PROPERTY);
                if (join != null && !token.isActive() && join.tryFire(token, true)) {
                    changed.add(process);
                    break;
                }
            }
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
