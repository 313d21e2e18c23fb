package org.chancery.engine.casework;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.deadline.CaseClock;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.notice.Herald;
import org.chancery.engine.rating.FollowUps;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Synchronises {@code CH_CASE} with the root process instance. Prevents users from starting an instance without a case,
 * which would have no applicant, permissions or audit trail.
 */
final class CaseListener implements ExecutionListener {

    private final Clock clock;

    CaseListener(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void notify(DelegateExecution execution) {
        if (!(execution instanceof ExecutionEntity instance) || instance.getSuperExecution() != null) {
            return; // a called process belongs to its caller's case
        }
        CaseTable cases = new CaseTable(Transactions.connection(Context.getCommandContext()));
        Optional<CaseFile> file =
                Optional.ofNullable(instance.getProcessBusinessKey()).flatMap(cases::byNumber);
        if (EVENTNAME_START.equals(execution.getEventName())) {
            started(cases, file, instance);
        } else {
            file.filter(found -> found.rootId().equals(instance.getProcessInstanceId()))
                    .ifPresent(found -> ended(cases, found, instance));
        }
    }

    private void started(CaseTable cases, Optional<CaseFile> file, ExecutionEntity instance) {
        Optional<CaseFile> fresh = file.filter(found -> found.rootId().isEmpty());
        if (fresh.isPresent()) {
            cases.root(fresh.get().number(), instance.getProcessInstanceId());
            Herald.ofFiling(fresh.get().number(), clock);
        } else if (file.isPresent() || Acting.current().isPresent()) {
            throw new EngineException.NotPermitted("case.start-by-application", Map.of());
        }
    }

    private void ended(CaseTable cases, CaseFile file, ExecutionEntity instance) {
        Status status = endStatus(file, instance);
        Instant now = clock.instant();
        new CaseClock(Transactions.connection(Context.getCommandContext()), file.number(), file.rootId(), now).close();
        cases.ended(file.number(), status, now);
        Herald.ofChange(file.number(), clock);
        FollowUps.ended(Transactions.connection(Context.getCommandContext()), file, instance);
        if (status != file.status()) {
            new CaseTransitions(Transactions.connection(Context.getCommandContext()), file.rootId()).status(status);
        }
    }

    /** Returns the final status. Without an explicit outcome it is granted, or withdrawn if it was cancelled. */
    private static Status endStatus(CaseFile file, ExecutionEntity instance) {
        boolean said = file.status() != Status.OPEN && file.status() != Status.SUPPLEMENT_ASKED;
        if (said) {
            return file.status();
        }
        return instance.getDeleteReason() == null ? Status.GRANTED : Status.WITHDRAWN;
    }

    /**
     * Finds the case number of an execution, including in called processes. The business key is used only while the
     * root process is starting and not yet linked; in a called process, the model controls it.
     */
    static Optional<String> number(DelegateExecution execution) {
        String root = ((ExecutionEntity) execution).getRootProcessInstanceId();
        CaseTable cases = new CaseTable(Transactions.connection(Context.getCommandContext()));
        return cases.byRoot(root)
                .or(() -> Optional.ofNullable(execution.getProcessBusinessKey())
                        .filter(key -> root.equals(execution.getProcessInstanceId()))
                        .flatMap(cases::byNumber)
                        .filter(file -> file.rootId().isEmpty()))
                .map(CaseFile::number);
    }
}
