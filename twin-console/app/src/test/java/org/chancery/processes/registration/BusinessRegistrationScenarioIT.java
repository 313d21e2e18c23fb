package org.chancery.processes.registration;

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
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scenarios that found a company on the real engine with three voters. */
@Tag(Suite.CLUSTER)
class BusinessRegistrationScenarioIT {

    private static final String COMMITMENT = ":\"[-_0-9A-Za-z]{43}\"";

    private static final ServiceBundle BUNDLE =
            ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock());

    @TempDir
    static Path data;

    private static ScenarioEngineFixture fixture;

    @BeforeAll
    static void open() {
        MovableClock clock = new MovableClock(Instant.parse("2026-11-23T00:00:00Z"));
        LegalClock legal = TestCalendar.legalClock();
        fixture = new ScenarioEngineFixture(data, clock, BUNDLE, StandardFieldChecks.all(clock, legal));
    }

    @AfterAll
    static void close() {
        if (fixture != null) {
            try (ScenarioEngineFixture open = fixture) {
                assertThat(open.conformanceFindings())
                        .as("all is lawful, and all is judged")
                        .isEmpty();
                assertThat(open.snapshots())
                        .hasSizeGreaterThan(50)
                        .allSatisfy(moment -> assertThat(open.historicView(moment))
                                .as("%s as it stood after leaf %d", moment.number(), moment.leaf())
                                .usingRecursiveComparison()
                                // It tells what the account holds now, and later scenarios change the identity.
                                .ignoringFields("fields.verification")
                                .isEqualTo(moment.view()));
                RegistrationHistoryAssertions.assertReproducible(open.engine());
                AuditReport report = open.audit();
                assertThat(report.differences()).isEmpty();
                assertThat(report.rows()).isPositive();
                // no facts about individuals, and classes instead of amounts that a company register also shows
                assertThat(open.publicRecords().replaceAll(COMMITMENT, ""))
                        .contains(
                                "\"outcome\":\"refuse\"",
                                "\"representativeEligible\":false",
                                "\"identitiesConfirmed\":")
                        .contains("\"representative-ineligible\"", "\"risk-base\"", "\"capitalClass\":", "\"mode\":")
                        .doesNotContain("\"riskScore\":", "\"small-low\"")
                        .doesNotContain("\"legalRepBarred\":", "\"barredUntil\":")
                        .doesNotContain("LEGAL_REP_", "\"registeredCapital\":", "\"staffExpected\":")
                        .doesNotContain("\"companiesAtAddress\":", "\"monthlyInvoices\":", "\"maxAmount\":");
                assertThat(branchElementIds())
                        .as("all was judged: each way was taken")
                        .allSatisfy(id -> assertThat(open.publicRecords()).contains("\"" + id + "\""));
            }
        }
    }

    /** Returns the ids of the model's gateways, decisions and boundary events, and of their outgoing flows. */
    private static List<String> branchElementIds() {
        try (InputStream model =
                ShippedPacks.class.getResourceAsStream("/org/chancery/packs/business-registration/est.bpmn")) {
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

    /** Changes and closures all load one company, so each needs the empty register that a sandbox gives it. */
    static List<String> scenarios() {
        return ScenarioEngineFixture.scenarios(BUNDLE).stream()
                .filter(file -> !BUNDLE.scenarios().get(file).contains("files for registration-"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void scenarioPasses(String file) {
        fixture.play(BUNDLE, file);
    }
}
