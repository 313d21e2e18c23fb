package org.chancery.processes.evl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations;
import org.chancery.engine.Operations.Course;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Move;
import org.chancery.engine.Ratings.Grade;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Judgement;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.scenario.EngineOffice;
import org.chancery.processes.scenario.MovableClock;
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
 * Tests that an operator cannot favour the authority or disadvantage an applicant, in business registration or in the
 * service rating follow-up.
 */
@Tag(Suite.CLUSTER)
class ByHandIT {

    private static final Actor OPERATOR = new Actor("p-operator", "it", Set.of(Actor.Role.PROCESS_OPERATOR), Set.of());
    private static final Ground WHY = Ground.DEPARTMENT_ASKED;
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final MovableClock CLOCK = new MovableClock(Instant.parse("2026-10-12T01:00:00Z"));

    @TempDir
    static Path data;

    private static EngineOffice office;
    private static Operations operations;

    @BeforeAll
    static void open() {
        LegalClock legal = TestCalendar.legalClock();
        office = new EngineOffice(
                data, CLOCK, List.of(EstService.bundle(legal), EvlService.bundle(legal)), EstChecks.all(CLOCK, legal));
        operations = office.engine().workplace().operations();
    }

    @AfterAll
    static void close() {
        try (EngineOffice open = office) {
            assertThat(open.judged())
                    .allMatch(found -> found instanceof Judgement.Deviation deviation
                            && deviation.reason().contains("was changed manually"));
        }
    }

    @BeforeEach
    void file() {
        office.fresh(Set.of("companyName", "address"));
        office.file(EngineOffice.usual());
    }

    @Test
    void aMissedLimitStaysMissedAfterARestart() {
        restartLate();
        assertThat(course().tokens()).contains("register");
    }

    @Test
    void soDoesThatOfAFollowUp() {
        office.complete(
                "amr",
                "register",
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符"));
        office.rate(Grade.DISSATISFIED, "", "");
        restartLate();
        assertThat(course().tokens()).contains("contact");
    }

    @Test
    void aLicenceIsNotIssuedAgain() {
        office.complete("amr", "register", Map.of("registrarDecision", "grant"));
        List<String> all = course().tokens();
        List<String> branches =
                all.stream().filter(token -> !token.endsWith("Ended")).toList();
        refused("operation.carried-out", () -> operations.restart(OPERATOR, number(), all, WHY));
        for (String back : List.of("register", "issue")) {
            refused(
                    "operation.carried-out",
                    () -> operations.modify(OPERATOR, number(), new Move(all, branches, List.of(back)), WHY));
        }
        assertThat(course().targets()).contains("invoiceQuota").doesNotContain("check", "register", "issue");
    }

    @Test
    void itsCodeIsNotEdited() {
        office.complete("amr", "register", Map.of("registrarDecision", "grant"));
        String code = office.fact("creditCode").orElseThrow();
        refused("operation.locked", () -> operations.edit(OPERATOR, number(), "creditCode", code, "91", WHY));
    }

    @Test
    void norIsWhatItsClockAndItsChecksHaveFound() {
        assertThat(course().variables())
                .filteredOn(variable -> variable.lock().isEmpty())
                .extracting(Operations.Variable::name)
                .contains("bankChoice")
                .doesNotContain("promisedDue", "statutoryDue", "calendarProvisional", "nameFree", "capitalClass");
        office.clock(office.statutory().orElseThrow().plusSeconds(60));
        assertThat(office.fact("statutoryMissed")).contains("true");
        refused("operation.locked", () -> operations.edit(OPERATOR, number(), "statutoryMissed", "true", "false", WHY));
    }

    private static void restartLate() {
        List<Optional<Instant>> dates = List.of(office.promised(), office.statutory());
        CLOCK.move(office.statutory().orElseThrow().plusSeconds(1));
        PATIENT.act(() -> operations.restart(OPERATOR, number(), course().tokens(), WHY));
        assertThat(List.of(office.promised(), office.statutory())).isEqualTo(dates);
    }

    private static void refused(String code, Runnable act) {
        assertThatThrownBy(() -> PATIENT.act(act))
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private static String number() {
        return office.moments().getLast().number();
    }

    private static Course course() {
        return operations.course(OPERATOR, number());
    }
}
