package org.chancery.engine.documents;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.Arrays;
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
import org.chancery.engine.AesGcm;
import org.chancery.engine.EngineException;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormInputValidator;
import org.chancery.engine.gate.CommandBudget;
import org.chancery.engine.gate.PersonalValue;
import org.chancery.engine.model.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseKeyProvider;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.value.CaseValueCodec;
import org.chancery.engine.value.CaseValues;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Gives expressions the personal fields of their case, and encrypts what they compute from them. */
public final class PersonalValueSession implements PersonalValue.Store {

    private static final String ASSOCIATED_DATA = "variable";
    private static final int SALT_BYTES = 16;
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
                return PersonalValue.Store.class;
            }

            @Override
            public Session openSession() {
                return new PersonalValueSession(keys, files);
            }
        };
    }

    @Override
    public Optional<PersonalValue> findField(ExecutionEntity execution, String name) {

        Connection connection = TransactionRunner.connection(Context.getCommandContext());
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
                                                TransactionRunner.connection(Context.getCommandContext()), root))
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

    static Object toValue(FormField field, Map<String, PersonalFieldRepository.Decrypted> stored) {
        return Optional.ofNullable(stored.get(field.key()))
                .flatMap(PersonalFieldRepository.Decrypted::value)
                .map(field::parseStored)
                .orElseGet(field::emptyValue);
    }

    @Override
    public PersonalValue.Encrypted encrypt(PersonalValue value) {
        String json = CaseValueCodec.write(value.value());
        if (json.length() > FormInputValidator.MAX_LIST_LENGTH) {
            throw CaseValues.tooLarge();
        }
        byte[] salt = AesGcm.randomBytes(SALT_BYTES);
        int padding = Math.floorMod(-json.getBytes(StandardCharsets.UTF_8).length, PersonalValue.PADDED_BYTES);
        byte[] content = (json + " ".repeat(padding)).getBytes(StandardCharsets.UTF_8);
        byte[] plain = ByteBuffer.allocate(SALT_BYTES + content.length)
                .put(salt)
                .put(content)
                .array();
        JointKey key = new JointKey(new CaseKeyProvider(keys).requireExisting(value.subjects()));
        return new PersonalValue.Encrypted(key.encrypt(ASSOCIATED_DATA, plain), JointKey.commitment(salt, content));
    }

    @Override
    public PersonalValue decrypt(PersonalValue.Encrypted value) {
        return open(keys, value).orElseThrow(PersonalValueSession::erased);
    }

    /** @return empty if a subject has been erased, or if the content does not match its commitment */
    public static Optional<PersonalValue> open(SubjectKeyStore keys, PersonalValue.Encrypted value) {
        return JointKey.decrypt(keys, ASSOCIATED_DATA, value.ciphertext())
                .filter(plain -> value.commitment()
                        .equals(JointKey.commitment(
                                Arrays.copyOf(plain, SALT_BYTES), Arrays.copyOfRange(plain, SALT_BYTES, plain.length))))
                .map(plain -> new String(plain, SALT_BYTES, plain.length - SALT_BYTES, StandardCharsets.UTF_8))
                .map(json -> new PersonalValue(
                        CaseValueCodec.read(json), JointKey.readSubjects(value.ciphertext()), Set.of()));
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
