package org.chancery.processes.est;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.Deadlines.Waiting;
import org.chancery.engine.Deadlines.Waiting.Reason;
import org.chancery.engine.Deadlines.Watch;
import org.chancery.engine.Duties;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Limits.Ground;
import org.chancery.engine.Operations;
import org.chancery.engine.Statistics;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests the wait reasons of business registration cases and how late cases are reported to supervisors. */
class EstLatenessIT extends OnAClockedOffice {

    /** The steps share one node and its clock, which only moves forward. */
    @Test
    void lateCasesAreListedAndEscalated() throws Exception {
        aCaseSaysWhatItWaitsForAndSupervisorsSeeWhatIsLate();
        eachLimitIsEscalatedOnceWhoeverLeadsAndAPauseEndsByItself();
        aPositionConfinesTheListsAndTheActsOnAClock();
        aPauseDoesNotHideThatACaseIsLate();
        aSupervisorOfAnotherDistrictHasNoneOfTheseCasesInTheirLists();
        aClockThatCannotBeReadKeepsNoOtherFromBeingEscalated();
    }

    private void aCaseSaysWhatItWaitsForAndSupervisorsSeeWhatIsLate() {
        String first = file("03-02 09:00");
        String second = file("03-02 09:05");
        String third = file("03-02 09:10");
        assertThat(waiting(third))
                .extracting(Waiting::reason, Waiting::element, Waiting::group, Waiting::ahead, Waiting::others)
                .containsExactly(Reason.QUEUE, "register", "amr", 2, 0);
        PATIENT.act(() -> engine.tasks().claim(LI, task(LI, first).id()));
        assertThat(waiting(first).reason()).isEqualTo(Reason.IN_HAND);
        assertThat(waiting(third).ahead()).isEqualTo(1);
        suspend(second, true);
        assertThat(waiting(second).reason()).isEqualTo(Reason.SUSPENDED);
        assertThat(waiting(third).ahead()).isZero();
        suspend(second, false);
        assertThat(waiting(second).reason()).isEqualTo(Reason.QUEUE);
        assertThat(listed(Watch.AT_RISK)).isEmpty();

        clock.move(at("03-03 08:00"));
        assertThat(listed(Watch.AT_RISK)).containsExactly(first, second, third);
        assertThat(deadlines().list(HEAD, Watch.AT_RISK, 1, 1)).satisfies(page -> {
            assertThat(page.total()).isEqualTo(3);
            assertThat(page.cases()).extracting(one -> one.summary().number()).containsExactly(second);
        });
        assertThat(deadlines()
                        .list(of("p-tax", "tax", Role.SUPERVISOR), Watch.AT_RISK, 0, 9)
                        .cases())
                .isEmpty();
        refused("clock.supervisors-only", () -> deadlines().list(LI, Watch.LATE, 0, 9));
        refuse(first);
        PATIENT.act(() -> deadlines().pause(LI, third, Ground.HEARING));
        assertThat(listed(Watch.AT_RISK)).containsExactly(second);

        clock.move(at("03-03 18:01"));
        assertThat(listed(Watch.AT_RISK)).isEmpty();
        assertThat(listed(Watch.LATE)).containsExactly(second);
        refuse(second);
        refuse(third);
        assertThat(listed(Watch.LATE)).isEmpty();
        assertThat(listed(Watch.CLOSED_LATE)).containsExactly(second);
        assertThat(List.of(first, second, third))
                .extracting(number -> standing(number).state())
                .containsExactly(State.CLOSED, State.CLOSED_LATE, State.CLOSED);
        assertThat(deadlines().waiting(FOUNDER, first)).isEmpty();
        refused("clock.none", () -> deadlines().resume(LI, third));
    }

    private void eachLimitIsEscalatedOnceWhoeverLeadsAndAPauseEndsByItself() throws InterruptedException {
        String late = file("03-23 09:00");
        String paused = file("03-23 09:00");
        PATIENT.act(() -> deadlines().pause(LI, paused, Ground.INSPECTION)); // until Monday 30 March at most
        clock.move(at("03-24 18:01"));
        until(() -> standing(late).escalated().containsKey(Limit.PROMISED));
        assertThat(standing(late).escalated()).hasSize(1);

        engine.close();
        clock.move(at("03-30 18:01"));
        start("second"); // another node, rebuilt from the ledger
        until(() ->
                told(paused, "clock-lapsed") == 1 && standing(late).escalated().containsKey(Limit.STATUTORY));
        assertThat(told(late, "clock-escalated")).isEqualTo(2);
        assertThat(told(paused, "clock-escalated")).isZero();
        assertThat(standing(paused).state()).isEqualTo(State.ON_TIME);
        dated(paused, "03-31 18:00", "04-02 18:00");
    }

    private void aPositionConfinesTheListsAndTheActsOnAClock() {
        String number = file("04-01 09:00"); // in 650102
        clock.move(at("04-02 18:01"));
        Actor admin = of("p-admin", "city", Role.ADMINISTRATOR);
        // The operator role makes every case visible but grants no control over its clock.
        Actor chief = new Actor("p-chief", "amr", Set.of(Role.SUPERVISOR, Role.PROCESS_OPERATOR), Set.of("amr"));
        Duties duties = engine.workplace().duties();
        PATIENT.act(() -> duties.enrol(List.of(chief)));
        PATIENT.act(() -> duties.saveDepartment(admin, new Duties.Department("all", "amr", "All", Set.of())));
        for (String code : List.of("6501", "6531")) {
            Duties.Position position = new Duties.Position("in-" + code, "all", code, Set.of("amr"), Set.of(code));
            PATIENT.act(() -> duties.savePosition(admin, position));
        }

        Map.of("in-6531", true, "in-6501", false).forEach((position, onDuty) -> {
            PATIENT.act(() -> duties.place(admin, "p-chief", position, onDuty));
            assertThat(List.of(
                            deadlines().list(chief, Watch.LATE, 0, 25).total(),
                            deadlines().standing(chief, number).orElseThrow().powers()))
                    .containsExactly(0, new Deadlines.Powers(List.of(), false, false));
            refused("clock.other-office", () -> deadlines().extend(chief, number));
        });

        PATIENT.act(() -> duties.place(admin, "p-chief", "in-6501", true));
        assertThat(deadlines().list(chief, Watch.LATE, 0, 25).cases())
                .extracting(one -> one.summary().number())
                .contains(number);
        PATIENT.act(() -> deadlines().extend(chief, number));
    }

    private void aPauseDoesNotHideThatACaseIsLate() {
        String number = file("04-07 09:00");
        clock.move(at("04-09 10:00"));
        long late = countedLate();
        PATIENT.act(() -> deadlines().pause(LI, number, Ground.HEARING));
        assertThat(standing(number).state()).isEqualTo(State.PAUSED);
        assertThat(listed(Watch.LATE)).contains(number);
        assertThat(countedLate()).isEqualTo(late);
        Set<String> task = Set.of(task(LI, number).id());
        assertThat(engine.workplace().inboxes().rows(LI, task))
                .extracting(Inboxes.Row::urgency)
                .containsExactly(Inboxes.Urgency.OVERDUE);
    }

    private void aSupervisorOfAnotherDistrictHasNoneOfTheseCasesInTheirLists() {
        String number = file("04-13 09:00");
        clock.move(at("04-15 10:00"));
        Actor near = headOf("6501");
        Actor far = headOf("3101");
        refused("not-found", () -> deadlines().standing(far, number));
        for (Watch watch : Watch.values()) {
            assertThat(deadlines().list(far, watch, 0, 25).total()).isZero();
        }
        assertThat(deadlines().list(near, Watch.LATE, 0, 25).cases())
                .extracting(one -> one.summary().number())
                .contains(number);
    }

    private void aClockThatCannotBeReadKeepsNoOtherFromBeingEscalated() throws InterruptedException {
        String broken = file("04-16 09:00");
        String late = file("04-16 09:00");
        Transactions transactions = new Transactions(
                (ProcessEngineConfigurationImpl) engine.processEngine().getProcessEngineConfiguration());
        String damage = "update CH_clock set LIMITS_ = 'none', NEXT_AT_ = 1 where CASE_NUMBER_ = ?";
        PATIENT.act(() -> transactions.run(connection -> Sql.change(connection, damage, broken)));
        clock.move(at("04-17 18:01"));
        until(() -> standing(late).escalated().containsKey(Limit.PROMISED));
    }

    private static void suspend(String number, boolean suspended) {
        Actor operator = of("p-operator", "it", Role.PROCESS_OPERATOR);
        PATIENT.act(() ->
                engine.workplace().operations().suspend(operator, number, suspended, Operations.Ground.MAINTENANCE));
    }

    private static long countedLate() {
        return engine.workplace().statistics().open(HEAD).stream()
                .mapToLong(Statistics.Open::late)
                .sum();
    }

    private static Actor headOf(String district) {
        Actor administrator = of("p-admin", "office", Role.ADMINISTRATOR);
        Actor head = of("p-head-" + district, "amr", Role.SUPERVISOR);
        String code = "amr-" + district;
        Duties.Department department = new Duties.Department(code, "amr", "District", Set.of(district));
        Duties.Position position = new Duties.Position(code, code, "Head", Set.of("amr"), Set.of());
        Duties duties = engine.workplace().duties();
        PATIENT.act(() -> duties.enrol(List.of(head)));
        PATIENT.act(() -> duties.saveDepartment(administrator, department));
        PATIENT.act(() -> duties.savePosition(administrator, position));
        PATIENT.act(() -> duties.place(administrator, head.personId(), code, true));
        return head;
    }
}
