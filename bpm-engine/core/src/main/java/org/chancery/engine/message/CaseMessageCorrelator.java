package org.chancery.engine.message;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.runtime.Incident;

/** Delivers a message to a case in this shard once the case is waiting for it. */
final class CaseMessageCorrelator {

    static final String INCIDENT = "failedMessage";

    private final TransactionRunner transactions;
    private final RuntimeService runtime;
    private final DeploymentResourceCache files;
    private final InstantSource clock;

    CaseMessageCorrelator(
            TransactionRunner transactions,
            RuntimeService runtime,
            DeploymentResourceCache files,
            InstantSource clock) {
        this.transactions = transactions;
        this.runtime = runtime;
        this.files = files;
        this.clock = clock;
    }

    /** @return whether the message was delivered or rejected; if not, the caller must retry later */
    boolean tryDeliver(ShardReplica from, CaseMessage message) {
        UUID record = UUID.randomUUID();
        try {
            return CommandIdContext.runWith(
                    record, () -> transactions.run(connection -> correlate(connection, from, message, record)));
        } catch (EngineException.Failed | EngineException.NotPermitted | EngineException.InvalidInput failure) {
            transactions.run(connection -> raiseIncident(connection, message, failure));
            throw failure;
        }
    }

    private boolean correlate(Connection connection, ShardReplica from, CaseMessage message, UUID record) {
        Optional<CaseEntity> file = new CaseRepository(connection)
                .findByNumber(message.recipient())
                .filter(_ -> from.read(rows -> new ForeignMessageVerifier(from, rows, message).isGenuine(Map.of())));
        Optional<String> rejection =
                file.isEmpty() ? Optional.of("no-case") : file.get().endedAt().map(at -> "ended");
        Optional<EventSubscription> waiting = file.flatMap(found -> findSubscription(found, message));
        if (rejection.isEmpty() && waiting.isEmpty()) {
            return false;
        }
        if (!new MailboxRepository(connection).recordOutcome(message.id(), record)) {
            return true;
        }
        BusinessTransition transition = rejection
                .map(reason -> new BusinessTransition(CaseMessage.REJECTED, clock.instant()).with("reason", reason))
                .orElseGet(() ->
                        new CaseEventRecorder(connection, file.get().rootId()).newTransition(CaseMessage.RECEIVED));
        CaseEventRecorder.annotate(connection, from.cite(message.leaf(), message.annotate(transition)));
        waiting.ifPresent(subscription -> deliver(message, subscription));
        return true;
    }

    /** Finds the oldest matching subscription in the case's root process or a called process. */
    private Optional<EventSubscription> findSubscription(CaseEntity file, CaseMessage message) {
        return runtime.createProcessInstanceQuery().rootProcessInstanceId(file.rootId()).active().list().stream()
                .flatMap(process -> runtime
                        .createEventSubscriptionQuery()
                        .processInstanceId(process.getId())
                        .eventType("message")
                        .eventName(message.name())
                        .list()
                        .stream())
                .min(Comparator.comparing(EventSubscription::getCreated));
    }

    /** Delivers the message, setting only the variables that the recipient's model allows. */
    private void deliver(CaseMessage message, EventSubscription subscription) {
        String definition = runtime.createProcessInstanceQuery()
                .processInstanceId(subscription.getProcessInstanceId())
                .singleResult()
                .getProcessDefinitionId();
        Map<String, Object> variables = new HashMap<>(message.fields());
        variables.keySet().retainAll(files.process(definition).messaging().fieldsAt(subscription.getActivityId()));
        findIncidents(message).forEach(incident -> runtime.resolveIncident(incident.getId()));
        runtime.messageEventReceived(message.name(), subscription.getExecutionId(), variables);
    }

    /** Raises an incident on the case, because no caller would see the failure. */
    private Optional<Incident> raiseIncident(Connection connection, CaseMessage message, EngineException failure) {
        return new CaseRepository(connection)
                .findByNumber(message.recipient())
                .flatMap(file -> findSubscription(file, message))
                .filter(subscription -> findIncidents(message).isEmpty())
                .map(subscription -> runtime.createIncident(
                        INCIDENT, findActiveExecution(subscription), message.id(), failure.code()));
    }

    /** An incident needs an activity, but the execution of a scope-level subscription has none itself. */
    private static String findActiveExecution(EventSubscription subscription) {
        ExecutionEntity at =
                Context.getCommandContext().getExecutionManager().findExecutionById(subscription.getExecutionId());
        while (at.getActivity() == null && !at.getExecutions().isEmpty()) {
            at = at.getExecutions().getFirst();
        }
        return at.getId();
    }

    private List<Incident> findIncidents(CaseMessage message) {
        return runtime.createIncidentQuery()
                .incidentType(INCIDENT)
                .configuration(message.id())
                .list();
    }
}
