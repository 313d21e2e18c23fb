package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.chancery.engine.ApplicationFixture.ADMIN;
import static org.chancery.engine.ApplicationFixture.CLERK;
import static org.chancery.engine.ApplicationFixture.assertRejected;
import static org.chancery.engine.ApplicationFixture.citizen;
import static org.chancery.engine.ApplicationFixture.event;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests who may withdraw an application and until when, in the engine and on a witness. */
@EachDatabase
@Tag(Suite.CLUSTER)
class ApplicationWithdrawalIT {

    private static final String WITHDRAWN = "application-withdrawn";

    private static ApplicationFixture office;
    private static CaseService cases;

    private final Actor applicant = citizen();

    @BeforeAll
    static void start(@TempDir Path directory) {
        office = new ApplicationFixture(directory);
        cases = office.cases;
    }

    @AfterAll
    static void stop() {
        office.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"asks", "supplement", "calls", "nested"})
    void withdrawalEndsTheCaseAndItsTasks(String service) {
        String number = checked(service);
        assertThat(cases.canWithdraw(applicant, number)).isTrue();
        await().until(() ->
                office.inbox(CLERK).contains(number) || office.inbox(applicant).contains(number));

        cases.withdraw(applicant, number);

        CaseService.View view = cases.view(applicant, number);
        assertThat(view.summary().status()).isEqualTo(Status.WITHDRAWN);
        assertThat(view.summary().ended()).isPresent();
        assertThat(view.tokens()).isEmpty();
        await().until(() ->
                !office.inbox(CLERK).contains(number) && office.inbox(applicant).isEmpty());
        assertThat(office.notifications(applicant))
                .filteredOn(notification -> notification.kind() == NotificationService.Kind.CLOSED)
                .extracting(NotificationService.CaseNotification::status)
                .containsExactly(Status.WITHDRAWN);
        assertThat(cases.auditTrail(CLERK, number))
                .filteredOn(step -> step.transition().equals(WITHDRAWN))
                .extracting(CaseService.Step::actor)
                .containsExactly(applicant.personId());
        assertThat(office.findingsAfter(number, WITHDRAWN, record -> {})).isEmpty();
        assertThat(cases.canWithdraw(applicant, number)).isFalse();
        assertRejected("case.withdrawal-ended", () -> cases.withdraw(applicant, number));
    }

    @ParameterizedTest
    @ValueSource(strings = {"grants", "issues", "callsIssue", "pays", "opens"})
    void outcomeOrLastingEffectPreventsWithdrawal(String service) {
        String number = office.apply(applicant, service);
        assertThat(cases.canWithdraw(applicant, number)).isTrue();
        office.complete(CLERK, number);

        assertThat(cases.canWithdraw(applicant, number)).isFalse();
        assertRejected("case.withdrawal-has-effect", () -> cases.withdraw(applicant, number));
        assertThat(cases.view(applicant, number).tokens()).isNotEmpty();
    }

    @Test
    void workersTaskThatTimedOutStillPreventsWithdrawal() {
        String number = checked("paysLate");
        await().until(() -> cases.view(applicant, number).tokens().contains("finish"));

        assertRejected("case.withdrawal-has-effect", () -> cases.withdraw(applicant, number));
    }

    @Test
    void onlyTheApplicantWithdraws() {
        String number = office.apply(applicant, "asks");
        for (Actor other : List.of(CLERK, ADMIN)) {
            assertThat(cases.canWithdraw(other, number)).isFalse();
            assertRejected("case.withdrawal-applicant-only", () -> cases.withdraw(other, number));
        }
        assertThatThrownBy(() -> cases.withdraw(citizen(), number)).isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void caseThatAnotherCaseOpenedIsNoApplication() {
        checked("opens");
        await().until(() -> cases.list(applicant, "", 0, 10).size() == 2);
        String opened = cases.list(applicant, "asks", 0, 10).getFirst().number();

        assertThat(cases.canWithdraw(applicant, opened)).isFalse();
        assertRejected("case.withdrawal-no-application", () -> cases.withdraw(applicant, opened));
    }

    @Test
    void suspendedCaseIsWithdrawnOnlyAfterItIsResumed() {
        String number = office.apply(applicant, "asks");
        ProcessAdminService operations = office.engine.service(ProcessAdminService.class);
        operations.setCaseSuspended(ADMIN, number, true, Reason.FAULT_SOUGHT);
        assertThat(cases.canWithdraw(applicant, number)).isFalse();
        assertRejected("case.suspended", () -> cases.withdraw(applicant, number));

        operations.setCaseSuspended(ADMIN, number, false, Reason.FAULT_MENDED);
        cases.withdraw(applicant, number);
    }

    @RepeatedTest(15)
    void eitherTheWithdrawalOrTheIssueTakesEffect() {
        String number = office.apply(applicant, "issues");
        String task = office.engine.tasks().inbox(CLERK, number).getFirst().id();

        List<Optional<Throwable>> failures = OrganisationFixture.race(
                () -> cases.withdraw(applicant, number),
                () -> office.engine.tasks().complete(CLERK, task, Map.of()));

        assertThat(failures).filteredOn(Optional::isEmpty).hasSize(1);
        assertThat(failures.stream().flatMap(Optional::stream)).noneMatch(EngineException.Failed.class::isInstance);
        CaseService.View view = cases.view(applicant, number);
        assertThat(view.passed().contains("step")).isEqualTo(view.summary().status() == Status.OPEN);
    }

    @Test
    void witnessRejectsAWithdrawalByAnyoneElse() {
        String number = checked("asks");
        cases.withdraw(applicant, number);
        JsonNode clerk = office.record(number, "claimed").get("actor");

        assertThat(office.findingsAfter(number, WITHDRAWN, record -> record.set("actor", clerk)))
                .containsExactly("withdrawn-by-other");
        assertThat(office.findingsAfter(number, WITHDRAWN, record -> record.remove("actor")))
                .containsExactly("withdrawn-by-other");
        assertThat(office.findingsAfter(
                        number, WITHDRAWN, record -> event(record, WITHDRAWN).put("type", "entered")))
                .containsExactly("stopped-from-outside");
    }

    @Test
    void witnessRejectsAWithdrawalAfterAnOutcome() {
        String number = checked("supplement");
        cases.withdraw(applicant, number);

        assertThat(office.findingsAfter(
                        number,
                        "status",
                        record -> ((ObjectNode) event(record, "status").get("facts")).put("status", "REFUSED")))
                .containsExactly("withdrawn-too-late");
    }

    @Test
    void witnessRejectsAWithdrawalAfterALastingEffect() {
        String number = checked("issues");
        JsonNode owner = office.record(number, "started").get("actor");
        office.engine.service(ProcessAdminService.class).setCaseSuspended(ADMIN, number, true, Reason.FAULT_SOUGHT);

        assertThat(office.findingsAfter(number, "case-suspended", record -> {
                    record.set("actor", owner);
                    event(record, "case-suspended").put("type", WITHDRAWN);
                }))
                .containsExactly("withdrawn-too-late");
    }

    private String checked(String service) {
        String number = office.apply(applicant, service);
        office.complete(CLERK, number);
        return number;
    }
}
