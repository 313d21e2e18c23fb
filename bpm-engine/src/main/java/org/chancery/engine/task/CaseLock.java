package org.chancery.engine.task;

import java.sql.Connection;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A case-wide row lock. Parallel branches share no row, so optimistic locking cannot protect case-wide rules. */
final class CaseLock {

    private CaseLock() {}

    /** Returns the case number, which outlives the process, or the root instance id for a process without a case. */
    static String name(ExecutionEntity execution) {
        String root = execution.getRootProcessInstanceId();
        return new CaseTable(DutySession.connection())
                .byRoot(root)
                .map(CaseFile::number)
                .orElse(root);
    }

    /**
     * Blocks until the lock is acquired; the previous holder's commit is then visible. Held until the transaction ends.
     */
    static String take(ExecutionEntity execution) {
        Connection connection = DutySession.connection();
        String name = name(execution);
        String lock = name.equals(execution.getRootProcessInstanceId())
                ? "select ID_ from ACT_RU_EXECUTION where ID_ = ? for update"
                : "select NUMBER_ from CH_CASE where NUMBER_ = ? for update";
        Sql.ask(connection, lock, row -> row.getString(1), name);
        return name;
    }
}
