package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Lets other modules read payees and the public fields of registers on behalf of a process, within their own
 * transaction.
 */
public record RegisterReader(Connection connection) {

    public static final int MAX_REFERENCES = 100_000;

    /** @param subjects the ids of the keys that encrypt the values; none if they are public */
    public record Payee(String name, String account, String bank, Set<String> subjects) {}

    /** @throws EngineException.NotPermitted if the file is invalid */
    public static RegisterDeclaration parse(String file) {
        return DeclarationParser.parse(file);
    }

    /** Returns a deployed register, if the process may read its public fields. */
    public Optional<RegisterDeclaration> findReadable(String register, String process) {
        return new DeclarationRepository(connection)
                .find(register)
                .filter(declared -> declared.allowsLookup(process))
                .map(DeclarationRepository.Declared::declaration);
    }

    /** Returns today's entry with the public fields that the process may read; see {@link LookupExtension#describe}. */
    public Optional<FieldAnnotation.Entry> describe(String register, String key, String process) {
        DeclarationRepository registers = new DeclarationRepository(connection);
        LocalDate today = LocalDate.ofInstant(EngineTransaction.now(), EngineTransaction.zone());
        return registers
                .find(register)
                .filter(declared ->
                        !declared.declaration().personal() && registers.allowsLookup(declared, process, List.of()))
                .flatMap(declared -> new EntryRepository(connection, register)
                        .find(key.strip(), today, Optional.empty())
                        .filter(entry -> !entry.closed())
                        .map(entry -> {
                            List<FormField> fields = declared.declaration().fields().stream()
                                    .filter(field -> entry.values().containsKey(field.key())
                                            && !field.key()
                                                    .equals(declared.declaration()
                                                            .key())
                                            && registers.allowsLookup(declared, process, List.of(field.key())))
                                    .toList();
                            return new FieldAnnotation.Entry(
                                    registers.definitionId(declared),
                                    findNames(declared.declaration(), fields, entry),
                                    fields.stream()
                                            .map(field -> new FieldAnnotation.Column(
                                                    field.key(),
                                                    field.label(),
                                                    entry.values().get(field.key())))
                                            .toList());
                        }));
    }

    /** The name is the holder's title or else the first text. In English, the same field with the suffix En comes first. */
    private static Map<String, String> findNames(
            RegisterDeclaration register, List<FormField> readable, EntryVersion entry) {
        List<String> texts = readable.stream()
                .filter(field -> field.kind() == FormField.Kind.TEXT)
                .map(FormField::key)
                .toList();
        return register.holder()
                .map(RegisterDeclaration.HolderRule::title)
                .filter(texts::contains)
                .or(() -> texts.stream().findFirst())
                .map(name -> Map.of(
                        "zh-CN", entry.values().get(name).toString(),
                        "en",
                                entry.values()
                                        .get(texts.contains(name + "En") ? name + "En" : name)
                                        .toString()))
                .orElse(Map.of());
    }

    public Optional<RegisterDeclaration> findDeclaration(String register) {
        return new DeclarationRepository(connection).find(register).map(DeclarationRepository.Declared::declaration);
    }

    /** Returns the latest version of the service that owns a deployed register. Its texts translate the register. */
    public String findDefinitionId(String register) {
        DeclarationRepository registers = new DeclarationRepository(connection);
        return registers.definitionId(registers.find(register).orElseThrow());
    }

    /**
     * Returns a pseudonym for each person in a personal register on a day, as it was recorded at a time, except for
     * those who were erased. It reads at most {@link #MAX_REFERENCES} entries.
     */
    public List<String> listReferences(String register, LocalDate validOn, Instant recordedBy, SubjectKeyStore keys) {
        EntryKeys entryKeys = entryKeys(register, keys);
        return new EntryRepository(connection, register)
                .listKeys(validOn, recordedBy).stream()
                        .filter(reference -> !entryKeys.isErased(reference))
                        .toList();
    }

    /** Returns whether {@link #listReferences} would stop before the end of the register. */
    public boolean exceedsReferences(String register, LocalDate validOn, Instant recordedBy) {
        return new EntryRepository(connection, register)
                        .listKeys(validOn, recordedBy)
                        .size()
                >= MAX_REFERENCES;
    }

    /**
     * Returns a test of whether a personal register lists a {@linkplain #listReferences pseudonym} on a day, as it was
     * recorded at a time, and with these values. It works only within the transaction.
     */
    public Predicate<String> matcher(
            String register, LocalDate validOn, Instant recordedBy, Map<String, String> values) {
        EntryRepository entries = new EntryRepository(connection, register);
        return reference -> entries.find(reference, validOn, Optional.of(recordedBy))
                .filter(entry -> !entry.closed())
                .filter(entry -> values.entrySet().stream()
                        .allMatch(wanted -> entry.read(wanted.getKey()).map(CaseValues::toText).stream()
                                .anyMatch(wanted.getValue()::equals)))
                .isPresent();
    }

    /** Returns the key behind a {@linkplain #listReferences pseudonym}. It must not be shown to a user. */
    public Optional<String> findKey(String register, String reference, LocalDate validOn, Instant recordedBy) {
        String key = findDeclaration(register).orElseThrow().key();
        return new EntryRepository(connection, register)
                .find(reference, validOn, Optional.of(recordedBy))
                .flatMap(entry -> entry.read(key))
                .map(CaseValues::toText);
    }

    /** Returns the {@linkplain #listReferences pseudonym} of each key, whether or not the register has an entry for it. */
    public List<String> locate(
            String register, List<String> entered, SubjectKeyStore keys, Map<String, FieldValidator> checks) {
        EntryKeys entryKeys = entryKeys(register, keys);
        return entered.stream().map(key -> entryKeys.locate(key, checks)).toList();
    }

    /**
     * Describes to the disclosure gate that a reader is to learn whether a personal register lists each of these keys.
     */
    public List<DataRequest> describeLookups(
            DataRequest.Reader reader,
            String register,
            List<String> entered,
            SubjectKeyStore keys,
            Map<String, FieldValidator> checks) {
        EntryKeys entryKeys = entryKeys(register, keys);
        RegisterDeclaration declaration = findDeclaration(register).orElseThrow();
        EntryRequests requests = new EntryRequests(declaration, reader, DataRequest.Channel.REGISTER);
        return entered.stream()
                .filter(key -> !key.isBlank())
                .map(key -> {
                    String reference = entryKeys.locate(key, checks);
                    Set<String> subjects = new EntryRepository(connection, register)
                            .findLatest(reference)
                            .map(entry -> EntryRequests.subjectsOf(entry, declaration.key()))
                            .filter(found -> !found.isEmpty())
                            .orElse(Set.of(DataRequest.NO_SUBJECT));
                    return requests.ofPerson(key, List.of(declaration.key()), subjects, checks)
                            .withItem(reference);
                })
                .toList();
    }

    private EntryKeys entryKeys(String register, SubjectKeyStore keys) {
        return new EntryKeys(
                findDeclaration(register)
                        .filter(RegisterDeclaration::personal)
                        .orElseThrow(() -> new EngineException.NotFound("register", register)),
                keys,
                new EntryRepository(connection, register));
    }

    /** Returns the public values of an entry's latest version; none if it is absent or closed. It takes no lock. */
    public Map<String, Object> findValues(String register, String key) {
        return new EntryRepository(connection, register)
                .findLatest(key)
                .filter(entry -> !entry.closed())
                .map(EntryVersion::values)
                .orElse(Map.of());
    }

    /** Returns whether, once the pack is deployed, the register lists payees that the process may pay. */
    public boolean offersPayees(DeploymentExtension.Pack pack, String register, String process) {
        return new RegisterDeployer(connection, pack)
                .find(register)
                .filter(declared -> declared.offersPayeesTo(process))
                .isPresent();
    }

    /** Returns empty if no entry applies on that day, its holder was erased, or the process may not pay it. */
    public Optional<Payee> findPayee(String register, String key, String process, LocalDate day) {
        return new DeclarationRepository(connection)
                .find(register)
                .filter(declared -> declared.offersPayeesTo(process))
                .flatMap(declared -> declared.declaration().payee())
                .flatMap(fields -> new EntryRepository(connection, register)
                        .find(key, day, Optional.empty())
                        .filter(entry ->
                                !entry.closed() && entry.read(fields.account()).isPresent())
                        .map(entry -> toPayee(entry, fields)));
    }

    /** Returns what {@link #findPayee} can have returned at a moment, if clocks differ by up to this much. */
    public List<Payee> findPayeesAround(String register, String key, Instant at, Duration skew) {
        EntryRepository entries = new EntryRepository(connection, register);
        LocalDate day = LocalDate.ofInstant(at, EngineTransaction.zone());
        return findDeclaration(register).flatMap(RegisterDeclaration::payee).stream()
                .flatMap(fields -> Stream.of(at.minus(skew), at.minusMillis(1), at, at.plus(skew))
                        .flatMap(moment -> entries.find(key, day, Optional.of(moment)).stream())
                        .filter(entry -> !entry.closed())
                        .map(entry -> toPayee(entry, fields)))
                .toList();
    }

    private static Payee toPayee(EntryVersion entry, RegisterDeclaration.PayeeFields fields) {
        Function<String, String> text =
                field -> entry.read(field).map(CaseValues::toText).orElse("");
        return new Payee(
                text.apply(fields.name()),
                text.apply(fields.account()),
                text.apply(fields.bank()),
                Stream.of(fields.name(), fields.account(), fields.bank())
                        .flatMap(field -> Stream.ofNullable(entry.personal().get(field)))
                        .flatMap(value -> JointSubjectKey.readSubjects(value.ciphertext()).stream())
                        .collect(Collectors.toSet()));
    }
}
