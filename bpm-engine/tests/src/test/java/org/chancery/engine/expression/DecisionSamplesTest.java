package org.chancery.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the sample decisions through deployment, a case or the REST API, and a witness. */
class DecisionSamplesTest {

    private static OfficeFixture office;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        office = new OfficeFixture(directory);
    }

    @AfterAll
    static void close() throws Exception {
        office.close();
    }

    private static void deploy(int sample, String name, String text, String replacement) throws IOException {
        Map<String, String> files = OfficeFixture.sample(sample, name);
        files.replaceAll((file, content) -> content.replace(text, replacement));
        office.deploy(files);
    }

    private static void assertConformant(String number, String variable, String expected) {
        assertThat(CaseValues.toText(office.variable(number, variable))).isEqualTo(expected);
        assertThat(office.check(number).findings()).isEmpty();
        assertThat(office.check(number).ended()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "2, fees, amount, 5, fee, 30.3",
        "3, until, day, 2028-02-29, until, 2029-02-28T00:00:00",
        "6, when, day, 2027-03-01, era, new",
        "6, when2, day, 2027-03-01, era, new",
        "6, when3, day, 2027-03-01, era, new",
        "6, when4, day, 2027-03-01, era, new",
        "17, band, amount, 1000.11, fee, 75.01",
        "17, named, guests, 500, size, large"
    })
    void resultIsRightAndIsRecomputed(
            int sample, String service, String field, String input, String variable, String expected)
            throws IOException {
        office.deploy(OfficeFixture.sample(sample, service));
        String number = office.start(service, Map.of(field, field.equals("day") ? input : new BigDecimal(input)));

        assertConformant(number, variable, expected);
        assertThat(office.checkForged(
                                number,
                                record -> record.replaceAll(
                                        "\"" + variable + "\":(\\{[^}]*}|[^,}]*)", "\"" + variable + "\":1"))
                        .deviations())
                .extracting(CheckerFinding::code)
                .contains("output-differs", "result-differs");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "singleResult | {\"size\":\"large\"}",
                "collectEntries | [\"large\"]",
                "resultList | [{\"size\":\"large\"}]"
            })
    void everyResultMappingIsStored(String mode, String expected) throws IOException {
        deploy(17, "named", "singleEntry", mode);
        assertConformant(office.start("named", Map.of("guests", 500)), "size", expected);
    }

    @Test
    void decisionReadsTheRecordedTime() throws IOException {
        deploy(17, "named", "\"large\"", "string(decisionTime.hour)");
        String number = office.start("named", Map.of("guests", 500));

        assertConformant(number, "size", "10");
        assertThat(office.checkForged(
                                number, record -> record.replace("-r0\"],\"time\":\"2027", "-r0\"],\"time\":\"2026"))
                        .deviations())
                .extracting(CheckerFinding::code)
                .containsExactly("input-differs");
    }

    @Test
    void tableReadsAPersonalFieldAndRecordsNoValue() throws IOException {
        office.deploy(OfficeFixture.sample(5, "personal-dmn", "personal.dmn"));
        String number = office.start("personal-dmn", Map.of("amount", 5000));

        assertConformant(number, "route", "review");
        assertThat(office.check(number).premises())
                .anyMatch(premise -> premise.element().equals("rule"));
        assertThat(office.node.cases().auditTrail(TestActors.AUDITOR, number).toString())
                .contains("personal-t")
                .doesNotContain("personal-t-r0", "inputs", "outputs");
        assertThat(office.node
                        .processEngine()
                        .getHistoryService()
                        .createHistoricDecisionInstanceQuery()
                        .count())
                .isZero();
    }

    @Test
    void cellWithoutAnOffsetIsInTheOfficesZone() throws Exception {
        office.deploy(OfficeFixture.sample(7, "when-worker", "when.dmn"));
        String number = office.start("when-worker", Map.of());

        assertThat(office.work(number, "it-date", "{}").body()).contains("needs the variable 'day'");

        assertThat(office.work(number, "it-date", "{\"day\":{\"value\":\"soon\"}}")
                        .statusCode())
                .isBetween(400, 499);
        office.work(number, "it-date", "{\"day\":{\"type\":\"Date\",\"value\":\"2027-01-01T03:00:00.000+0800\"}}");
        assertConformant(number, "era", "new");
    }

    private static HttpResponse<String> evaluate(String file, String fee) throws Exception {
        deploy(18, file, "<decision ", "<inputData id='fee" + fee.length() + "' name='Monthly Fee'/><decision ");
        return office.call(
                "analyst",
                "POST",
                "/decision-definition/key/d/evaluate",
                "{\"variables\":{\"Monthly Fee\":{\"value\":" + fee + "}}}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "01-list | [\"a\",\"b\"]",
                "02-date | 2027-01-31",
                "04-context | {\"fee\":10}",
                "09-table-duration-output | P3D",
                "11-spaced-name | 1200",
                "13-priority | a",
                "14-default | b"
            })
    void restApiReturnsEveryKindOfValue(String file, String expected) throws Exception {
        String body = evaluate(file, "100").body();
        assertThat(JsonCodec.parse(body).at("/0/r/value").asString()).as(body).isEqualTo(expected);
    }

    @Test
    void typeErrorQuotesTheModelButNotTheValue() throws Exception {
        HttpResponse<String> response = evaluate("11-spaced-name", "\"secret\"");
        assertThat(response.statusCode()).isBetween(400, 499);
        assertThat(response.body()).contains("Monthly Fee * 12").doesNotContain("secret");
    }
}
