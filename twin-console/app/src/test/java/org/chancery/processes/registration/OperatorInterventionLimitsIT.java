package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.ExecutionState;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an operator cannot favour the authority or disadvantage an applicant in business registration.
 */
@Tag(Suite.CLUSTER)
class OperatorInterventionLimitsIT {

    private static final Actor OPERATOR = new Actor("p-operator", "it", Set.of(Actor.Role.PROCESS_OPERATOR), Set.of());
    private static final Reason REASON = Reason.DEPARTMENT_ASKED;
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));
    private static final MovableClock CLOCK = new MovableClock(Instant.parse("2026-10-12T01:00:00Z"));

    @TempDir
    static Path data;

    private static ScenarioEngineFixture fixture;
    private static ProcessAdminService operations;

    @BeforeAll
    static void open() {
        LegalClock legal = TestCalendar.legalClock();
        fixture = new ScenarioEngineFixture(
                data,
                CLOCK,
                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal)),
                StandardFieldChecks.all(CLOCK, legal));
        operations = fixture.engine().processAdmin();
    }

    @AfterAll
    static void close() {
        try (ScenarioEngineFixture open = fixture) {
            assertThat(open.conformanceFindings())
                    .allMatch(found -> found instanceof ConformanceFinding.Deviation deviation
                            && deviation.reason().contains("was changed manually"));
        }
    }

    @BeforeEach
    void submit() {
        fixture.startScenario(Set.of("companyName", "address"));
        fixture.submit(ScenarioEngineFixture.defaultApplication());
    }

    @Test
    void missedLimitStaysMissedAfterARestart() {
        restartLate();
        assertThat(caseState().tokens()).contains("register");
    }

    @Test
    void licenceIsNotIssuedAgain() {
        fixture.complete("amr", "register", Map.of("registrarDecision", "grant"));
        List<String> all = caseState().tokens();
        List<String> branches =
                all.stream().filter(token -> !token.endsWith("Ended")).toList();
        assertRejected("operation.already-executed", () -> operations.restart(OPERATOR, number(), all, REASON));
        for (String back : List.of("register", "issue")) {
            assertRejected(
                    "operation.already-executed",
                    () -> operations.modify(
                            OPERATOR, number(), new Modification(all, branches, List.of(back)), REASON));
        }
        assertThat(caseState().targets()).contains("invoiceQuota").doesNotContain("check", "register", "issue");
    }

    @Test
    void licensedCaseIsNotReviewedAgain() {
        Map<String, Object> barred = new HashMap<>(ScenarioEngineFixture.defaultApplication());
        barred.put("legalRepId", "650103197805120016");
        barred.put("confirmWay", "counter");
        fixture.submit(barred);
        fixture.complete("amr#2", "witness", RegistrationCaseFixture.CONFIRMATION);
        fixture.complete("amr", "register", Map.of("registrarDecision", "grant"));
        fixture.complete("amr", "reviewRefusal", Map.of("reviewDecision", "overrule", "reviewNote", "限制已解除"));
        fixture.complete("amr", "register", Map.of("registrarDecision", "grant"));

        List<String> all = caseState().tokens();
        for (String back : List.of("reviewRefusal", "reviewed")) {
            assertRejected(
                    "operation.duplicate-execution",
                    () -> operations.modify(
                            OPERATOR, number(), new Modification(all, List.of(), List.of(back)), REASON));
        }
    }

    @Test
    void itsCodeIsNotEdited() {
        fixture.complete("amr", "register", Map.of("registrarDecision", "grant"));
        String code = fixture.fact("creditCode").orElseThrow();
        assertRejected(
                "operation.locked",
                () -> operations.editVariable(OPERATOR, number(), "creditCode", code, "91", REASON));
    }

    @Test
    void clockAndCheckResultsCannotBeEdited() {
        assertThat(caseState().variables())
                .filteredOn(variable -> variable.lock().isEmpty())
                .extracting(ProcessAdminService.Variable::name)
                .contains("bankChoice")
                .doesNotContain("promisedDue", "statutoryDue", "calendarProvisional", "nameFree", "capitalClass");
        fixture.setTime(fixture.statutory().orElseThrow().plusSeconds(60));
        assertThat(fixture.fact("statutoryMissed")).contains("true");
        assertRejected(
                "operation.locked",
                () -> operations.editVariable(OPERATOR, number(), "statutoryMissed", "true", "false", REASON));
    }

    private static void restartLate() {
        List<Optional<Instant>> dates = List.of(fixture.promised(), fixture.statutory());
        CLOCK.move(fixture.statutory().orElseThrow().plusSeconds(1));
        RETRY.run(() -> operations.restart(OPERATOR, number(), caseState().tokens(), REASON));
        assertThat(List.of(fixture.promised(), fixture.statutory())).isEqualTo(dates);
    }

    private static void assertRejected(String code, Runnable action) {
        assertThatThrownBy(() -> RETRY.run(action))
                .isInstanceOfSatisfying(
                        EngineException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(code));
    }

    private static String number() {
        return fixture.snapshots().getLast().number();
    }

    private static ExecutionState caseState() {
        return operations.executionState(OPERATOR, number());
    }
}
