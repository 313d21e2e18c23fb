package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.sla.SlaPolicy.PauseReason;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.State;
import org.chancery.engine.api.sla.SlaService.WaitState;
import org.chancery.engine.api.sla.SlaService.WaitState.Reason;
import org.chancery.engine.api.sla.SlaService.Watchlist;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests the wait reasons of business registration cases and how late cases are reported to supervisors. */
class BusinessRegistrationEscalationIT extends BusinessRegistrationSlaFixture {

    /** The steps share one node and its clock, which only moves forward. */
    @Test
    void lateCasesAreListedAndEscalated() throws Exception {
        assertWaitReasonsAndWatchlists();
        assertSingleEscalationAndPauseExpiryAcrossLeaders();
        assertPositionRestrictsListsAndCommands();
        assertPausedCaseStaysLate();
        assertWatchlistsExcludeOtherDistricts();
        assertCorruptClockDoesNotBlockEscalation();
    }

    private void assertWaitReasonsAndWatchlists() {
        String first = submit("03-02 09:00");
        String second = submit("03-02 09:05");
        String third = submit("03-02 09:10");
        assertThat(waiting(third))
                .extracting(
                        WaitState::reason, WaitState::element, WaitState::group, WaitState::ahead, WaitState::others)
                .containsExactly(Reason.QUEUE, "register", "amr", 2, 0);
        RETRY.run(() -> engine.tasks().claim(LI, task(LI, first).id()));
        assertThat(waiting(first).reason()).isEqualTo(Reason.IN_PROGRESS);
        assertThat(waiting(third).ahead()).isEqualTo(1);
        suspend(second, true);
        assertThat(waiting(second).reason()).isEqualTo(Reason.SUSPENDED);
        assertThat(waiting(third).ahead()).isZero();
        suspend(second, false);
        assertThat(waiting(second).reason()).isEqualTo(Reason.QUEUE);
        assertThat(watchlist(Watchlist.AT_RISK)).isEmpty();

        clock.move(at("03-03 08:00"));
        assertThat(watchlist(Watchlist.AT_RISK)).containsExactly(first, second, third);
        assertThat(sla().list(HEAD, Watchlist.AT_RISK, 1, 1)).satisfies(page -> {
            assertThat(page.total()).isEqualTo(3);
            assertThat(page.cases()).extracting(one -> one.summary().number()).containsExactly(second);
        });
        assertThat(sla().list(actor("p-tax", "tax", Role.SUPERVISOR), Watchlist.AT_RISK, 0, 9)
                        .cases())
                .isEmpty();
        assertRejected("clock.supervisors-only", () -> sla().list(LI, Watchlist.LATE, 0, 9));
        rejectApplication(first);
        RETRY.run(() -> sla().pause(LI, third, PauseReason.HEARING));
        assertThat(watchlist(Watchlist.AT_RISK)).containsExactly(second);

        clock.move(at("03-03 18:01"));
        assertThat(watchlist(Watchlist.AT_RISK)).isEmpty();
        assertThat(watchlist(Watchlist.LATE)).containsExactly(second);
        rejectApplication(second);
        rejectApplication(third);
        assertThat(watchlist(Watchlist.LATE)).isEmpty();
        assertThat(watchlist(Watchlist.CLOSED_LATE)).containsExactly(second);
        assertThat(List.of(first, second, third))
                .extracting(number -> slaStatus(number).state())
                .containsExactly(State.CLOSED, State.CLOSED_LATE, State.CLOSED);
        assertThat(sla().waitState(FOUNDER, first)).isEmpty();
        assertRejected("clock.none", () -> sla().resume(LI, third));
    }

    private void assertSingleEscalationAndPauseExpiryAcrossLeaders() throws InterruptedException {
        String late = submit("03-23 09:00");
        String paused = submit("03-23 09:00");
        RETRY.run(() -> sla().pause(LI, paused, PauseReason.INSPECTION)); // until Monday 30 March at most
        clock.move(at("03-24 18:01"));
        await(() -> slaStatus(late).escalated().containsKey(Limit.PROMISED));
        assertThat(slaStatus(late).escalated()).hasSize(1);

        engine.close();
        clock.move(at("03-30 18:01"));
        start("second"); // another node, rebuilt from the ledger
        await(() -> countTransitions(paused, "clock-lapsed") == 1
                && slaStatus(late).escalated().containsKey(Limit.STATUTORY));
        assertThat(countTransitions(late, "clock-escalated")).isEqualTo(2);
        assertThat(countTransitions(paused, "clock-escalated")).isZero();
        assertThat(slaStatus(paused).state()).isEqualTo(State.ON_TIME);
        assertDueDates(paused, "03-31 18:00", "04-02 18:00");
    }

    private void assertPositionRestrictsListsAndCommands() {
        String number = submit("04-01 09:00"); // in 650102
        clock.move(at("04-02 18:01"));
        Actor admin = actor("p-admin", "city", Role.ADMINISTRATOR);
        // The operator role makes every case visible but grants no control over its clock.
        Actor chief = new Actor("p-chief", "amr", Set.of(Role.SUPERVISOR, Role.PROCESS_OPERATOR), Set.of("amr"));
        OrganisationService organisation = engine.organisation();
        RETRY.run(() -> organisation.enrol(List.of(chief)));
        RETRY.run(() ->
                organisation.saveDepartment(admin, new OrganisationService.Department("all", "amr", "All", Set.of())));
        for (String code : List.of("6501", "6531")) {
            OrganisationService.Position position =
                    new OrganisationService.Position("in-" + code, "all", code, Set.of("amr"), Set.of(code));
            RETRY.run(() -> organisation.savePosition(admin, position));
        }

        Map.of("in-6531", true, "in-6501", false).forEach((position, onDuty) -> {
            RETRY.run(() -> organisation.assignPosition(admin, "p-chief", position, onDuty));
            assertThat(List.of(
                            sla().list(chief, Watchlist.LATE, 0, 25).total(),
                            sla().status(chief, number).orElseThrow().allowedActions()))
                    .containsExactly(0, new SlaService.AllowedActions(List.of(), false, false));
            assertRejected("clock.other-office", () -> sla().extend(chief, number));
        });

        RETRY.run(() -> organisation.assignPosition(admin, "p-chief", "in-6501", true));
        assertThat(sla().list(chief, Watchlist.LATE, 0, 25).cases())
                .extracting(one -> one.summary().number())
                .contains(number);
        RETRY.run(() -> sla().extend(chief, number));
    }

    private void assertPausedCaseStaysLate() {
        String number = submit("04-07 09:00");
        clock.move(at("04-09 10:00"));
        RETRY.run(() -> sla().pause(LI, number, PauseReason.HEARING));
        assertThat(slaStatus(number).state()).isEqualTo(State.PAUSED);
        assertThat(watchlist(Watchlist.LATE)).contains(number);
        Set<String> task = Set.of(task(LI, number).id());
        assertThat(engine.inboxes().rows(LI, task))
                .extracting(InboxService.Row::urgency)
                .containsExactly(InboxService.Urgency.OVERDUE);
    }

    private void assertWatchlistsExcludeOtherDistricts() {
        String number = submit("04-13 09:00");
        clock.move(at("04-15 10:00"));
        Actor near = createSupervisor("6501");
        Actor far = createSupervisor("3101");
        assertRejected("not-found", () -> sla().status(far, number));
        for (Watchlist watch : Watchlist.values()) {
            assertThat(sla().list(far, watch, 0, 25).total()).isZero();
        }
        assertThat(sla().list(near, Watchlist.LATE, 0, 25).cases())
                .extracting(one -> one.summary().number())
                .contains(number);
    }

    private void assertCorruptClockDoesNotBlockEscalation() throws InterruptedException {
        String broken = submit("04-16 09:00");
        String late = submit("04-16 09:00");
        TransactionRunner transactions = new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) engine.processEngine().getProcessEngineConfiguration());
        String damage = "update CH_clock set LIMITS_ = 'none', NEXT_AT_ = 1 where CASE_NUMBER_ = ?";
        RETRY.run(() -> transactions.run(connection -> Jdbc.update(connection, damage, broken)));
        clock.move(at("04-17 18:01"));
        await(() -> slaStatus(late).escalated().containsKey(Limit.PROMISED));
    }

    private static void suspend(String number, boolean suspended) {
        Actor operator = actor("p-operator", "it", Role.PROCESS_OPERATOR);
        RETRY.run(() -> engine.processAdmin()
                .setCaseSuspended(operator, number, suspended, ProcessAdminService.Reason.MAINTENANCE));
    }

    private static Actor createSupervisor(String district) {
        Actor administrator = actor("p-admin", "office", Role.ADMINISTRATOR);
        Actor head = actor("p-head-" + district, "amr", Role.SUPERVISOR);
        String code = "amr-" + district;
        OrganisationService.Department department =
                new OrganisationService.Department(code, "amr", "District", Set.of(district));
        OrganisationService.Position position =
                new OrganisationService.Position(code, code, "Head", Set.of("amr"), Set.of());
        OrganisationService organisation = engine.organisation();
        RETRY.run(() -> organisation.enrol(List.of(head)));
        RETRY.run(() -> organisation.saveDepartment(administrator, department));
        RETRY.run(() -> organisation.savePosition(administrator, position));
        RETRY.run(() -> organisation.assignPosition(administrator, head.personId(), code, true));
        return head;
    }
}
