package org.chancery.processes.est;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.AuditReport;
import org.chancery.engine.ServiceBundle;
import org.chancery.processes.scenario.EngineOffice;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the business registration scenarios on the real engine with three voters. */
@Tag(Suite.CLUSTER)
class EstScenarioIT {

    private static final String COMMITMENT = ":\"[-_0-9A-Za-z]{43}\"";

    private static final ServiceBundle EST = EstService.bundle(TestCalendar.legalClock());

    @TempDir
    static Path data;

    private static EngineOffice office;

    @BeforeAll
    static void open() {
        MovableClock clock = new MovableClock(Instant.parse("2026-11-23T00:00:00Z"));
        LegalClock legal = TestCalendar.legalClock();
        office = new EngineOffice(data, clock, EST, EstChecks.all(clock, legal));
    }

    @AfterAll
    static void close() {
        if (office != null) {
            try (EngineOffice open = office) {
                assertThat(open.judged()).as("all is lawful, and all is judged").isEmpty();
                assertThat(open.moments())
                        .hasSizeGreaterThan(50)
                        .allSatisfy(moment -> assertThat(open.asItWas(moment))
                                .as("%s as it stood after leaf %d", moment.number(), moment.leaf())
                                .isEqualTo(moment.view()));
                PastOfP01.comesOutAgain(open.engine());
                AuditReport report = open.audit();
                assertThat(report.differences()).isEmpty();
                assertThat(report.rows()).isPositive();
                // no facts about individuals, and classes instead of amounts that a company register also shows
                assertThat(open.publicRecords().replaceAll(COMMITMENT, ""))
                        .contains(
                                "\"outcome\":\"refuse\"",
                                "\"representativeEligible\":false",
                                "\"identitiesConfirmed\":")
                        .contains(
                                "\"representative-ineligible\"", "\"riskScore\":", "\"capitalClass\":", "\"small-low\"")
                        .doesNotContain("\"legalRepBarred\":", "\"legalRepAdult\":", "\"agentIdValid\":")
                        .doesNotContain("LEGAL_REP_", "\"registeredCapital\":", "\"staffExpected\":")
                        .doesNotContain("\"companiesAtAddress\":", "\"monthlyInvoices\":", "\"maxAmount\":");
                assertThat(ways())
                        .as("all was judged: each way was taken")
                        .allSatisfy(id -> assertThat(open.publicRecords()).contains("\"" + id + "\""));
            }
        }
    }

    /** Returns the ids of the model's gateways, decisions and boundary events, and of their outgoing flows. */
    private static List<String> ways() {
        try (InputStream model = EstService.class.getResourceAsStream("est.bpmn")) {
            String text = new String(model.readAllBytes(), StandardCharsets.UTF_8);
            List<String> nodes = ids(text, "(?:\\w+Gateway|businessRuleTask|boundaryEvent) id=\"([-\\w]+)\"");
            assertThat(nodes).hasSizeGreaterThan(10);
            return Stream.concat(
                            nodes.stream(),
                            ids(
                                    text,
                                    "sequenceFlow id=\"([-\\w]+)\"[^>]* sourceRef=\"(?:" + String.join("|", nodes)
                                            + ")\"")
                                    .stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> ids(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    static List<String> scenarios() {
        return EngineOffice.scenarios(EST);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void plays(String file) {
        office.play(EST, file);
    }
}
