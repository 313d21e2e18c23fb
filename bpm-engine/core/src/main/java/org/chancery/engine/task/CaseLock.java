package org.chancery.engine.task;

import java.sql.Connection;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A case-wide row lock. Parallel branches share no row, so optimistic locking cannot protect case-wide rules. */
final class CaseLock {

    private CaseLock() {}

    /** Returns the case number, which outlives the process, or the root instance id for a process without a case. */
    static String caseKey(ExecutionEntity execution) {
        String root = execution.getRootProcessInstanceId();
        return new CaseRepository(TaskAuthorizationSession.connection())
                .findByRoot(root)
                .map(CaseEntity::number)
                .orElse(root);
    }

    /**
     * Blocks until the lock is acquired; the previous holder's commit is then visible. Held until the transaction ends.
     */
    static String acquire(ExecutionEntity execution) {
        Connection connection = TaskAuthorizationSession.connection();
        String caseKey = caseKey(execution);
        String lock = caseKey.equals(execution.getRootProcessInstanceId())
                ? "select ID_ from ACT_RU_EXECUTION where ID_ = ? for update"
                : "select NUMBER_ from CH_CASE where NUMBER_ = ? for update";
        Jdbc.strings(connection, lock, caseKey);
        return caseKey;
    }
}
