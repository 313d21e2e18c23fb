package org.chancery.engine.cases;

import java.util.List;
import java.util.function.Predicate;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.shard.ShardContext;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.jobexecutor.TimerStartEventJobHandler;
import org.operaton.bpm.engine.impl.persistence.GenericManagerFactory;
import org.operaton.bpm.engine.impl.persistence.entity.EventSubscriptionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.EventSubscriptionManager;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Skips the signal and timer start events of suspended services, so that a signal still reaches everyone else. */
public final class SuspendedStartFilter extends EventSubscriptionManager {

    private final Predicate<ProcessDefinition> suspended;

    private SuspendedStartFilter(Predicate<ProcessDefinition> suspended) {
        this.suspended = suspended;
    }

    /** Must be called after the engine's configuration is initialised. */
    public static void install(ProcessEngineConfigurationImpl engine, ShardContext shard) {
        Predicate<ProcessDefinition> suspended = process ->
                ServiceSuspensionRepository.isSuspended(shard, new CommandTransactionRunner(engine), process.getKey());
        engine.getSessionFactories()
                .put(EventSubscriptionManager.class, new GenericManagerFactory(EventSubscriptionManager.class) {
                    @Override
                    public Session openSession() {
                        return new SuspendedStartFilter(suspended);
                    }
                });
        engine.getJobHandlers().put(TimerStartEventJobHandler.TYPE, new TimerStartEventJobHandler() {
            @Override
            protected void startProcessInstance(CommandContext context, String tenant, ProcessDefinition process) {
                if (!suspended.test(process)) {
                    super.startProcessInstance(context, tenant, process);
                }
            }
        });
    }

    @Override
    public List<EventSubscriptionEntity> findSignalEventSubscriptionsByEventName(String name) {
        return filter(super.findSignalEventSubscriptionsByEventName(name));
    }

    @Override
    public List<EventSubscriptionEntity> findSignalEventSubscriptionsByEventNameAndTenantId(
            String name, String tenant) {
        return filter(super.findSignalEventSubscriptionsByEventNameAndTenantId(name, tenant));
    }

    private List<EventSubscriptionEntity> filter(List<EventSubscriptionEntity> subscriptions) {
        return subscriptions.stream()
                .filter(found -> found.getExecutionId() != null || !suspended.test(found.getProcessDefinition()))
                .toList();
    }
}
