package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.OfficeFixture.sample;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs the sample cases about values, forms and collections through a complete node and its witness. */
@EachDatabase
class CaseValuesRestTest {

    private static OfficeFixture office;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        office = new OfficeFixture(directory);
        office.deploy(sample(1, "zero", "refund", "types"));
        office.deploy(sample(4, "passing2"));
        office.deploy(sample(8, "each", "each-feel", "each-list", "each-worker"));
        office.deploy(sample(14, "hidden", "precise"));
    }

    @AfterAll
    static void databaseEqualsTheLedger() throws Exception {
        try (OfficeFixture closing = office) {
            assertThat(closing.node.audit(TestActors.AUDITOR).differences()).isEmpty();
        }
    }

    @Test
    void zeroHasNoSign() {
        String tiny = office.start("zero", Map.of("amount", "-1e-400"));
        String refund = office.start("refund", Map.of("days", 0));

        assertThat(office.variable(tiny, "amount")).isEqualTo(new BigDecimal("-1e-400"));
        assertThat(office.variable(refund, "refund")).isEqualTo(BigDecimal.ZERO);
        assertThat(office.node.integrity().check(Duration.ofMinutes(1)).differing())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":-0.0,"type":"Double"}                                     | 0
            {"value":12345678901234567.89,"type":"Double"}                     | {"$number":"12345678901234567.89"}
            {"value":[1,2]}                                                    | [1,2]
            {"value":{"a":1,"$b":null}}                                        | {"$$b":null,"a":1}
            {"value":"[1,2]","type":"json"}                                    | [1,2]
            {"value":{"$duration":"PT72H"}}                                    | {"$duration":"P3D"}
            {"value":"2027-01-31","type":"String","valueInfo":{"kind":"date"}} | {"$date":"2027-01-31"}
            {"value":"2026-12-31T19:00:00.000+0000","type":"Date"}             | {"$dateTime":"2027-01-01T03:00:00+08:00"}
            {"value":null,"type":"Double"}                                     | null
            """)
    void workerSendsEveryKindOfValue(String sent, String recorded) throws Exception {
        String number = office.start("types", Map.of());

        assertThat(office.work(number, "it-put", "{\"v\":" + sent + "}").body()).isEmpty();

        assertThat(CaseValueCodec.write(office.variable(number, "v"))).isEqualTo(recorded);
        assertThat(office.check(number).findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":"rO0AB","type":"Object"}                  | rest.java-objects
            {"value":"[1,","type":"Json"}                      | value.invalid
            {"value":"<a/>","type":"Xml"}                      | value.invalid
            {"value":"NaN","type":"Double"}                    | value.invalid
            {"value":1e999999999}                              | value.too-large
            {"value":0.12345678901234567890123456789012345678} | value.too-large
            """)
    void unsupportedValueIsRefusedWithAdvice(String sent, String reason) throws Exception {
        var response = office.work(office.start("types", Map.of()), "it-put", "{\"v\":" + sent + "}");

        assertThat(response.statusCode()).isIn(400, 403);
        assertThat(response.body()).contains(reason);
    }

    @Test
    void transientValueIsRecorded() throws Exception {
        String number = office.start("passing2", Map.of());

        office.work(number, "it-ask", """
                {"ok":{"value":true,"type":"Boolean","valueInfo":{"transient":true}}}""");

        assertThat(office.visited(number)).contains("yes");
        assertThat(office.check(number).findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"each", "each-feel", "each-list", "each-worker"})
    void multiInstanceRunsOncePerItem(String service) throws Exception {
        String number = office.start(service, service.equals("each") ? Map.of("items", List.of("a", "b")) : Map.of());
        if (service.equals("each-worker")) {
            office.work(number, "it-list", "{\"items\":{\"value\":[\"a\",\"b\"]}}");
        }

        assertThat(office.fetch(number, "it-one")).hasSize(2);
        office.work(number, "it-one", "{}");
        office.work(number, "it-one", "{}");

        assertThat(office.check(number).ended()).isPresent();
        assertThat(office.check(number).findings()).isEmpty();
    }

    @Test
    void workerReceivesTypesThatCamundaClientsKnowAndIsToldWhatIsWithheld() throws Exception {
        String number = office.start("each-worker", Map.of());
        office.work(number, "it-list", """
                {"items":{"value":[12345678901234567.89,{"$date":"2027-01-31"},{"a":[1]}]}}""");

        JsonNode tasks = office.fetch(number, "it-one");

        assertThat(tasks)
                .extracting(task -> task.at("/variables/item/type").asString() + " "
                        + task.at("/variables/item/value").asString())
                .containsExactlyInAnyOrder("Double 12345678901234567.89", "String 2027-01-31", "Json {\"a\":[1]}");
        assertThat(tasks.at("/0/extensionProperties/withheldVariables")
                        .asString()
                        .split(","))
                .contains("items")
                .doesNotContain("item");
    }

    @Test
    void hiddenFieldIsNeitherRequiredNorStored() {
        office.start("hidden", Map.of("hasCar", false));
        assertThat(office.variable(office.start("hidden", Map.of("plate", "A1")), "plate"))
                .isNull();
        assertThatThrownBy(() -> office.start("hidden", Map.of("hasCar", true))).hasMessageContaining("field.required");
    }

    @Test
    void formKeepsDecimalsExactAndValidatesTimesAndAddresses() {
        String number = office.start(
                "precise",
                Map.of("sum", "12345678901234567.89", "at", "2027-03-01T09:00+08:00", "mail", "a@example.com"));

        assertThat(office.variable(number, "sum")).isEqualTo(new BigDecimal("12345678901234567.89"));
        assertThat(office.variable(number, "at")).isEqualTo(OffsetDateTime.parse("2027-03-01T09:00+08:00"));
        assertThatThrownBy(() -> office.start("precise", Map.of("at", "not a time", "mail", "no address")))
                .hasMessageContainingAll("field.time", "field.email");
    }
}
