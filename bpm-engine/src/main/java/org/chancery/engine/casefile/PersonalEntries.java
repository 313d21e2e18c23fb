package org.chancery.engine.casefile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.chancery.engine.casefile.FieldTable.Opened;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.form.FormSchema;

/** The personal values in a submitted form, each with the subject whose key encrypts it. */
public final class PersonalEntries {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final CasePersons persons;
    private final List<Entry> entries = new ArrayList<>();

    /** A value as {@link FieldTable} stores it. */
    private record Entry(String name, String person, String text) {}

    private PersonalEntries(CasePersons persons) {
        this.persons = persons;
    }

    /** Extracts the personal values from a start form. */
    public static PersonalEntries filed(FormSchema form, Map<String, Object> values, CasePersons persons) {
        return of(form, values, persons, field -> false, list -> new TreeMap<>());
    }

    /**
     * Extracts the personal values from a later form.
     *
     * @param holds tests whether the case has a value in a field other than a list of persons
     * @param kept returns the stored entries of a list of persons, by slot
     */
    public static PersonalEntries of(
            FormSchema form,
            Map<String, Object> values,
            CasePersons persons,
            Predicate<String> holds,
            Function<String, SortedMap<Integer, Opened>> kept) {
        PersonalEntries entries = new PersonalEntries(persons);
        for (FormField field : form.fields()) {
            if (!field.takesPersonal() || !values.containsKey(field.key())) {
                continue; // fields that were not submitted stay unchanged
            }
            String text = values.get(field.key()).toString();
            if (field.isOfPersons()) {
                entries.list(field, text, kept.apply(field.key()));
            } else if (!text.equals(FormInput.EMPTIED) || holds.test(field.key())) {
                entries.entries.add(new Entry(field.key(), persons.of(field), text));
            }
        }
        return entries;
    }

    /** Adds a list's entries. A removed entry becomes an empty string under its old key, so it is recorded. */
    private void list(FormField list, String json, SortedMap<Integer, Opened> kept) {
        SortedMap<Integer, String> placed = PersonPlaces.of(list, rows(list, json), kept);
        kept.forEach((place, entry) -> {
            if (entry.value().filter(text -> !text.isEmpty()).isPresent()) {
                placed.putIfAbsent(place, "");
            }
        });
        placed.forEach((place, text) ->
                entries.add(new Entry(FieldTable.entry(list.key(), place), persons.entry(list, place), text)));
    }

    private static List<JsonNode> rows(FormField list, String json) {
        try {
            List<JsonNode> rows = new ArrayList<>();
            JSON.readTree(json).forEach(rows::add);
            return rows;
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the list '" + list.key() + "' was not validated", e);
        }
    }

    /** Returns the persons whose keys {@link #keep} needs. */
    public Set<String> persons() {
        return entries.stream().map(Entry::person).collect(Collectors.toSet());
    }

    /** Returns the names of the values whose subject matches the predicate. */
    public List<String> about(Predicate<String> person) {
        return entries.stream()
                .filter(entry -> person.test(entry.person()))
                .map(Entry::name)
                .toList();
    }

    /** Returns {@link #persons} plus all other subjects that these forms can refer to, except list entries. */
    public Set<String> personsAlsoOf(Collection<FormSchema> forms) {
        Set<String> all = persons();
        forms.stream()
                .flatMap(form -> form.fields().stream())
                .filter(field -> field.takesPersonal() && !field.isOfPersons())
                .map(persons::of)
                .forEach(all::add);
        return all;
    }

    /**
     * Encrypts the values and stores them in the case.
     *
     * @param keys subject keys by person id
     * @return commitment by name; see {@link FieldTable#put}
     */
    public Map<String, String> keep(FieldTable fields, String caseNumber, Map<String, byte[]> keys) {
        Map<String, String> commitments = new TreeMap<>();
        for (Entry entry : entries) {
            commitments.put(
                    entry.name(),
                    fields.put(caseNumber, entry.name(), entry.person(), keys.get(entry.person()), entry.text()));
        }
        return commitments;
    }
}
