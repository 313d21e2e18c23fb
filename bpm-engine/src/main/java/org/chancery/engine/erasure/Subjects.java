package org.chancery.engine.erasure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.Cases.Field;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.Erasures.Person;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.FieldTable.Kept;
import org.chancery.engine.papers.SealedPapers;
import org.chancery.ledger.PersonKeys;

/** The people whose personal fields or documents a case contains, and the keys that belong to each. */
final class Subjects {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LONG_NUMBER = Pattern.compile("\\p{Nd}([\\p{Z}\\p{P}\\p{S}]{0,2}\\p{Nd}){5,}");

    private final CaseFile file;
    private final PersonKeys personKeys;
    private final Map<String, List<Kept>> byPerson;

    Subjects(Connection connection, CaseFile file, PersonKeys keys) {
        this.file = file;
        this.personKeys = keys;
        this.byPerson = new FieldTable(connection, keys)
                .kept(file.number()).stream()
                        .collect(Collectors.groupingBy(Kept::personId, LinkedHashMap::new, Collectors.toList()));
        if (new SealedPapers(connection, keys).areIn(file.number())) {
            byPerson.putIfAbsent(CasePersons.of(file).applicant(), List.of());
        }
    }

    /** @param labels returns a field's labels by language tag */
    List<Person> persons(Function<String, Map<String, String>> labels) {
        List<Person> persons = new ArrayList<>();
        byPerson.forEach((person, kept) -> persons.add(new Person(
                person,
                person.equals(file.applicant()),
                !kept.isEmpty() && kept.stream().allMatch(Kept::isEmptied),
                isErased(person),
                kept.stream()
                        .map(field -> shown(field, labels.apply(FieldTable.field(field.field()))))
                        .toList())));
        return persons;
    }

    private static Field shown(Kept kept, Map<String, String> labels) {
        if (kept.opened().erased()) {
            return new Field(kept.field(), labels, Optional.empty(), Field.State.ERASED);
        }
        Optional<String> told = FieldTable.isEntry(kept.field()) && !kept.isEmptied()
                ? kept.opened().value().flatMap(Subjects::telling).map(entry -> "[" + entry + "]")
                : Optional.empty();
        return new Field(kept.field(), labels, told, told.isPresent() ? Field.State.SHOWN : Field.State.HIDDEN);
    }

    /** Returns the values that distinguish an entry, without numbers as long as telephone or identity numbers. */
    private static Optional<String> telling(String entry) {
        try {
            if (!(JSON.readTree(entry) instanceof ObjectNode members)) {
                return Optional.of(entry)
                        .filter(text -> !LONG_NUMBER.matcher(text).find());
            }
            List<String> withheld = members.properties().stream()
                    .filter(member ->
                            LONG_NUMBER.matcher(member.getValue().asText()).find())
                    .map(Map.Entry::getKey)
                    .toList();
            members.remove(withheld);
            return members.isEmpty() ? Optional.empty() : Optional.of(JSON.writeValueAsString(members));
        } catch (JsonProcessingException e) {
            return Optional.empty(); // hide values that cannot be parsed
        }
    }

    /** @throws NotFound if the case has no data about this person */
    void require(String person) {
        if (!byPerson.containsKey(person)) {
            throw new NotFound("person", person);
        }
    }

    boolean isErased(String person) {
        return personKeys.erased(person);
    }

    /**
     * Returns the person's key and, if they are in a list, the keys of its emptied slots. One may have been theirs
     * before an identifier was corrected, and none protects current data.
     */
    Set<String> keys(String person) {
        Set<String> lists = byPerson.getOrDefault(person, List.of()).stream()
                .map(Kept::field)
                .filter(FieldTable::isEntry)
                .map(FieldTable::field)
                .collect(Collectors.toSet());
        Set<String> keys = new TreeSet<>(Set.of(person));
        byPerson.values().stream()
                .flatMap(List::stream)
                .filter(kept -> kept.isEmptied() && lists.contains(FieldTable.field(kept.field())))
                .map(Kept::personId)
                .forEach(keys::add);
        return keys;
    }
}
