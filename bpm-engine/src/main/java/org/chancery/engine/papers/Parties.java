package org.chancery.engine.papers;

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
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.FieldTable.Kept;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.ProcessFile;
import org.chancery.ledger.PersonKeys;

/**
 * Determines whom a case's documents and comments are about, for one viewer, and so which subject keys encrypt them.
 */
final class Parties {

    /** Future entries covered per list of persons. Each gets a key, even if it is never filled. */
    private static final int NEXT_PLACES = 5;

    private final Reader reader;
    private final PersonKeys keys;
    private final DeployedModels models;
    private final CasePersons ids;
    private final List<Kept> kept;

    /** The fields, in form order, of each non-erased subject other than the applicant, by person id. */
    private final Map<String, List<Kept>> others = new LinkedHashMap<>();

    /** The parties that the viewer can select, with their person ids. */
    private final Map<Party, Set<String>> choices = new LinkedHashMap<>();

    Parties(Connection connection, Reader reader, PersonKeys keys, DeployedModels models) {
        this.reader = reader;
        this.keys = keys;
        this.models = models;
        ids = CasePersons.of(reader.file());
        kept = new FieldTable(connection, keys).kept(reader.number());
        List<String> order = entered(Stream.concat(process().startForm().stream(), taskForms()))
                .map(FormField::key)
                .toList();
        Set<String> nobodyElse = Set.of(ids.applicant(), ids.id(FormField.NOTES));
        kept.stream()
                .filter(field -> !nobodyElse.contains(field.personId()))
                .filter(field -> !field.opened().erased())
                .sorted(Names.inOrder(order))
                .forEach(field -> others.computeIfAbsent(field.personId(), person -> new ArrayList<>())
                        .add(field));
        offer();
    }

    /** Returns the parties that the viewer can select. */
    List<Party> offered() {
        return List.copyOf(choices.keySet());
    }

    /** Returns the {@linkplain #offered selectable} parties whose erasure makes this ciphertext unreadable. */
    List<Party> of(byte[] ciphertext) {
        Set<String> persons = JointKey.persons(ciphertext);
        return choices.entrySet().stream()
                .filter(choice -> choice.getValue().stream().anyMatch(persons::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the subjects of a file. Its content is not inspected, so by default it is about everyone. The file name
     * is matched only against fields that the author can see, because the result is shown and could confirm a guess.
     */
    Set<String> ofDocument(Set<String> about, String name) {
        Set<String> persons = persons(about, name, field -> reader.sight().shows(field.field()));
        if (about.isEmpty()) {
            persons.addAll(others.keySet());
            persons.addAll(newcomers());
        }
        return persons;
    }

    /**
     * Returns the applicant, the selected parties and everyone named in the text, even if hidden from the author.
     *
     * @throws NotPermitted if a party is not selectable
     */
    Set<String> ofText(Set<String> about, String text) {
        return persons(about, text, field -> true);
    }

    private Set<String> persons(Set<String> about, String text, Predicate<Kept> searched) {
        Set<String> persons = new HashSet<>(Set.of(ids.applicant()));
        Map<String, Set<String>> byParty = new HashMap<>();
        choices.forEach((party, each) -> byParty.put(party.id(), each));
        if (!byParty.keySet().containsAll(about)) {
            throw new NotPermitted("paper.unknown-party", Map.of());
        }
        about.forEach(party -> persons.addAll(byParty.get(party)));
        others.forEach((person, fields) -> {
            if (Names.standIn(text, fields.stream().filter(searched).toList())) {
                persons.add(person);
            }
        });
        if (keys.erased(ids.applicant())) { // otherwise no remaining erasure might cover it
            kept.forEach(field -> persons.add(field.personId()));
        }
        return persons;
    }

    private void offer() {
        choices.put(new Party(Party.APPLICANT, Map.of(), ""), Set.of(ids.applicant()));
        others.forEach((person, fields) -> fields.stream()
                .filter(field -> reader.sight().knows(field.field()))
                .findFirst()
                .ifPresent(field -> choices.put(party(field), Set.of(person))));
        Set<String> newcomers = newcomers();
        if (!newcomers.isEmpty()) {
            choices.put(new Party(Party.NEWCOMER, Map.of(), ""), newcomers);
        }
    }

    private Party party(Kept first) {
        String name = first.field();
        String field = FieldTable.field(name);
        String place = FieldTable.isEntry(name) ? " " + (FieldTable.place(name) + 1) : "";
        Map<String, String> labels = new HashMap<>();
        for (String language : List.of("zh-CN", "en")) {
            Map<String, String> texts = models.texts(reader.file().definitionId(), language);
            labels.put(language, texts.getOrDefault("field." + field, field) + place);
        }
        return new Party(
                name,
                labels,
                reader.sight().shows(name) ? Names.of(first).findFirst().orElse("") : "");
    }

    /** Returns the ids that subjects added by later task forms will get. */
    private Set<String> newcomers() {
        if (others.isEmpty() && keys.erased(ids.applicant())) {
            return Set.of(); // they may never be added, so data encrypted only for them could not be erased
        }
        Set<String> persons = new HashSet<>();
        entered(taskForms()).forEach(field -> {
            if (field.isOfPersons()) {
                int next = nextPlace(field.key());
                for (int place = next; place < next + NEXT_PLACES; place++) {
                    persons.add(ids.id(FieldTable.entry(field.key(), place)));
                }
            } else if (!Set.of(FormField.APPLICANT, FormField.NOTES).contains(field.subject())) {
                persons.add(ids.id(field.subject()));
            }
        });
        kept.forEach(field -> persons.remove(field.personId()));
        return persons;
    }

    private int nextPlace(String list) {
        return kept.stream()
                .map(Kept::field)
                .filter(name ->
                        FieldTable.isEntry(name) && FieldTable.field(name).equals(list))
                .mapToInt(name -> FieldTable.place(name) + 1)
                .max()
                .orElse(0);
    }

    private Stream<FormField> entered(Stream<String> forms) {
        return forms.flatMap(form -> models.files().form(reader.file().definitionId(), form).fields().stream())
                .filter(FormField::takesPersonal);
    }

    private Stream<String> taskForms() {
        return process().taskForms().values().stream();
    }

    private ProcessFile process() {
        return models.files().process(reader.file().definitionId());
    }
}
