package org.chancery.engine.persistence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.persistence.PersonalFieldRepository.Decrypted;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.databind.JsonNode;

/** The personal values in a submitted form, each with the subject whose key encrypts it. */
public final class SubmittedPersonalData {

    private final CaseSubjectIds persons;
    private final List<Entry> entries = new ArrayList<>();

    /** A value as {@link PersonalFieldRepository} stores it. */
    private record Entry(String name, String person, String text) {}

    private SubmittedPersonalData(CaseSubjectIds persons) {
        this.persons = persons;
    }

    /** Returns a submission without personal values. */
    public static SubmittedPersonalData none(CaseSubjectIds persons) {
        return new SubmittedPersonalData(persons);
    }

    /** Extracts the personal values from a start form. */
    public static SubmittedPersonalData ofStartForm(
            FormSchema form, Map<String, Object> values, CaseSubjectIds persons) {
        return of(form, values, persons, field -> false, list -> new TreeMap<>());
    }

    /**
     * Extracts the personal values from a later form.
     *
     * @param hasValue tests whether the case has a value in a field other than a list of persons
     * @param stored returns the stored entries of a list of persons, by slot
     */
    public static SubmittedPersonalData of(
            FormSchema form,
            Map<String, Object> values,
            CaseSubjectIds persons,
            Predicate<String> hasValue,
            Function<String, SortedMap<Integer, Decrypted>> stored) {
        SubmittedPersonalData entries = new SubmittedPersonalData(persons);
        for (FormField field : form.fields()) {
            if (!field.takesPersonal() || !values.containsKey(field.key())) {
                continue; // fields that were not submitted stay unchanged
            }
            String text = CaseValues.toText(values.get(field.key()));
            if (field.isPersonList()) {
                entries.addList(field, text, stored.apply(field.key()));
            } else if (!text.equals(FormInputValidator.CLEARED) || hasValue.test(field.key())) {
                entries.entries.add(new Entry(field.key(), persons.of(field), text));
            }
        }
        return entries;
    }

    /** Adds a list's entries. A removed entry becomes an empty string under its old key, so it is recorded. */
    private void addList(FormField list, String json, SortedMap<Integer, Decrypted> stored) {
        SortedMap<Integer, String> assigned = PersonListMatcher.assignSlots(list, parseRows(list, json), stored);
        stored.forEach((slot, entry) -> {
            if (entry.value().filter(text -> !text.isEmpty()).isPresent()) {
                assigned.putIfAbsent(slot, "");
            }
        });
        assigned.forEach((slot, text) -> entries.add(
                new Entry(CaseSubjectIds.entryName(list.key(), slot), persons.forListEntry(list, slot), text)));
    }

    private static List<JsonNode> parseRows(FormField list, String json) {
        List<JsonNode> rows = new ArrayList<>();
        JsonCodec.parse(json).forEach(rows::add);
        return rows;
    }

    /** Returns the persons whose keys {@link #store} needs. */
    public Set<String> persons() {
        return entries.stream().map(Entry::person).collect(Collectors.toSet());
    }

    /** Returns the names of the values whose subject matches the predicate. */
    public List<String> namesForSubjects(Predicate<String> person) {
        return entries.stream()
                .filter(entry -> person.test(entry.person()))
                .map(Entry::name)
                .toList();
    }

    /** Returns {@link #persons} plus all other subjects that these forms can refer to, except list entries. */
    public Set<String> personsIncluding(Collection<FormSchema> forms) {
        Set<String> all = persons();
        forms.stream()
                .flatMap(form -> form.fields().stream())
                .filter(field -> field.takesPersonal() && !field.isPersonList())
                .map(persons::of)
                .forEach(all::add);
        return all;
    }

    /** Returns the names under which {@link #store} saves values. */
    public Set<String> names() {
        return entries.stream().map(Entry::name).collect(Collectors.toSet());
    }

    /** Returns whether a row of {@code CH_FIELD} holds the submitted value of this name, under its subject's key. */
    public boolean isStoredIn(String caseNumber, PersonalFieldRepository.EncryptedRow row, SubjectKeyStore keys) {
        return entries.stream()
                .filter(entry ->
                        entry.name().equals(row.field()) && entry.person().equals(row.personId()))
                .anyMatch(entry -> keys.find(entry.person())
                        .filter(key -> PersonalFieldCipher.holds(
                                key,
                                caseNumber,
                                entry.name(),
                                new PersonalFieldCipher.Encrypted(row.ciphertext(), row.commitment()),
                                entry.text()))
                        .isPresent());
    }

    /**
     * Encrypts the values and stores them in the case.
     *
     * @param keys subject keys by person id
     * @return commitment by name; see {@link PersonalFieldRepository#put}
     */
    public Map<String, String> store(PersonalFieldRepository fields, String caseNumber, Map<String, byte[]> keys) {
        Map<String, String> commitments = new TreeMap<>();
        for (Entry entry : entries) {
            commitments.put(
                    entry.name(),
                    fields.put(caseNumber, entry.name(), entry.person(), keys.get(entry.person()), entry.text()));
        }
        return commitments;
    }
}
