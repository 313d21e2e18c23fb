package org.chancery.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.ActorContext;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseExtension;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.sla.CaseSlaClock;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Synchronises {@code CH_CASE} with the root process instance. Prevents users from starting an instance without a case,
 * which would have no applicant, permissions or audit trail.
 */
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
        CaseRepository cases = new CaseRepository(TransactionRunner.connection(Context.getCommandContext()));
        Optional<CaseEntity> caseEntity =
                Optional.ofNullable(instance.getProcessBusinessKey()).flatMap(cases::findByNumber);
        if (EVENTNAME_START.equals(execution.getEventName())) {
            onStart(cases, caseEntity, instance);
        } else {
            caseEntity
                    .filter(found -> found.rootId().equals(instance.getProcessInstanceId()))
                    .ifPresent(found -> onEnd(cases, found, instance));
        }
    }

    private void onStart(CaseRepository cases, Optional<CaseEntity> caseEntity, ExecutionEntity instance) {
        Optional<CaseEntity> starting =
                caseEntity.filter(found -> found.rootId().isEmpty());
        if (starting.isPresent()) {
            cases.updateRootId(starting.get().number(), instance.getProcessInstanceId());
            CaseExtension.installed()
                    .forEach(module -> module.onCaseStarted(starting.get().number(), clock));
        } else if (caseEntity.isPresent() || ActorContext.current().isPresent()) {
            throw new EngineException.NotPermitted("case.start-by-application", Map.of());
        }
    }

    private void onEnd(CaseRepository cases, CaseEntity caseEntity, ExecutionEntity instance) {
        Status status = endStatus(caseEntity, instance);
        Instant now = clock.instant();
        Connection connection = TransactionRunner.connection(Context.getCommandContext());
        new CaseSlaClock(connection, caseEntity.number(), caseEntity.rootId(), now).close();
        cases.markEnded(caseEntity.number(), status, now);
        CaseExtension.installed().forEach(module -> module.onCaseChanged(caseEntity.number(), clock));
        CaseExtension.installed().forEach(module -> module.onCaseEnded(connection, caseEntity, instance));
        if (status != caseEntity.status()) {
            new CaseEventRecorder(connection, caseEntity.rootId()).recordStatus(status);
        }
    }

    /** Returns the final status. Without an explicit outcome it is granted, or withdrawn if it was cancelled. */
    private static Status endStatus(CaseEntity caseEntity, ExecutionEntity instance) {
        boolean hasOutcome = caseEntity.status() != Status.OPEN && caseEntity.status() != Status.SUPPLEMENT_ASKED;
        if (hasOutcome) {
            return caseEntity.status();
        }
        return instance.getDeleteReason() == null ? Status.GRANTED : Status.WITHDRAWN;
    }

    /**
     * Finds the case number of an execution, including in called processes. The business key is used only while the
     * root process is starting and not yet linked; in a called process, the model controls it.
     */
    public static Optional<String> findCaseNumber(DelegateExecution execution) {
        String root = ((ExecutionEntity) execution).getRootProcessInstanceId();
        CaseRepository cases = new CaseRepository(TransactionRunner.connection(Context.getCommandContext()));
        return cases.findByRoot(root)
                .or(() -> Optional.ofNullable(execution.getProcessBusinessKey())
                        .filter(key -> root.equals(execution.getProcessInstanceId()))
                        .flatMap(cases::findByNumber)
                        .filter(caseEntity -> caseEntity.rootId().isEmpty()))
                .map(CaseEntity::number);
    }
}
