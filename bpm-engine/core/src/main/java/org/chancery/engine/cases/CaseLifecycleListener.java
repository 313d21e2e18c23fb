package org.chancery.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.sla.CaseSlaClock;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.bpmn.behavior.BoundaryEventActivityBehavior;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.pvm.PvmScope;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;

/** Notifies modules when the root process instance of a case starts, and closes the case when it ends. */
public final class CaseLifecycleListener implements ExecutionListener {

    private final Clock clock;

    public CaseLifecycleListener(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void notify(DelegateExecution execution) {
        if (!(execution instanceof ExecutionEntity instance) || instance.getSuperExecution() != null) {
            return; // a called process belongs to its caller's case
        }
        CaseRepository cases = new CaseRepository(CommandTransactionRunner.connection());
        cases.findByRoot(instance.getProcessInstanceId()).ifPresent(found -> {
            if (EVENTNAME_START.equals(execution.getEventName())) {
                CaseExtension.installed().forEach(module -> module.onCaseStarted(found.number(), clock));
            } else {
                onEnd(cases, found, instance);
            }
        });
    }

    private void onEnd(CaseRepository cases, CaseEntity caseEntity, ExecutionEntity instance) {
        Status status = endStatus(caseEntity, instance);
        Instant now = clock.instant();
        Connection connection = CommandTransactionRunner.connection();
        new CaseSlaClock(connection, caseEntity.number(), caseEntity.rootId(), now).close();
        cases.markEnded(caseEntity.number(), status, now);
        CaseExtension.installed().forEach(module -> module.onCaseChanged(caseEntity.number(), clock));
        CaseExtension.installed()
                .forEach(module -> module.onCaseEnded(connection, caseEntity, new EndedInstance(instance)));
        if (status != caseEntity.status()) {
            new CaseEventRecorder(connection, caseEntity.rootId()).recordStatus(status);
        }
    }

    /** Returns the final status. A case is granted only if its model says so. */
    private static Status endStatus(CaseEntity caseEntity, ExecutionEntity instance) {
        boolean hasOutcome = caseEntity.status() != Status.OPEN && caseEntity.status() != Status.SUPPLEMENT_ASKED;
        if (hasOutcome) {
            return caseEntity.status();
        }
        if (instance.getDeleteReason() != null) {
            return Status.WITHDRAWN;
        }
        return isRegularEnd(instance.getActivity()) ? Status.COMPLETED : Status.TERMINATED;
    }

    /** Returns whether the last step aborts nothing, and a path without an interrupting event leads to it. */
    private static boolean isRegularEnd(ActivityImpl last) {
        Set<PvmScope> seen = new HashSet<>();
        Deque<PvmScope> open = new ArrayDeque<>(Stream.ofNullable(last).toList());
        while (!open.isEmpty()) {
            if (!(open.pop() instanceof ActivityImpl step)) {
                return true;
            }
            boolean aborts = switch (step.getActivityStartBehavior()) {
                case INTERRUPT_FLOW_SCOPE, INTERRUPT_EVENT_SCOPE -> true;
                case CANCEL_EVENT_SCOPE -> step.getActivityBehavior() instanceof BoundaryEventActivityBehavior;
                default -> false;
            };
            if (!aborts && seen.add(step)) {
                step.getIncomingTransitions().forEach(flow -> open.add(flow.getSource()));
                if (step.getIncomingTransitions().isEmpty()) {
                    open.add(Objects.requireNonNullElse(step.getEventScope(), step.getFlowScope()));
                }
            }
        }
        return false;
    }

    /** Finds the case number of an execution, including in called processes. */
    public static Optional<String> findCaseNumber(DelegateExecution execution) {
        String root = ((ExecutionEntity) execution).getRootProcessInstanceId();
        CaseRepository cases = new CaseRepository(CommandTransactionRunner.connection());
        return cases.findByRoot(root).map(CaseEntity::number);
    }

    private record EndedInstance(ExecutionEntity instance) implements CaseExtension.EndedProcess {

        @Override
        public boolean isCompleted() {
            return instance.getDeleteReason() == null;
        }

        @Override
        public Optional<Object> variable(String name) {
            return Optional.ofNullable(instance.getVariable(name));
        }
    }
}
