package org.chancery.engine.sla;

import java.util.function.Supplier;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.TaskRequestRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.DelegateTask;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.bpmn.behavior.ExternalTaskActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParseListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.CommandContextListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.util.xml.Element;

/**
 * Reacts when a step that waits for the applicant or a party starts or ends: pauses or resumes the legal clock, and
 * tells the modules that the case has changed. Register it after the parse listener of waiting steps.
 */
public record AwaitedStepListener(EngineConfig config, Supplier<DeploymentResourceCache> files)
        implements BpmnParseListener {

    @Override
    public void parseUserTask(Element task, ScopeImpl scope, ActivityImpl activity) {
        listenTo(activity);
        ((UserTaskActivityBehavior) activity.getActivityBehavior())
                .getTaskDefinition()
                .addBuiltInTaskListener(TaskListener.EVENTNAME_DELETE, this::onTaskCancelled);
    }

    private void listenTo(ActivityImpl activity) {
        activity.addBuiltInListener(
                ExecutionListener.EVENTNAME_START, (ExecutionListener) execution -> onStep(execution, activity, true));
        activity.addBuiltInListener(
                ExecutionListener.EVENTNAME_END, (ExecutionListener) execution -> onStep(execution, activity, false));
    }

    @Override
    public void parseServiceTask(Element task, ScopeImpl scope, ActivityImpl activity) {
        if (activity.getActivityBehavior() instanceof ExternalTaskActivityBehavior) {
            listenTo(activity);
        }
    }

    @Override
    public void parseSendTask(Element task, ScopeImpl scope, ActivityImpl activity) {
        parseServiceTask(task, scope, activity);
    }

    private void onStep(DelegateExecution execution, ActivityImpl activity, boolean started) {
        String definitionId = activity.getProcessDefinition().getId();
        if (files.get()
                .process(definitionId)
                .steps()
                .get(activity.getId())
                .waitsFor()
                .isPresent()) {
            announce(execution, started);
        }
    }

    /** A request to the applicant ends with its task. */
    private void onTaskCancelled(DelegateTask task) {
        if (new TaskRequestRepository(CommandTransactionRunner.connection())
                .findByTask(task.getId()).stream()
                        .anyMatch(request ->
                                request.awaitsApplicant(config.clock().instant()))) {
            announce(task.getExecution(), false);
        }
    }

    private void announce(DelegateExecution execution, boolean started) {
        new CaseRepository(CommandTransactionRunner.connection())
                .findByRoot(((ExecutionEntity) execution).getRootProcessInstanceId())
                .ifPresent(file -> {
                    Context.getCommandContext().registerCommandContextListener(new ClockUpdate(config, file, started));
                    CaseExtension.installed().forEach(module -> module.onCaseChanged(file.number(), config.clock()));
                });
    }

    /** Waits for the end of the command, because a clock cannot set the variables of a process that is ending. */
    private static final class ClockUpdate implements CommandContextListener {
        private final EngineConfig config;
        private final CaseEntity file;
        private final boolean started;

        ClockUpdate(EngineConfig config, CaseEntity file, boolean started) {
            this.config = config;
            this.file = file;
            this.started = started;
        }

        @Override
        public void onCommandContextClose(CommandContext context) {
            CaseSlaClock clock = new CaseSlaClock(
                    CommandTransactionRunner.connection(context),
                    file.number(),
                    file.rootId(),
                    config.clock().instant());
            if (started) {
                clock.pauseForApplicant(config.businessCalendar());
            } else {
                clock.resumeAfterAnswer(config.businessCalendar());
            }
        }

        @Override
        public void onCommandFailed(CommandContext context, Throwable failure) {
            // the step has not changed
        }
    }
}
