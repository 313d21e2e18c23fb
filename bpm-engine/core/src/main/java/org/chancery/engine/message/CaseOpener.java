package org.chancery.engine.message;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.cases.CaseStarter;
import org.chancery.engine.cases.OpeningAllowance;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.ledger.Sha256;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.incident.IncidentContext;
import org.operaton.bpm.engine.impl.persistence.entity.IncidentEntity;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.runtime.Incident;

/**
 * Opens the case that a message from {@link OpenCaseTask} asks for. The case and the message's inbox row commit
 * together, so it opens once. It opens in the shard that the sender chose, even if the jurisdiction has moved since.
 */
public record CaseOpener(ShardContext shard, CaseStarter starter, FormInputValidator input, InstantSource clock) {

    /** The message field with the ciphertext and commitment of all personal values. Cannot collide with a field key. */
    static final String PERSONAL = "message-personal";

    private static final Set<String> ERASED = Set.of("person.erased", "value.erased");

    /** Rejects the message after an erasure. Any other failure is an incident of the service, and the caller retries. */
    void open(ShardReplica from, CaseMessage message) {
        try {
            settle(message, prepare(from, message));
        } catch (EngineException.Failed
                | EngineException.NotPermitted
                | EngineException.NotFound
                | EngineException.InvalidInput failure) {
            if (!ERASED.contains(failure.code())) {
                shard.replica().transactions().run(connection -> raiseIncident(message, failure));
                throw failure;
            }
            settle(
                    message,
                    connection -> from.cite(
                            message.leaf(),
                            new BusinessTransition(CaseMessage.REJECTED, clock.instant()).with("reason", "erased")));
        }
    }

    private void settle(CaseMessage message, Function<Connection, BusinessTransition> outcome) {
        UUID record = UUID.randomUUID();
        CommandIdContext.runWith(
                record,
                () -> shard.replica().transactions().run(connection -> {
                    if (new MailboxRepository(connection).recordOutcome(message.id(), record)) {
                        findIncidents(message).forEach(incident -> ((IncidentEntity) incident).resolve());
                        CaseEventRecorder.annotate(connection, message.annotate(outcome.apply(connection)));
                    }
                    return record;
                }));
    }

    /** Validates again, because the service may have changed since the message was sent. */
    private Function<Connection, BusinessTransition> prepare(ShardReplica from, CaseMessage message) {
        Map<String, Object> values = new HashMap<>(message.fields());
        String sender = (String) values.remove(CaseMessage.SENDER);
        CaseEntity opener =
                from.read(rows -> new CaseRepository(rows).findByNumber(sender)).orElseThrow();
        int generation = from.read(rows -> OpeningAllowance.find(rows, sender)).generation() + 1;
        Optional<String> filer = from.read(rows -> new CaseRepository(rows).findFiler(sender));
        Map<String, Object> personal = decrypt(from, values.remove(PERSONAL));
        if (!from.read(rows -> new ForeignMessageVerifier(from, rows, message).isGenuine(personal))) {
            return _ -> from.cite(
                    message.leaf(),
                    new BusinessTransition(CaseMessage.REJECTED, clock.instant()).with("reason", "no-case"));
        }
        values.putAll(personal);

        shard.replicateModels();
        ShardReplica here = shard.replica();
        ProcessDefinition version = here.models().requireLatestActive(message.name());
        OpeningTarget target = OpeningTarget.of(here.models(), version);
        boolean exOfficio = target.process().exOfficio();
        if (!exOfficio
                && shard.replicas().all().stream().anyMatch(any -> any.keys().isErased(opener.applicant()))) {
            throw new EngineException.NotPermitted("person.erased", Map.of());
        }
        target.requireAccepts(opener);
        ServiceSuspensionRepository.requireNotSuspended(shard, here.transactions(), message.name());
        Function<Connection, String> start = starter.prepareOpening(
                new Actor(
                        exOfficio ? Actor.NO_APPLICANT : opener.applicant(),
                        exOfficio ? "" : opener.org(),
                        Set.of(),
                        Set.of()),
                version,
                target.form(),
                target.validate(input, values, personal.keySet()),
                opener.idempotencyKey()
                        + message.id()
                        + here.ledger().memberSecret().map(Sha256::hex).orElse(""), // unpredictable to other members
                (connection, number) -> {
                    new OpeningAllowance(generation, 0).save(connection, number);
                    filer.filter(any -> !exOfficio)
                            .ifPresent(clerk -> new CaseRepository(connection).updateFiler(number, clerk));
                });
        return connection -> {
            CaseEntity opened = new CaseRepository(connection)
                    .findByNumber(start.apply(connection))
                    .orElseThrow();
            return from.cite(
                            message.leaf(),
                            new CaseEventRecorder(connection, opened.rootId()).newTransition(CaseMessage.RECEIVED))
                    .with("opener", opener.service())
                    .withPerson("for", exOfficio ? null : opener.applicant())
                    .withPrivateValue(CaseMessage.OTHER_CASE, sender);
        };
    }

    /** Decrypts in the sender's shard, which has the keys. */
    @SuppressWarnings("unchecked")
    private static Map<String, Object> decrypt(ShardReplica from, Object stored) {
        if (!(stored instanceof List<?> parts)) {
            return Map.of();
        }
        PersonalValue.Encrypted encrypted =
                new PersonalValue.Encrypted(Base64.getDecoder().decode((String) parts.get(0)), (String) parts.get(1));
        return (Map<String, Object>)
                from.read(rows -> PersonalValueStore.current().orElseThrow().decrypt(encrypted))
                        .value();
    }

    /** The incident belongs to no case: the new one does not exist, and the sender may have ended. */
    private Incident raiseIncident(CaseMessage message, EngineException failure) {
        IncidentContext place = new IncidentContext();
        place.setConfiguration(message.id());
        place.setProcessDefinitionId(Context.getCommandContext()
                .getProcessDefinitionManager()
                .findLatestProcessDefinitionByKeyAndTenantId(message.name(), null)
                .getId());
        return findIncidents(message).stream()
                .findFirst()
                .orElseGet(() ->
                        IncidentEntity.createAndInsertIncident(CaseMessageCorrelator.INCIDENT, place, failure.code()));
    }

    private static List<Incident> findIncidents(CaseMessage message) {
        return Context.getCommandContext().getIncidentManager().findIncidentByConfiguration(message.id());
    }
}
