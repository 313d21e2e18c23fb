package org.chancery.engine.documents;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.conformance.DisclosedValues;
import org.chancery.engine.conformance.ModelFileSource;
import org.chancery.engine.gate.CommittedValueResolver;
import org.chancery.engine.gate.DecryptedRecord;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.PersonalFieldRepository.EncryptedRow;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Opens the withheld variables and personal fields of records for an entitled witness, which holds the ledger's keys.
 * It reads only the ledger, never a node's database. Erased values stay unknown. Not thread-safe.
 */
public final class PrivateValueReader {

    private final SubjectKeyStore keys;
    private final Map<String, CaseData> casesByNumber = new HashMap<>();
    private final Map<String, List<FormField>> formsByHash = new HashMap<>();

    /** @param declared the personal fields of the forms that have been submitted */
    private record CaseData(byte[] salt, Map<String, FormField> declared, Map<String, EncryptedRow> rows) {}

    public PrivateValueReader(SubjectKeyStore keys) {
        this.keys = keys;
    }

    /** Opens a record. Call it for every record, in ledger order. */
    public DisclosedValues read(Ledger ledger, Leaf leaf, PrivatePart part, ModelFileSource files) {
        images(part, "CH_CASE_SALT")
                .forEach(row -> casesByNumber.put(
                        (String) row.value("NUMBER_"),
                        new CaseData((byte[]) row.value("SALT_"), new HashMap<>(), new HashMap<>())));
        List<ParsedTransition> transitions = new DecryptedRecord(ledger, leaf, same -> Optional.of(part)).transitions();
        List<String> numbers =
                part.cases().stream().filter(casesByNumber::containsKey).toList();
        DisclosedValues disclosed = new DisclosedValues(new HashMap<>(), new HashMap<>(), new HashMap<>());
        for (String number : numbers) {
            String pseudonym = RecordDigests.pseudonym(casesByNumber.get(number).salt(), number);
            List<ParsedTransition> own = transitions.stream()
                    .filter(step -> step.inherited("case").equals(pseudonym))
                    .toList();
            disclosed.fields().put(pseudonym, readFields(number, own, part, files));
        }
        numbers.stream()
                .limit(1)
                .flatMap(
                        number -> CommittedValueResolver.resolve(
                                ledger, leaf, part, casesByNumber.get(number).salt(), ParsedRecord::transitions)
                                .stream())
                .filter(value -> transitions.get(value.transition()).type().equals("variable"))
                .forEach(value -> {
                    if (!open(
                            value,
                            part,
                            disclosed.variables().computeIfAbsent(value.transition(), first -> new HashMap<>()))) {
                        disclosed.falseCommitments().put(value.transition(), value.name());
                    }
                });
        return disclosed;
    }

    /** Adds the variable unless it has been erased. Returns false if the record does not hold what it commits to. */
    private boolean open(CommittedValue committed, PrivatePart part, Map<String, Object> variables) {
        if (committed.opened().isEmpty()) {
            return false;
        }
        StoredVariable stored = StoredVariable.parse(committed.opened().get().value());
        if (!stored.isPersonal()) {
            variables.put(committed.name(), stored.value());
            return true;
        }
        Optional<byte[]> ciphertext = images(part, "ACT_HI_DETAIL")
                .filter(detail -> stored.text().equals(detail.value("TEXT_")))
                .flatMap(detail -> images(part, "ACT_GE_BYTEARRAY")
                        .filter(bytes -> bytes.key()[0].equals(detail.value("BYTEARRAY_ID_"))))
                .findFirst()
                .map(bytes -> (byte[]) bytes.value("BYTES_"));
        ciphertext
                .flatMap(bytes -> new PersonalValue.Encrypted(bytes, stored.text()).decrypt(keys))
                .ifPresent(personal -> variables.put(committed.name(), personal.value()));
        return variables.containsKey(committed.name())
                || ciphertext.stream()
                        .flatMap(bytes -> JointSubjectKey.readSubjects(bytes).stream())
                        .anyMatch(keys::isErased);
    }

    private Map<String, Object> readFields(
            String number, List<ParsedTransition> transitions, PrivatePart part, ModelFileSource files) {
        CaseData data = casesByNumber.get(number);
        transitions.stream()
                .flatMap(
                        step -> formsByHash.computeIfAbsent(step.text("form"), hash -> parseForm(files, hash)).stream())
                .filter(FormField::takesPersonal)
                .forEach(field -> data.declared().putIfAbsent(field.key(), field));
        Set<String> unknown = new HashSet<>();
        images(part, "CH_FIELD").filter(row -> row.key()[0].equals(number)).forEach(row -> {
            String name = (String) row.key()[1];
            data.rows()
                    .put(
                            name,
                            new EncryptedRow(
                                    name, (String) row.value("PERSON_ID_"), (byte[]) row.value("CIPHERTEXT_"), (String)
                                            row.value("COMMITMENT_")));
            if (transitions.stream()
                    .noneMatch(step -> step.type().equals("entered")
                            && step.members().path("set").has(name))) {
                unknown.add(name); // a handler changed it at some point within this record
            }
        });
        data.rows().values().removeIf(row -> !row.hasContent());
        data.rows().values().stream()
                .filter(row -> keys.find(row.personId()).isEmpty())
                .forEach(row -> unknown.add(PersonalFieldRepository.fieldKey(row.field())));
        var decrypted = PersonalFieldRepository.decryptAll(
                number, List.copyOf(data.rows().values()), keys);
        Map<String, Object> values = new HashMap<>();
        data.declared().forEach((name, field) -> values.put(name, PersonalValueSession.toValue(field, decrypted)));
        values.keySet().removeAll(unknown);
        return values;
    }

    private static List<FormField> parseForm(ModelFileSource files, String hash) {
        Optional<byte[]> file = files.findByHash(hash);
        try {
            return file.isEmpty()
                    ? List.of()
                    : FormSchema.parse(new String(file.get(), StandardCharsets.UTF_8))
                            .fields();
        } catch (FormSchema.MalformedException e) {
            return List.of(); // its fields remain premises
        }
    }

    private static Stream<RowImage> images(PrivatePart part, String table) {
        return part.imagesWithHistory()
                .filter(row -> row.table().name().equals(table) && row.change() != RowImage.Change.DELETE);
    }
}
