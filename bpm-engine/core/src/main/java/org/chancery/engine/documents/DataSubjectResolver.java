package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.PersonalFieldRepository.DecryptedRow;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Determines whom a case's documents and comments are about, for one viewer, and so which subject keys encrypt them.
 */
final class DataSubjectResolver {

    /** Future entries covered per list of persons. Each gets a key, even if it is never filled. */
    private static final int RESERVED_POSITIONS = 5;

    private final CaseViewer viewer;
    private final SubjectKeyStore keys;
    private final DefaultModelService models;
    private final CaseSubjectIds ids;
    private final List<DecryptedRow> storedFields;

    /** The fields, in form order, of each non-erased subject other than the applicant, by person id. */
    private final Map<String, List<DecryptedRow>> others = new LinkedHashMap<>();

    /** The parties that the viewer can select, with their person ids. */
    private final Map<Party, Set<String>> choices = new LinkedHashMap<>();

    DataSubjectResolver(Connection connection, CaseViewer viewer, SubjectKeyStore keys, DefaultModelService models) {
        this.viewer = viewer;
        this.keys = keys;
        this.models = models;
        ids = CaseSubjectIds.of(viewer.file());
        storedFields = new PersonalFieldRepository(connection, keys).findAllRows(viewer.caseNumber());
        List<String> order = personalFields(Stream.concat(process().startForm().stream(), taskForms()))
                .map(FormField::key)
                .toList();
        Set<String> excluded = Set.of(ids.applicant(), ids.forSubject(FormField.NOTES));
        storedFields.stream()
                .filter(field -> !excluded.contains(field.personId()))
                .filter(field -> !field.decrypted().erased())
                .sorted(PersonalValueMatcher.formOrder(order))
                .forEach(field -> others.computeIfAbsent(field.personId(), person -> new ArrayList<>())
                        .add(field));
        buildChoices();
    }

    /** Returns the parties that the viewer can select. */
    List<Party> selectable() {
        return List.copyOf(choices.keySet());
    }

    /** Returns the {@linkplain #selectable selectable} parties whose erasure makes this ciphertext unreadable. */
    List<Party> partiesOf(byte[] ciphertext) {
        Set<String> persons = JointSubjectKey.readSubjects(ciphertext);
        return choices.entrySet().stream()
                .filter(choice -> choice.getValue().stream().anyMatch(persons::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the subjects of a file. Its content is not inspected, so by default it is about everyone. The file name
     * is matched only against fields that the author can see, because the result is shown and could confirm a guess.
     */
    Set<String> subjectsForDocument(Set<String> about, String name) {
        Set<String> persons = resolve(about, name, field -> viewer.visibility().canReadPersonal(field.field()));
        if (about.isEmpty()) {
            persons.addAll(others.keySet());
            persons.addAll(futureSubjects());
        }
        return persons;
    }

    /**
     * Returns the applicant, the selected parties and everyone named in the text, even if hidden from the author.
     *
     * @throws NotPermitted if a party is not selectable
     */
    Set<String> subjectsForText(Set<String> about, String text) {
        return resolve(about, text, field -> true);
    }

    private Set<String> resolve(Set<String> about, String text, Predicate<DecryptedRow> searched) {
        Set<String> persons = new HashSet<>(Set.of(ids.applicant()));
        viewer.party().map(ids::forSubject).ifPresent(persons::add);
        Map<String, Set<String>> byParty = new HashMap<>();
        choices.forEach((party, each) -> byParty.put(party.id(), each));
        if (!byParty.keySet().containsAll(about)) {
            throw new NotPermitted("document.unknown-party", Map.of());
        }
        about.forEach(party -> persons.addAll(byParty.get(party)));
        others.forEach((person, fields) -> {
            if (PersonalValueMatcher.containsAny(
                    text, fields.stream().filter(searched).toList())) {
                persons.add(person);
            }
        });
        if (keys.isErased(ids.applicant())) { // otherwise no remaining erasure might cover it
            storedFields.forEach(field -> persons.add(field.personId()));
        }
        return persons;
    }

    private void buildChoices() {
        choices.put(new Party(Party.APPLICANT, Map.of(), ""), Set.of(ids.applicant()));
        others.forEach((person, fields) -> fields.stream()
                .filter(field -> viewer.visibility().canSee(field.field()))
                .findFirst()
                .ifPresent(field -> choices.put(toParty(field), Set.of(person))));
        Set<String> futureSubjects = futureSubjects();
        if (!futureSubjects.isEmpty()) {
            choices.put(new Party(Party.NEWCOMER, Map.of(), ""), futureSubjects);
        }
    }

    private Party toParty(DecryptedRow first) {
        String name = first.field();
        String field = PersonalFieldRepository.fieldKey(name);
        String position =
                PersonalFieldRepository.isEntry(name) ? " " + (PersonalFieldRepository.entryIndex(name) + 1) : "";
        Map<String, String> labels = new HashMap<>();
        for (String language : List.of("zh-CN", "en")) {
            Map<String, String> texts = models.texts(viewer.file().definitionId(), language);
            labels.put(language, texts.getOrDefault("field." + field, field) + position);
        }
        return new Party(
                name,
                labels,
                viewer.visibility().canReadPersonal(name)
                        ? PersonalValueMatcher.values(first).findFirst().orElse("")
                        : "");
    }

    /** Returns the ids that subjects added by later task forms will get. */
    private Set<String> futureSubjects() {
        if (others.isEmpty() && keys.isErased(ids.applicant())) {
            return Set.of(); // they may never be added, so data encrypted only for them could not be erased
        }
        Set<String> persons = new HashSet<>();
        personalFields(taskForms()).forEach(field -> {
            if (field.isPersonList()) {
                int next = nextPosition(field.key());
                for (int position = next; position < next + RESERVED_POSITIONS; position++) {
                    persons.add(ids.forSubject(CaseSubjectIds.entryName(field.key(), position)));
                }
            } else if (!Set.of(FormField.APPLICANT, FormField.NOTES).contains(field.subject())) {
                persons.add(ids.forSubject(field.subject()));
            }
        });
        storedFields.forEach(field -> persons.remove(field.personId()));
        return persons;
    }

    private int nextPosition(String list) {
        return storedFields.stream()
                .map(DecryptedRow::field)
                .filter(name -> PersonalFieldRepository.isEntry(name)
                        && PersonalFieldRepository.fieldKey(name).equals(list))
                .mapToInt(name -> PersonalFieldRepository.entryIndex(name) + 1)
                .max()
                .orElse(0);
    }

    private Stream<FormField> personalFields(Stream<String> forms) {
        return forms.flatMap(form -> models.files().form(viewer.file().definitionId(), form).fields().stream())
                .filter(FormField::takesPersonal);
    }

    private Stream<String> taskForms() {
        return process().taskForms().values().stream();
    }

    private ProcessMetadata process() {
        return models.files().process(viewer.file().definitionId());
    }
}
