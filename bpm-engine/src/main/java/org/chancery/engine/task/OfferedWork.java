package org.chancery.engine.task;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.impl.QueryOrderingProperty;
import org.operaton.bpm.engine.impl.externaltask.TopicFetchInstruction;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskManager;

/** Fetches only the external tasks that {@link WorkerRights} allows, however many other tasks precede them. */
public final class OfferedWork extends ExternalTaskManager {

    private OfferedWork() {}

    /** Returns the session factory that replaces Operaton's in the engine configuration. */
    public static SessionFactory factory() {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return ExternalTaskManager.class;
            }

            @Override
            public Session openSession() {
                return new OfferedWork();
            }
        };
    }

    @Override
    public List<ExternalTaskEntity> selectExternalTasksForTopics(
            Collection<TopicFetchInstruction> topics, int most, List<QueryOrderingProperty> order) {
        Optional<WorkerRights> worker = Acting.current().map(WorkerRights::of);
        if (worker.isEmpty()) {
            return super.selectExternalTasksForTopics(topics, most, order);
        }
        Set<String> others = new HashSet<>();
        topics.forEach(topic -> others.addAll(worker.get().elsewhere(topic.getTopicName())));
        for (long wanted = (long) most + others.size(); ; wanted *= 4) {
            List<ExternalTaskEntity> found =
                    super.selectExternalTasksForTopics(topics, Math.clamp(wanted, 0, Integer.MAX_VALUE), order);
            List<ExternalTaskEntity> own = found.stream()
                    .filter(task ->
                            !others.contains(task.getId()) && worker.get().mayTake(task))
                    .limit(most)
                    .toList();
            if (own.size() == most || found.size() < wanted) {
                return own;
            }
        }
    }
}
