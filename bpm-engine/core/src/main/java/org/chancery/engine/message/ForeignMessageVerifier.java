package org.chancery.engine.message;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.documents.PersonalValueSession;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.MemberScope;

/**
 * Checks that a message from another organisation's case is what a step of that case's model sends. The validator has
 * checked the steps and the variables, but not the message, some of whose fields are personal.
 *
 * @param from the sender's shard
 */
record ForeignMessageVerifier(ShardReplica from, Connection connection, CaseMessage message) {

    /** @param personal the message's personal fields, decrypted */
    boolean isGenuine(Map<String, Object> personal) {
        MemberScope scope = from.ledger().memberScope();
        return !scope.isShared() || scope.ownsService(findSender().service()) || matchesModel(personal);
    }

    private CaseEntity findSender() {
        return new CaseRepository(connection)
                .findByNumber((String) message.fields().get(CaseMessage.SENDER))
                .orElseThrow();
    }

    boolean matchesModel(Map<String, Object> personal) {
        CaseEntity sender = findSender();
        Map<String, Object> values = new HashMap<>(message.fields());
        values.keySet().removeAll(Set.of(CaseMessage.SENDER, CaseOpener.PERSONAL));
        values.putAll(personal);
        values.values().removeIf(Objects::isNull);
        return findSendingStep(sender)
                .flatMap(step -> CaseHistoryService.findDefinitions(connection, sender.rootId()).stream()
                        .filter(definition -> files().modelHash(definition).equals(step.inherited("model")))
                        .flatMap(definition ->
                                findVariables(sender, files().process(definition), step.text("element")).stream())
                        .findFirst())
                .filter(variables -> values.entrySet().stream()
                        .allMatch(field -> variables.containsKey(field.getKey())
                                && listValues(sender, variables.get(field.getKey()))
                                        .anyMatch(known ->
                                                CaseValues.areEqual(toVariable(known), toVariable(field.getValue())))))
                .isPresent();
    }

    /** Returns the step that was running in the sender's case, unless it has already sent another message. */
    private Optional<ParsedTransition> findSendingStep(CaseEntity sender) {
        Optional<String> caseName = new CaseLeafRepository(connection).pseudonym(sender.rootId());
        List<ParsedTransition> events = from.parse(message.leaf()).transitions().subList(0, message.position() + 1);
        List<ParsedTransition> own = events.stream()
                .filter(event -> caseName.equals(Optional.of(event.inherited("case")))
                        && event.type().matches("started|passed|message-sent"))
                .toList();
        return own.size() > 1 && own.getLast() == events.getLast()
                ? Optional.of(own.get(own.size() - 2))
                        .filter(step -> !step.type().equals("message-sent"))
                : Optional.empty();
    }

    /** Returns the variable that each field comes from; empty unless the step sends this message to this recipient. */
    private Optional<Map<String, String>> findVariables(CaseEntity sender, ProcessMetadata model, String element) {
        if (message.opens()) {
            return model.templates().get(element) instanceof OpenCaseTask task
                            && task.service().equals(message.name())
                    ? Optional.of(
                            Stream.concat(task.fields().entrySet().stream(), task.personalFields().entrySet().stream())
                                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))
                    : Optional.empty();
        }
        return Optional.ofNullable(model.messaging().outgoing().get(element))
                .filter(declared -> declared.name().equals(message.name())
                        && listValues(sender, declared.recipient())
                                .anyMatch(known -> String.valueOf(known).strip().equalsIgnoreCase(message.recipient())))
                .map(_ -> model.messaging().fieldsAt(element).stream()
                        .collect(Collectors.toMap(name -> name, name -> name)));
    }

    /** The case may have gone on since, so any value that the variable has had will do. */
    private Stream<Object> listValues(CaseEntity sender, String name) {
        Stream<Object> ofVariable = CaseHistoryService.findAllValues(connection, sender.rootId(), name).stream()
                .flatMap(value -> value instanceof PersonalValue.Encrypted encrypted
                        ? encrypted.decrypt(from.keys()).stream().map(PersonalValue::value)
                        : Stream.of(value));
        Stream<Object> ofField = CaseHistoryService.findDefinitions(connection, sender.rootId()).stream()
                .flatMap(files()::forms)
                .flatMap(form -> form.field(name).stream())
                .filter(FormField::personal)
                .map(field -> PersonalValueSession.toValue(
                        field, new PersonalFieldRepository(connection, from.keys()).findByCase(sender.number())));
        return Stream.concat(ofVariable, ofField);
    }

    private static Object toVariable(Object value) {
        return CaseValues.asVariable(value, EngineTransaction.zone());
    }

    private DeploymentResourceCache files() {
        return from.models().files();
    }
}
