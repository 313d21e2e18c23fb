package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.CaseService.Field.State;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that each person in a case has their own key, so erasing one leaves the others readable (I6). */
@EachDatabase
class DataSubjectKeysTest {

    private static final Map<String, Object> LI = Map.of("name", "李云杉", "id", "1");
    private static final Map<String, Object> WANG = Map.of("name", "王胡杨", "id", "2");
    private static final Map<String, Object> CHEN = Map.of("name", "陈思远", "id", "3");

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        ServiceBundle service = LicenceBundles.withPersons();
        fixture = SharedEngine.borrow(service, LicenceBundles.checks());
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    private static String submit(String key) {
        return submit(fixture, key);
    }

    private static String submit(SharedEngine target, String key) {
        Map<String, Object> form = new HashMap<>(LicenceModels.application());
        form.put("holders", List.of(LI, WANG));
        form.put("plans", "奶制品");
        return target.cases().start(FOUNDER, "licence", form, key);
    }

    /** Returns the digest used to detect a repeated submission. */
    private static String submissionDigest(SharedEngine target, String number) throws Exception {
        try (Connection connection = target.connection();
                PreparedStatement query =
                        connection.prepareStatement("select SUBMITTED_CONTENT_ from CH_CASE where NUMBER_ = ?")) {
            query.setString(1, number);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }

    private static void complete(Actor actor, String number, Map<String, Object> form) {
        fixture.tasks().complete(actor, fixture.task(actor, number), form);
    }

    /** Maps each field to the subject whose key encrypts it. */
    private static Map<String, String> subjectsByField(String number) throws Exception {
        Map<String, String> persons = new TreeMap<>();
        try (Connection connection = fixture.connection();
                PreparedStatement query =
                        connection.prepareStatement("select FIELD_, PERSON_ID_ from CH_FIELD where CASE_NUMBER_ = ?")) {
            query.setString(1, number);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    persons.put(rows.getString(1), rows.getString(2));
                }
            }
        }
        return persons;
    }

    private static Map<String, State> states(Actor actor, String number) {
        return fixture.cases().view(actor, number).fields().stream()
                .collect(Collectors.toMap(Field::name, Field::state));
    }

    private static Map<String, String> values(String number) {
        return fixture.cases().view(FOUNDER, number).fields().stream()
                .filter(field -> field.value().isPresent())
                .collect(Collectors.toMap(Field::name, field -> field.value().orElseThrow()));
    }

    private static List<?> holders(Actor actor, String number) {
        return (List<?>) fixture.tasks()
                .open(actor, fixture.task(actor, number))
                .values()
                .get("holders");
    }

    @Test
    void onePersonIsErasedAndExactlyTheirFieldsAreGone() throws Exception {
        String number = submit("one");
        complete(AMR_LI, number, Map.of("verdict", "supplement", "reason", "再说明"));
        Map<String, String> persons = subjectsByField(number);
        assertThat(persons).containsOnlyKeys("citizen", "plans", "holders[0]", "holders[1]", "reason");
        assertThat(new HashSet<>(persons.values())).hasSize(5);
        assertThat(persons).containsEntry("plans", FOUNDER.personId());

        fixture.keys.erase(persons.get("citizen"));
        fixture.keys.erase(persons.get("holders[0]"));

        assertThat(states(FOUNDER, number))
                .containsEntry("citizen", State.ERASED)
                .containsEntry("holders[0]", State.ERASED)
                .containsEntry("holders[1]", State.SHOWN)
                .containsEntry("plans", State.SHOWN)
                .containsEntry("reason", State.SHOWN);
        assertThat(states(AUDITOR, number))
                .containsEntry("citizen", State.ERASED)
                .containsEntry("holders[0]", State.ERASED)
                .containsEntry("holders[1]", State.HIDDEN);
        assertThat(values(number).get("holders[1]")).startsWith("[{").contains("王胡杨", "\"2\"");
        assertThat(values(number)).containsEntry("plans", "奶制品").containsEntry("reason", "再说明");
        assertThat(holders(FOUNDER, number))
                .as("nobody is asked to enter them again")
                .isEqualTo(List.of(WANG));

        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(WANG)));
        assertThat(holders(AMR_LI, number)).as("an empty line in their place").isEqualTo(List.of(Map.of(), WANG));
        assertThat(states(FOUNDER, number)).containsEntry("holders[0]", State.ERASED);
    }

    @Test
    void clearedFieldIsHiddenAndOmittedFieldIsKept() throws Exception {
        String number = submit("taken-back");
        complete(AMR_LI, number, Map.of("verdict", "supplement", "reason", "再说明"));
        complete(FOUNDER, number, Map.of("plans", "奶"));
        complete(AMR_LI, number, Map.of("verdict", "supplement"));
        assertThat(values(number)).containsEntry("reason", "再说明");
        complete(FOUNDER, number, Map.of("plans", "奶"));
        complete(AMR_LI, number, Map.of("verdict", "supplement", "reason", ""));
        assertThat(values(number)).doesNotContainKey("reason").containsEntry("plans", "奶");
        assertThat(subjectsByField(number)).as("its place, under its key").containsKey("reason");
    }

    @Test
    void notesCanBeErasedSeparately() throws Exception {
        String number = submit("notes");
        complete(AMR_LI, number, Map.of("verdict", "supplement", "reason", "再说明"));
        fixture.keys.erase(subjectsByField(number).get("reason"));
        assertThat(states(FOUNDER, number))
                .containsEntry("reason", State.ERASED)
                .doesNotContainEntry("plans", State.ERASED);
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(LI, WANG)));
        String task = fixture.task(AMR_LI, number);
        assertThatThrownBy(() -> fixture.tasks().complete(AMR_LI, task, Map.of("verdict", "grant", "reason", "又")))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .containsExactly(new InvalidInput.Problem("reason", "field.person-erased", Map.of())));
        fixture.tasks().complete(AMR_LI, task, Map.of("verdict", "grant", "reason", ""));
        assertThat(fixture.cases().view(FOUNDER, number).tokens()).isNotEmpty();
    }

    @Test
    void nothingLinksAPersonAcrossCases() throws Exception {
        Map<String, String> first = subjectsByField(submit("link 1"));
        Map<String, String> second = subjectsByField(submit("link 2"));
        assertThat(first.remove("plans")).isEqualTo(second.remove("plans"));
        assertThat(first.keySet()).isEqualTo(second.keySet());
        assertThat(first.values()).doesNotContainAnyElementsOf(second.values());
        assertThat(first.values()).allSatisfy(person -> assertThat(person).matches("[-_0-9A-Za-z]{22}"));
    }

    @Test
    void returningPersonKeepsTheirKeyAndNewPersonGetsOne() throws Exception {
        String number = submit("again");
        Map<String, String> before = subjectsByField(number);
        complete(AMR_LI, number, Map.of("verdict", "supplement"));
        Map<String, Object> renamed = Map.of("name", "汪胡杨", "id", "2");
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(CHEN, renamed)));

        Map<String, String> after = subjectsByField(number);
        assertThat(after).containsAllEntriesOf(before).containsKey("holders[2]");
        assertThat(before).doesNotContainValue(after.get("holders[2]"));
        assertThat(values(number)).doesNotContainKey("holders[0]");
        assertThat(values(number).get("holders[1]")).contains("汪胡杨");
        assertThat(values(number).get("holders[2]")).contains("陈思远");

        fixture.keys.erase(after.get("holders[0]"));
        assertThat(states(FOUNDER, number))
                .containsEntry("holders[0]", State.ERASED)
                .containsEntry("holders[1]", State.SHOWN)
                .containsEntry("holders[2]", State.SHOWN);
    }

    @Test
    void namesakeGetsASeparateKeyAndSurvivesTheOthersErasure() throws Exception {
        String number = submit("namesake");
        Map<String, String> before = subjectsByField(number);
        complete(AMR_LI, number, Map.of("verdict", "supplement"));
        Map<String, Object> namesake = Map.of("name", LI.get("name"), "id", "9");
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(namesake, WANG)));

        Map<String, String> after = subjectsByField(number);
        assertThat(after)
                .as("the emptied place still names the key of the former version")
                .containsAllEntriesOf(before);
        assertThat(before).doesNotContainValue(after.get("holders[2]"));
        assertThat(holders(AMR_LI, number)).isEqualTo(List.of(WANG, namesake));

        fixture.keys.erase(after.get("holders[0]"));
        assertThat(states(FOUNDER, number))
                .containsEntry("holders[0]", State.ERASED)
                .containsEntry("holders[1]", State.SHOWN)
                .containsEntry("holders[2]", State.SHOWN);
    }

    @Test
    void listThatIsNotSentStaysAsItIsAndAnEmptyOneRemovesEverybody() throws Exception {
        String number = submit("emptied");
        Map<String, String> before = subjectsByField(number);
        complete(AMR_LI, number, Map.of("verdict", "supplement"));
        complete(FOUNDER, number, Map.of("plans", "奶"));
        assertThat(holders(AMR_LI, number)).isEqualTo(List.of(LI, WANG));

        complete(AMR_LI, number, Map.of("verdict", "supplement"));
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of()));
        assertThat(values(number)).doesNotContainKeys("holders[0]", "holders[1]", "holders");
        assertThat(subjectsByField(number))
                .as("their keys can be found and erased")
                .containsAllEntriesOf(before);
    }

    @Test
    void caseContinuesWithoutThoseWhoWereErased() throws Exception {
        String number = submit("goes on");
        Map<String, String> before = subjectsByField(number);
        fixture.keys.erase(before.get("citizen"));
        fixture.keys.erase(before.get("holders[0]"));
        complete(AMR_LI, number, Map.of("verdict", "supplement", "citizen", "", "holders", List.of()));
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(LI, WANG)));

        Map<String, String> after = subjectsByField(number);
        assertThat(after).containsAllEntriesOf(before);
        assertThat(before).as("who is entered again has a new key").doesNotContainValue(after.get("holders[2]"));
        assertThat(states(FOUNDER, number))
                .containsEntry("citizen", State.ERASED)
                .containsEntry("holders[0]", State.ERASED)
                .containsEntry("holders[1]", State.SHOWN)
                .containsEntry("holders[2]", State.SHOWN);
        complete(AMR_LI, number, Map.of("verdict", "grant"));
        complete(TAX_ZHAO, number, Map.of("quota", 25));
        assertThat(fixture.cases().view(FOUNDER, number).tokens()).isEmpty();
    }

    @Test
    void keysAreCreatedInOneChangeAndOnlyForNewPersons() {
        int before = fixture.keys.changes();
        String number = submit("changes");
        assertThat(fixture.keys.changes()).isEqualTo(before + 1);
        complete(AMR_LI, number, Map.of("verdict", "supplement", "reason", "再说明"));
        assertThat(fixture.keys.changes()).as("notes have their key").isEqualTo(before + 1);
        complete(FOUNDER, number, Map.of("plans", "奶", "holders", List.of(LI, WANG, CHEN)));
        assertThat(fixture.keys.changes()).isEqualTo(before + 2);
        assertThat(values(number)).containsKeys("holders[0]", "holders[1]", "holders[2]");
    }

    @Test
    void repeatedSubmissionFindsTheKeysOfTheFirst() {
        Set<String> numbers = new HashSet<>();
        numbers.add(submit("repeated"));
        int before = fixture.keys.changes();
        numbers.add(submit("repeated"));
        assertThat(numbers).hasSize(1);
        assertThat(fixture.keys.changes()).isEqualTo(before);
    }

    /**
     * A client may use a guessable idempotency key such as '17'. Without subject keys in the digest, that key and the
     * row would allow brute-forcing the values, even after erasure.
     */
    @Test
    void duplicateDetectionNeedsTheSubjectKeys() throws Exception {
        String number = submit("17");
        ServiceBundle service = LicenceBundles.withPersons();
        try (SharedEngine elsewhere = SharedEngine.borrow(service, LicenceBundles.checks())) {
            assertThat(submissionDigest(elsewhere, submit(elsewhere, "17")))
                    .as("the same person, key and form, but other keys of persons")
                    .isNotEqualTo(submissionDigest(fixture, number));
        }
        fixture.keys.erase(subjectsByField(number).get("holders[0]"));
        assertThat(submit("17")).as("still acts once").isEqualTo(number);
    }
}
