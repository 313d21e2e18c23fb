package org.chancery.engine.task;

import java.sql.Connection;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Branches of a case share no row that the engine would find changed; a rule about the whole case needs one. */
final class CaseLock {

    private CaseLock() {}

    /** The case's number, which outlasts its process; of a process outside any case, the id of its root. */
    static String name(ExecutionEntity execution) {
        String root = execution.getRootProcessInstanceId();
        return new CaseTable(DutySession.connection())
                .byRoot(root)
                .map(CaseFile::number)
                .orElse(root);
    }

    /** Waits for whoever has it; what they committed is read from then on. Held until the transaction ends. */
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
