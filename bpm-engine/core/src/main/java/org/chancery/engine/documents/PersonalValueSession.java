package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.scripting.CommandBudget;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Gives expressions the personal fields of their case, and encrypts what they compute from them. */
public final class PersonalValueSession implements PersonalValueStore {

    private static final CommandBudget ROWS_DECRYPTED = new CommandBudget(100_000);

    private final SubjectKeyStore keys;
    private final Map<String, List<String>> earlierDefinitions = new HashMap<>();
    private final Supplier<DeploymentResourceCache> files;

    private PersonalValueSession(SubjectKeyStore keys, Supplier<DeploymentResourceCache> files) {
        this.keys = keys;
        this.files = files;
    }

    /** To be added to the engine's configuration. */
    public static SessionFactory factory(SubjectKeyStore keys, Supplier<DeploymentResourceCache> files) {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return PersonalValueStore.class;
            }

            @Override
            public Session openSession() {
                return new PersonalValueSession(keys, files);
            }
        };
    }

    @Override
    public Optional<PersonalValue> findField(ExecutionEntity execution, String name) {

        Connection connection = CommandTransactionRunner.connection();
        return definitionsOfCase(execution)
                .flatMap(files.get()::forms)
                .flatMap(form -> form.field(name).stream())
                .filter(FormField::personal)
                .min(Comparator.comparing(FormField::readOnly))
                .flatMap(field -> new CaseRepository(connection)
                        .findByNumber(execution.getProcessBusinessKey())
                        .map(found -> read(connection, found, field)));
    }

    /** Fields belong to the whole case, so the forms of callers and of earlier called processes count too. */
    private Stream<String> definitionsOfCase(ExecutionEntity execution) {
        List<String> running = Stream.iterate(
                        execution,
                        Objects::nonNull,
                        at -> at.getProcessInstance().getSuperExecution())
                .map(ExecutionEntity::getProcessDefinitionId)
                .toList();
        boolean calls = files.get().process(running.getLast()).steps().values().stream()
                .anyMatch(step -> step.tag().equals("callActivity"));
        return calls
                ? Stream.concat(
                        running.stream(),
                        earlierDefinitions
                                .computeIfAbsent(
                                        execution.getRootProcessInstanceId(),
                                        root -> CaseHistoryService.findDefinitions(
                                                CommandTransactionRunner.connection(), root))
                                .stream())
                : running.stream();
    }

    private PersonalValue read(Connection connection, CaseEntity caseEntity, FormField field) {
        List<PersonalFieldRepository.EncryptedRow> rows = new PersonalFieldRepository(connection, keys)
                .loadRows(caseEntity.number()).stream()
                        .filter(PersonalFieldRepository.EncryptedRow::hasContent)
                        .filter(row ->
                                PersonalFieldRepository.fieldKey(row.field()).equals(field.key()))
                        .toList();
        ROWS_DECRYPTED.spend(rows.size() + 1);

        Set<String> subjects = rows.stream()
                .map(PersonalFieldRepository.EncryptedRow::personId)
                .collect(Collectors.toSet());
        if (subjects.stream().anyMatch(subject -> keys.find(subject).isEmpty())) {
            throw erased();
        }
        // That a field was left empty is visible in the record anyway, so a value without rows has no subject.
        return new PersonalValue(
                toValue(field, PersonalFieldRepository.decryptAll(caseEntity.number(), rows, keys)),
                subjects,
                Set.of());
    }

    /** Returns a personal field's value as expressions read it. */
    public static Object toValue(FormField field, Map<String, PersonalFieldRepository.Decrypted> stored) {
        return Optional.ofNullable(stored.get(field.key()))
                .flatMap(PersonalFieldRepository.Decrypted::value)
                .map(field::parseStored)
                .orElseGet(field::emptyValue);
    }

    @Override
    public PersonalValue.Encrypted encrypt(PersonalValue value) {
        return value.encrypt(keys);
    }

    @Override
    public PersonalValue decrypt(PersonalValue.Encrypted value) {
        return value.decrypt(keys).orElseThrow(PersonalValueSession::erased);
    }

    /** Reading erased data as null would give a wrong answer silently. */
    private static EngineException erased() {
        return new EngineException.NotPermitted("value.erased", Map.of());
    }

    @Override
    public void flush() {
        // nothing is buffered
    }

    @Override
    public void close() {
        // nothing to release
    }
}
