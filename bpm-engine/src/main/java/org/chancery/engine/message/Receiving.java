package org.chancery.engine.message;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.shard.ShardCopy;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.runtime.Incident;

/** Delivers a message to a case in this shard once the case is waiting for it. */
final class Receiving {

    private static final String INCIDENT = "failedMessage";

    private final Transactions transactions;
    private final RuntimeService runtime;
    private final DeployedFiles files;
    private final InstantSource clock;

    Receiving(Transactions transactions, RuntimeService runtime, DeployedFiles files, InstantSource clock) {
        this.transactions = transactions;
        this.runtime = runtime;
        this.files = files;
        this.clock = clock;
    }

    /** @return whether the message was delivered or rejected; if not, the caller must retry later */
    boolean offer(ShardCopy from, Message message) {
        UUID record = UUID.randomUUID();
        try {
            return ActId.under(record, () -> transactions.run(connection -> answer(connection, from, message, record)));
        } catch (EngineException.Failed | EngineException.NotPermitted | EngineException.InvalidInput failed) {
            transactions.run(connection -> raiseIncident(connection, message, failed));
            throw failed;
        }
    }

    private boolean answer(Connection connection, ShardCopy from, Message message, UUID record) {
        Optional<CaseFile> file = new CaseTable(connection).byNumber(message.recipient());
        Optional<String> refusal =
                file.isEmpty() ? Optional.of("no-case") : file.get().endedAt().map(at -> "ended");
        Optional<EventSubscription> waiting = file.flatMap(found -> waiting(found, message));
        if (refusal.isEmpty() && waiting.isEmpty()) {
            return false;
        }
        if (!new Mailboxes(connection).answer(message.id(), record)) {
            return true;
        }
        Transition told = refusal.map(reason -> new Transition(Message.REFUSED, clock.instant()).with("reason", reason))
                .orElseGet(() -> new CaseTransitions(connection, file.get().rootId()).of(Message.RECEIVED));
        CaseTransitions.annotate(connection, from.cite(message.leaf(), message.toldBy(told)));
        waiting.ifPresent(there -> deliver(message, there));
        return true;
    }

    /** Finds the oldest matching subscription in the case's root process or a called process. */
    private Optional<EventSubscription> waiting(CaseFile file, Message message) {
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
    private void deliver(Message message, EventSubscription there) {
        String definition = runtime.createProcessInstanceQuery()
                .processInstanceId(there.getProcessInstanceId())
                .singleResult()
                .getProcessDefinitionId();
        Map<String, Object> taken = new HashMap<>(message.fields());
        taken.keySet().retainAll(files.process(definition).messaging().fieldsAt(there.getActivityId()));
        incidents(message).forEach(incident -> runtime.resolveIncident(incident.getId()));
        runtime.messageEventReceived(message.name(), there.getExecutionId(), taken);
    }

    /** Raises an incident on the case, because no caller would see the failure. */
    private Optional<Incident> raiseIncident(Connection connection, Message message, EngineException failed) {
        return new CaseTable(connection)
                .byNumber(message.recipient())
                .flatMap(file -> waiting(file, message))
                .filter(there -> incidents(message).isEmpty())
                .map(there -> runtime.createIncident(INCIDENT, standing(there), message.id(), failed.code()));
    }

    /** An incident needs an activity, but the execution of a scope-level subscription has none itself. */
    private static String standing(EventSubscription there) {
        ExecutionEntity at =
                Context.getCommandContext().getExecutionManager().findExecutionById(there.getExecutionId());
        while (at.getActivity() == null && !at.getExecutions().isEmpty()) {
            at = at.getExecutions().getFirst();
        }
        return at.getId();
    }

    private List<Incident> incidents(Message message) {
        return runtime.createIncidentQuery()
                .incidentType(INCIDENT)
                .configuration(message.id())
                .list();
    }
}
