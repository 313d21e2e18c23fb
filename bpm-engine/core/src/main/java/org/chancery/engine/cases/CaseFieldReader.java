package org.chancery.engine.cases;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.CaseService.Field.Verification;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.authorization.CaseAccessPolicy.Visibility;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.disclosure.FieldFilter;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the entered and decided values of a case that a user may see: start form fields, then task form fields, in form
 * order, then the numbers issued by templates.
 */
final class CaseFieldReader {

    private final CaseHistoryService history;
    private final DefaultModelService models;
    private final SubjectKeyStore keys;
    private final AssurancePolicy assurance;

    CaseFieldReader(
            CaseHistoryService history, DefaultModelService models, SubjectKeyStore keys, AssurancePolicy assurance) {
        this.history = history;
        this.models = models;
        this.keys = keys;
        this.assurance = assurance;
    }

    List<Field> read(Connection connection, CaseEntity caseEntity, Visibility visibility, FieldFilter filter) {
        List<PersonalFieldRepository.EncryptedRow> rows =
                new PersonalFieldRepository(connection, keys).loadRows(caseEntity.number());
        return read(connection, caseEntity, visibility, filter, history.findVariables(caseEntity.rootId()), rows);
    }

    /**
     * Builds the fields from the given variables and rows, which may be historical. Accounts are read as they are now.
     */
    List<Field> read(
            Connection connection,
            CaseEntity caseEntity,
            Visibility visibility,
            FieldFilter filter,
            Map<String, Object> variables,
            List<PersonalFieldRepository.EncryptedRow> rows) {
        Map<String, Verification> identities = verifyIdentities(connection, caseEntity, rows, variables);
        return readDisclosed(caseEntity, visibility, filter, variables, rows).stream()
                .map(field -> field.with(identities.getOrDefault(
                        field.name(),
                        identities.getOrDefault(
                                PersonalFieldRepository.fieldKey(field.name()), Verification.NOT_APPLICABLE))))
                .toList();
    }

    /** Compares each name and number that was entered in a form with the account of the party or applicant. */
    private Map<String, Verification> verifyIdentities(
            Connection connection,
            CaseEntity caseEntity,
            List<PersonalFieldRepository.EncryptedRow> rows,
            Map<String, Object> variables) {
        List<FormField> identities = models.files()
                .forms(caseEntity.definitionId())
                .flatMap(form -> form.fields().stream())
                .filter(field -> !field.readOnly())
                .filter(field -> field.takesOwnIdentity()
                        || field.identifiesPerson()
                        || field.items().stream().anyMatch(FormField::identifiesPerson))
                .toList();
        if (identities.isEmpty()) {
            return Map.of();
        }
        Map<String, PersonalFieldRepository.Decrypted> entered =
                PersonalFieldRepository.decryptAll(caseEntity.number(), rows, keys);
        Map<String, String> parties = new PartyRepository(connection).findJoined(caseEntity.number());
        // A clerk who applies at the counter can type anyone's verified number.
        // A company's forms are filled in by its agent.
        boolean company = Principal.findCompanyCode(caseEntity.applicant()).isPresent();
        String applicant = new CaseRepository(connection)
                .findFiler(caseEntity.number())
                .map(filer -> company ? filer : Actor.NO_APPLICANT)
                .orElse(caseEntity.applicant());
        Map<String, UserAccount.Profile> profiles = new HashMap<>();
        Map<String, Verification> results = new HashMap<>();
        for (FormField field : identities) {
            boolean verified = Optional.ofNullable(entered.get(field.key()))
                    .flatMap(PersonalFieldRepository.Decrypted::value)
                    .filter(value -> !variables.containsKey(field.key())) // a variable hides what was entered
                    .filter(value -> AssurancePolicy.isVerified(
                            profiles.computeIfAbsent(
                                    parties.getOrDefault(field.subject(), applicant), assurance::findProfile),
                            field,
                            value))
                    .isPresent();
            results.put(field.key(), verified ? Verification.VERIFIED : Verification.TYPED);
            if (entered.containsKey(field.key()) && !variables.containsKey(field.key())) {
                entered.get(field.key()).entries().forEach((index, entry) -> {
                    if (Stream.concat(Stream.of(applicant), parties.values().stream())
                            .map(person -> profiles.computeIfAbsent(person, assurance::findProfile))
                            .anyMatch(profile -> entry.value()
                                    .filter(row -> describes(row, field, profile))
                                    .isPresent())) {
                        results.put(CaseSubjectIds.entryName(field.key(), index), Verification.VERIFIED);
                    }
                });
            }
        }
        return results;
    }

    /** Returns whether a row in a list of persons, as JSON, has the profile's verified number and its name. */
    private static boolean describes(String row, FormField list, UserAccount.Profile profile) {
        JsonNode cells = JsonMapper.shared().readTree(row);
        return list.items().stream()
                        .filter(FormField::identifiesPerson)
                        .anyMatch(item ->
                                profile.hasIdentifier(cells.path(item.key()).asString("")))
                && cells.valueStream().anyMatch(cell -> cell.isString() && profile.hasName(cell.asString()));
    }

    private List<Field> readDisclosed(
            CaseEntity caseEntity,
            Visibility visibility,
            FieldFilter filter,
            Map<String, Object> variables,
            List<PersonalFieldRepository.EncryptedRow> rows) {
        List<Field> fields = readVisible(
                caseEntity, visibility, variables, PersonalFieldRepository.decryptAll(caseEntity.number(), rows, keys));
        Map<String, Set<String>> shown = new HashMap<>();
        for (Field field : fields) {
            String key = PersonalFieldRepository.fieldKey(field.name());
            Set<String> subjects = PersonalFieldRepository.findSubjects(rows, key);
            if (subjects.isEmpty() && variables.get(key) instanceof PersonalValue.Encrypted computed) {
                subjects = JointSubjectKey.readSubjects(computed.ciphertext());
            }
            if (field.value().isPresent() && !subjects.isEmpty()) {
                shown.put(key, subjects);
            }
        }
        Set<String> refused = filter.findRefused(shown);
        return fields.stream()
                .map(field -> refused.contains(PersonalFieldRepository.fieldKey(field.name()))
                        ? new Field(field.name(), field.labels(), Optional.empty(), Field.State.HIDDEN)
                        : field)
                .toList();
    }

    private List<Field> readVisible(
            CaseEntity caseEntity,
            Visibility visibility,
            Map<String, Object> variables,
            Map<String, PersonalFieldRepository.Decrypted> personal) {
        Map<String, String> chinese = models.texts(caseEntity.definitionId(), "zh-CN");
        Map<String, String> english = models.texts(caseEntity.definitionId(), "en");
        List<Field> fields = new ArrayList<>();
        for (FormField field : formFields(caseEntity.definitionId())) {
            if (!visibility.canSee(field)) {
                continue;
            }
            String key = "field." + field.key();
            Map<String, String> labels = Map.of(
                    "zh-CN", chinese.getOrDefault(key, field.label()),
                    "en", english.getOrDefault(key, field.label()));
            if (personal.containsKey(field.key())) {
                fields.addAll(toFields(field.key(), labels, personal.get(field.key()), visibility));
            } else if (variables.get(field.key()) instanceof PersonalValue.Encrypted computed) {
                fields.add(toField(field, labels, computed, visibility));
            } else if (variables.get(field.key()) != null) {
                String value = CaseValues.toText(variables.get(field.key()));
                fields.add(new Field(field.key(), labels, Optional.of(value), Field.State.SHOWN));
            }
        }
        return fields;
    }

    /** Creates one field per entry in a list of persons, because entries can be erased individually. */
    private static List<Field> toFields(
            String key,
            Map<String, String> labels,
            PersonalFieldRepository.Decrypted decrypted,
            Visibility visibility) {
        if (decrypted.entries().isEmpty()) {
            return List.of(toField(key, key, labels, decrypted, visibility));
        }
        List<Field> fields = new ArrayList<>();
        decrypted.entries().forEach((index, entry) -> {
            Map<String, String> numbered = new HashMap<>(labels);
            numbered.replaceAll((language, label) -> label + " " + (index + 1));
            PersonalFieldRepository.Decrypted listed = new PersonalFieldRepository.Decrypted(
                    entry.value().map(text -> "[" + text + "]"), entry.erased(), entry.entries());
            fields.add(toField(key, CaseSubjectIds.entryName(key, index), numbered, listed, visibility));
        });
        return fields;
    }

    private static Field toField(
            String key,
            String name,
            Map<String, String> labels,
            PersonalFieldRepository.Decrypted decrypted,
            Visibility visibility) {
        if (decrypted.erased()) {
            return new Field(name, labels, Optional.empty(), Field.State.ERASED);
        }
        return visibility.canReadPersonal(key)
                ? new Field(name, labels, decrypted.value(), Field.State.SHOWN)
                : new Field(name, labels, Optional.empty(), Field.State.HIDDEN);
    }

    /** Shows a value that was computed from personal data like a personal field, but to the applicant only if it is a result. */
    private static Field toField(
            FormField field, Map<String, String> labels, PersonalValue.Encrypted computed, Visibility visibility) {
        try {
            Optional<String> text = PersonalValueStore.current()
                    .filter(store -> field.personal() && visibility.canReadPersonal(field.key()))
                    .filter(store -> field.result() || !visibility.allPersonal())
                    .map(store -> Optional.ofNullable(store.decrypt(computed).value())
                            .map(CaseValues::toText)
                            .orElse(""));
            return new Field(field.key(), labels, text, text.isPresent() ? Field.State.SHOWN : Field.State.HIDDEN);
        } catch (EngineException.NotPermitted erased) {
            return new Field(field.key(), labels, Optional.empty(), Field.State.ERASED);
        }
    }

    private Iterable<FormField> formFields(String definitionId) {
        ProcessMetadata process = models.files().process(definitionId);
        Map<String, FormField> fields = new LinkedHashMap<>();
        models.files()
                .forms(definitionId)
                .flatMap(form -> form.fields().stream())
                .forEach(field -> fields.putIfAbsent(field.key(), field));
        for (TemplateTask template : new TreeMap<>(process.templates()).values()) {
            template.results().forEach(name -> fields.putIfAbsent(name, FormField.result(name)));
        }
        return fields.values();
    }
}
