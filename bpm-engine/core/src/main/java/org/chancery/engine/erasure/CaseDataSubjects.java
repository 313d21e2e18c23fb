package org.chancery.engine.erasure;

import static org.chancery.engine.api.json.JsonCodec.JSON;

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
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.erasure.ErasureService.DataSubject;
import org.chancery.engine.disclosure.FieldFilter;
import org.chancery.engine.documents.DocumentErasurePreview;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.PersonalFieldRepository.DecryptedRow;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/** The people whose personal fields or documents a case contains, and the keys that belong to each. */
final class CaseDataSubjects {

    private static final Pattern LONG_NUMBER = Pattern.compile("\\p{Nd}([\\p{Z}\\p{P}\\p{S}]{0,2}\\p{Nd}){5,}");

    private final CaseEntity caseEntity;
    private final SubjectKeyStore subjectKeys;
    private final Map<String, List<DecryptedRow>> byPerson;

    CaseDataSubjects(Connection connection, CaseEntity caseEntity, SubjectKeyStore keys) {
        this.caseEntity = caseEntity;
        this.subjectKeys = keys;
        this.byPerson = new PersonalFieldRepository(connection, keys)
                .findAllRows(caseEntity.number()).stream()
                        .collect(
                                Collectors.groupingBy(DecryptedRow::personId, LinkedHashMap::new, Collectors.toList()));
        if (new DocumentErasurePreview(connection, keys).existsInCase(caseEntity.number())) {
            byPerson.putIfAbsent(CaseSubjectIds.of(caseEntity).applicant(), List.of());
        }
        new PartyRepository(connection)
                .findJoined(caseEntity.number())
                .keySet()
                .forEach(party ->
                        byPerson.putIfAbsent(CaseSubjectIds.of(caseEntity).forSubject(party), List.of()));
    }

    /** @param labels returns a field's labels by language tag */
    List<DataSubject> list(FieldFilter filter, Function<String, Map<String, String>> labels) {
        List<DataSubject> persons = new ArrayList<>();
        byPerson.forEach((person, stored) -> persons.add(new DataSubject(
                person,
                person.equals(caseEntity.applicant()),
                !stored.isEmpty() && stored.stream().allMatch(DecryptedRow::isRemovedEntry),
                isErased(person),
                stored.stream()
                        .map(field ->
                                toField(field, filter, labels.apply(PersonalFieldRepository.fieldKey(field.field()))))
                        .toList())));
        return persons;
    }

    private static Field toField(DecryptedRow stored, FieldFilter filter, Map<String, String> labels) {
        if (stored.decrypted().erased()) {
            return new Field(stored.field(), labels, Optional.empty(), Field.State.ERASED);
        }
        Optional<String> visible = PersonalFieldRepository.isEntry(stored.field()) && !stored.isRemovedEntry()
                ? stored.decrypted()
                        .value()
                        .flatMap(CaseDataSubjects::distinguishingValues)
                        .filter(entry -> filter.findRefused(Map.of(
                                        PersonalFieldRepository.fieldKey(stored.field()), Set.of(stored.personId())))
                                .isEmpty())
                        .map(entry -> "[" + entry + "]")
                : Optional.empty();
        return new Field(stored.field(), labels, visible, visible.isPresent() ? Field.State.SHOWN : Field.State.HIDDEN);
    }

    /** Returns the values that distinguish an entry, without numbers as long as telephone or identity numbers. */
    private static Optional<String> distinguishingValues(String entry) {
        try {
            if (!(JSON.readTree(entry) instanceof ObjectNode members)) {
                return Optional.of(entry)
                        .filter(text -> !LONG_NUMBER.matcher(text).find());
            }
            List<String> withheld = members.properties().stream()
                    .filter(member ->
                            LONG_NUMBER.matcher(member.getValue().asString("")).find())
                    .map(Map.Entry::getKey)
                    .toList();
            members.remove(withheld);
            return members.isEmpty() ? Optional.empty() : Optional.of(JSON.writeValueAsString(members));
        } catch (JacksonException e) {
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
        return subjectKeys.isErased(person);
    }

    /**
     * Returns the person's key and, if they are in a list, the keys of its emptied slots. One may have been theirs
     * before an identifier was corrected, and none protects current data.
     */
    Set<String> keysToErase(String person) {
        Set<String> lists = byPerson.getOrDefault(person, List.of()).stream()
                .map(DecryptedRow::field)
                .filter(PersonalFieldRepository::isEntry)
                .map(PersonalFieldRepository::fieldKey)
                .collect(Collectors.toSet());
        Set<String> keys = new TreeSet<>(Set.of(person));
        byPerson.values().stream()
                .flatMap(List::stream)
                .filter(stored ->
                        stored.isRemovedEntry() && lists.contains(PersonalFieldRepository.fieldKey(stored.field())))
                .map(DecryptedRow::personId)
                .forEach(keys::add);
        return keys;
    }
}
