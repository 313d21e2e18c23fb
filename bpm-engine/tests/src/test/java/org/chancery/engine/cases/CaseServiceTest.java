package org.chancery.engine.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OTHER_APPLICANT;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests idempotent submission, field validation and per-user visibility of applications. */
@EachDatabase
class CaseServiceTest {

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void applicationRunsFromFormToDecision() {
        String number = fixture.submit("way");
        assertThat(number).matches("LICENCE-\\d{8}-[2-9A-HJKMNP-TV-Z]{6}");
        CaseService.Summary open = fixture.cases().view(FOUNDER, number).summary();
        assertThat(open.title()).isEqualTo("天山乳业");
        assertThat(open.status()).isEqualTo(Status.OPEN);
        assertThat(open.promised()).contains(LicenceModels.PROMISED);

        fixture.tasks()
                .complete(AMR_LI, fixture.task(AMR_LI, number), Map.of("verdict", "supplement", "reason", "再说明"));
        fixture.tasks().complete(FOUNDER, fixture.task(FOUNDER, number), Map.of("plans", "奶制品"));
        fixture.tasks().complete(AMR_WANG, fixture.task(AMR_WANG, number), Map.of("verdict", "grant"));
        CaseService.View view = fixture.cases().view(FOUNDER, number);
        assertThat(view.tokens()).containsExactly("tax");
        assertThat(view.passed())
                .contains("applied", "f1", "register", "more", "supplement", "f4", "granted")
                .doesNotContain("f5", "tax");
        fixture.tasks().complete(TAX_ZHAO, fixture.task(TAX_ZHAO, number), Map.of("quota", 25));

        view = fixture.cases().view(FOUNDER, number);
        assertThat(view.summary().status()).isEqualTo(Status.COMPLETED);
        assertThat(view.summary().ended()).isPresent();
        assertThat(view.tokens()).isEmpty();
        assertThat(view.fields())
                .extracting(Field::name, field -> field.value().orElse(""))
                .containsExactly(
                        tuple("company", "天山乳业"),
                        tuple("citizen", "650102199003074516"),
                        tuple("plans", "奶制品"),
                        tuple("capital", "500000"),
                        tuple("holders", "[{\"name\":\"阿依古丽\"}]"),
                        tuple("verdict", "grant"),
                        tuple("reason", "再说明"),
                        tuple("quota", "25"));
        assertThat(view.fields().get(0).labels()).containsOnly(entry("zh-CN", "公司名称"), entry("en", "Company name"));
    }

    @Test
    @Tag(EachDatabase.H2_ONLY) // reads the output of H2's SCRIPT command
    void noRowHoldsPersonalDataInPlaintext() throws Exception {
        String number = fixture.submit("clear");
        fixture.tasks()
                .complete(AMR_LI, fixture.task(AMR_LI, number), Map.of("verdict", "supplement", "reason", "绝密理由"));
        try (Connection connection = fixture.connection();
                Statement statement = connection.createStatement();
                ResultSet script = statement.executeQuery("script")) {
            StringBuilder all = new StringBuilder();
            while (script.next()) {
                all.append(script.getString(1)).append('\n');
            }
            assertThat(all.toString()).contains("CH_FIELD").doesNotContain("650102199003074516");
            for (String secret : List.of("绝密理由", "阿依古丽")) {
                assertThat(all.toString())
                        .doesNotContain(secret)
                        .doesNotContain(hex(secret))
                        .doesNotContain(escape(secret));
            }
            assertThat(all.toString()).containsAnyOf("天山乳业", escape("天山乳业"));
        }
    }

    @Test
    void repeatedSubmissionCreatesOneCase() throws Exception {
        String first = fixture.submit("same");
        assertThat(fixture.submit("same")).isEqualTo(first);
        assertThat(fixture.cases().start(OTHER_APPLICANT, "licence", LicenceModels.application(), "same"))
                .isNotEqualTo(first);
        Callable<String> call = () -> fixture.submit("same at once");
        try (var threads = Executors.newFixedThreadPool(4)) {
            Set<String> numbers = new HashSet<>();
            for (var answer : threads.invokeAll(List.of(call, call, call, call))) {
                numbers.add(answer.get());
            }
            assertThat(numbers).hasSize(1);
        }
    }

    @Test
    void reusedIdempotencyKeyIsRejectedAndNamesItsCase() throws Exception {
        String first = fixture.submit("reused");
        int before = countRows("CH_CASE");
        for (Map.Entry<String, Object> other : Map.<String, Object>of(
                        "company", "别的公司", "citizen", "430102198809120126", "capital", 7, "plans", "奶酪")
                .entrySet()) {
            Map<String, Object> changed = new HashMap<>(LicenceModels.application());
            changed.put(other.getKey(), other.getValue());
            assertThatThrownBy(() -> fixture.cases().start(FOUNDER, "licence", changed, "reused"))
                    .as(other.getKey())
                    .isInstanceOfSatisfying(AlreadyDone.class, rejection -> {
                        assertThat(rejection.code()).isEqualTo("case.key-used");
                        assertThat(rejection.details()).containsEntry("case", first);
                    });
        }
        assertThatThrownBy(() -> fixture.cases().start(FOUNDER, "another", LicenceModels.application(), "reused"))
                .isInstanceOf(AlreadyDone.class);
        assertThat(fixture.submit("reused")).as("in any order of its fields").isEqualTo(first);
        assertThat(countRows("CH_CASE")).isEqualTo(before);
    }

    @Test
    void wrongInputIsRejectedFieldByFieldAndNothingIsKept() throws Exception {
        int before = countRows("CH_CASE");
        Map<String, Object> form = new HashMap<>(LicenceModels.application());
        form.put("citizen", "650102199003074517");
        form.put("plans", "x".repeat(5 * 1024 * 1024));
        form.put("bribe", "yes");
        assertThatThrownBy(() -> fixture.cases().start(FOUNDER, "licence", form, "wrong"))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .extracting(InvalidInput.Problem::field, InvalidInput.Problem::code)
                                .containsExactly(
                                        tuple("citizen", "citizen-id.check-digit"),
                                        tuple("plans", "field.too-long"),
                                        tuple("bribe", "field.unknown")));
        assertThat(countRows("CH_CASE")).isEqualTo(before);
        assertThatThrownBy(() -> fixture.cases().start(FOUNDER, "none", form, "k"))
                .isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> fixture.cases().start(AMR_LI, "licence", LicenceModels.application(), "k"))
                .isInstanceOf(NotPermitted.class);
        assertThatThrownBy(() -> fixture.submit(" ")).isInstanceOf(InvalidInput.class);
    }

    @Test
    void eachPersonSeesWhatTheirPartInTheCaseNeeds() {
        String number = fixture.submit("sight");
        assertThat(visibleFields(FOUNDER, number)).contains("citizen", "holders", "company");
        // the registrar's form shows the citizen id, and only while the task is open
        assertThat(visibleFields(AMR_LI, number)).contains("company", "citizen", "holders");
        Map<String, Object> values =
                fixture.tasks().open(AMR_LI, fixture.task(AMR_LI, number)).values();
        assertThat(values)
                .containsEntry("citizen", "650102199003074516")
                .containsEntry("holders", List.of(Map.of("name", "阿依古丽")))
                .doesNotContainKey("capital");
        fixture.tasks().complete(AMR_LI, fixture.task(AMR_LI, number), Map.of("verdict", "grant", "reason", "符合"));
        assertThat(visibleFields(AMR_LI, number))
                .contains("company", "verdict")
                .doesNotContain("citizen", "holders", "reason");
        assertThat(visibleFields(TAX_ZHAO, number)).contains("company").doesNotContain("citizen", "holders", "reason");
        for (Actor actor : List.of(AUDITOR, ADMIN)) {
            assertThat(visibleFields(actor, number))
                    .contains("company", "capital")
                    .doesNotContain("citizen", "holders", "reason");
        }
        for (Actor actor : List.of(OTHER_APPLICANT, ANALYST)) {
            assertThatThrownBy(() -> fixture.cases().view(actor, number)).isInstanceOf(NotFound.class);
            assertThat(fixture.cases().list(actor, number, 0, 10)).isEmpty();
        }
        for (Actor actor : List.of(FOUNDER, AMR_LI, TAX_ZHAO, AUDITOR, ADMIN)) {
            assertThat(fixture.cases().list(actor, number.toLowerCase(Locale.ROOT), 0, 10))
                    .hasSize(1);
        }
        assertThat(fixture.cases().list(AUDITOR, "%", 0, 10)).isEmpty();
        assertThat(fixture.cases().list(AUDITOR, "天山", 0, 1)).hasSize(1);
        String listed = fixture.cases().list(AUDITOR, "天山", 0, 1).getFirst().number();
        assertThat(fixture.cases()
                        .list(AUDITOR, "\u200B" + listed.replace('-', '　').replace('2', '２'), 0, 10))
                .hasSize(1);
    }

    @Test
    void erasedPersonsFieldsAreReportedAsErased() {
        Actor leaver = TestActors.person("p-leaver", "public", Role.APPLICANT);
        String number = fixture.cases().start(leaver, "licence", LicenceModels.application(), "leave");
        fixture.keys.erase("p-leaver");
        assertThat(fixture.cases().view(leaver, number).fields())
                .filteredOn(field -> field.state() == Field.State.ERASED)
                .extracting(Field::name)
                .containsExactly("citizen", "holders");
        assertThat(fixture.cases().view(AUDITOR, number).fields())
                .filteredOn(field -> field.name().equals("citizen"))
                .extracting(Field::state)
                .containsExactly(Field.State.ERASED);
        assertThatThrownBy(() -> fixture.cases().start(leaver, "licence", LicenceModels.application(), "again"))
                .isInstanceOf(NotPermitted.class);
    }

    private static List<String> visibleFields(Actor actor, String number) {
        return fixture.cases().view(actor, number).fields().stream()
                .filter(field -> field.state() == Field.State.SHOWN)
                .map(Field::name)
                .toList();
    }

    private static int countRows(String table) throws Exception {
        try (Connection connection = fixture.connection();
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("select count(*) from " + table)) {
            count.next();
            return count.getInt(1);
        }
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    /** Escapes non-ASCII characters as H2's SCRIPT does. */
    private static String escape(String text) {
        StringBuilder out = new StringBuilder();
        text.chars().forEach(c -> out.append('\\').append(String.format("%04x", c)));
        return out.toString();
    }
}
