package org.chancery.engine.task;

import java.sql.Connection;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.QueryOrderingProperty;
import org.operaton.bpm.engine.impl.externaltask.TopicFetchInstruction;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskManager;

/** Fetches only the external tasks that {@link WorkerPermissions} allows, however many other tasks precede them. */
public final class AuthorizedExternalTaskSelector extends ExternalTaskManager {

    private AuthorizedExternalTaskSelector() {}

    /** Returns the session factory that replaces Operaton's in the engine configuration. */
    public static SessionFactory factory() {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return ExternalTaskManager.class;
            }

            @Override
            public Session openSession() {
                return new AuthorizedExternalTaskSelector();
            }
        };
    }

    @Override
    public List<ExternalTaskEntity> selectExternalTasksForTopics(
            Collection<TopicFetchInstruction> topics, int limit, List<QueryOrderingProperty> order) {
        Optional<WorkerPermissions> worker = ActorContext.current().map(WorkerPermissions::of);
        if (worker.isEmpty()) {
            return super.selectExternalTasksForTopics(topics, limit, order);
        }
        Set<String> excluded = new HashSet<>();
        topics.forEach(topic -> excluded.addAll(worker.get().findOutsideJurisdictions(topic.getTopicName())));
        for (long fetchSize = (long) limit + excluded.size(); ; fetchSize *= 4) {
            List<ExternalTaskEntity> found =
                    super.selectExternalTasksForTopics(topics, Math.clamp(fetchSize, 0, Integer.MAX_VALUE), order);
            List<ExternalTaskEntity> permitted = found.stream()
                    .filter(task ->
                            !excluded.contains(task.getId()) && worker.get().canLock(task) && isOwned(task))
                    .limit(limit)
                    .toList();
            if (permitted.size() == limit || found.size() < fetchSize) {
                return permitted;
            }
        }
    }

    /** On a shared ledger, a worker gets the tasks of the organisation to whose node it connects. */
    private static boolean isOwned(ExternalTaskEntity task) {
        Connection connection = CommandTransactionRunner.connection();
        String owned = OwnedRows.andProcessInstance(connection, "t.PROC_INST_ID_");
        return owned.isEmpty()
                || Jdbc.exists(connection, "select 1 from ACT_RU_EXT_TASK t where t.ID_ = ?" + owned, task.getId());
    }
}
