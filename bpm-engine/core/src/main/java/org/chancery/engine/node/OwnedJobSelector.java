package org.chancery.engine.node;

import java.sql.Connection;
import java.util.List;
import java.util.Set;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.Page;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.AcquirableJobEntity;
import org.operaton.bpm.engine.impl.persistence.entity.JobManager;

/** Acquires only the jobs of this node's organisation, however many others are due before them. */
final class OwnedJobSelector extends JobManager {
    /** Returns the session factory that replaces Operaton's in the engine configuration. */
    static SessionFactory factory() {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return JobManager.class;
            }

            @Override
            public Session openSession() {
                return new OwnedJobSelector();
            }
        };
    }

    @Override
    public List<AcquirableJobEntity> findNextJobsToExecute(Page page) {
        Connection connection = CommandTransactionRunner.connection();
        String owned = OwnedRows.andJob(EngineTransaction.of(connection).memberScope());
        if (owned.isEmpty()) {
            return super.findNextJobsToExecute(page);
        }
        int limit = page.getMaxResults();
        for (int size = limit; ; size *= 4) {
            List<AcquirableJobEntity> due = super.findNextJobsToExecute(new Page(0, size));
            Object[] ids = {due.stream().map(AcquirableJobEntity::getId).toArray(String[]::new)};
            Set<String> own =
                    Set.copyOf(Jdbc.strings(connection, "select ID_ from ACT_RU_JOB where ID_ = any(?)" + owned, ids));
            if (own.size() >= limit || due.size() < size) {
                return due.stream()
                        .filter(job -> own.contains(job.getId()))
                        .limit(limit)
                        .toList();
            }
        }
    }
}
