package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.sla.SlaPolicy.PauseReason;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.State;
import org.junit.jupiter.api.Test;

/** Tests pausing, resuming and extending the legal clock of business registration: permissions and effects. */
class BusinessRegistrationSlaIT extends BusinessRegistrationSlaFixture {

    /** The steps share one node and its clock, which only moves forward. */
    @Test
    void clocksArePausedResumedAndExtended() throws Exception {
        assertDueDatesFollowClock();
        assertClockChangesNeedPermissionAndReason();
        assertOneConcurrentPauseSucceeds();
        assertTasksCreatedDuringPauseGetNewDate();
    }

    private void assertDueDatesFollowClock() {
        String number = submit("03-09 09:00");
        assertDueDates(number, "03-10 18:00", "03-12 18:00");
        clock.move(at("03-10 10:00"));
        RETRY.run(() -> sla().pause(LI, number, PauseReason.INSPECTION)); // until Tuesday 17 March at most
        assertDueDates(number, "03-18 18:00", "03-20 18:00");
        clock.move(at("03-12 10:00"));
        assertThat(slaStatus(number).state()).isEqualTo(State.PAUSED);
        RETRY.run(() -> sla().resume(WANG, number));
        assertDueDates(number, "03-12 18:00", "03-16 18:00");
        RETRY.run(() -> sla().extend(HEAD, number));
        assertDueDates(number, "03-12 18:00", "03-19 18:00");

        complete(number, Map.of("registrarDecision", "grant"));
        Actor tax = actor("p-tax", "tax", Role.CLERK);
        assertThat(task(tax, number).due()).contains(at("03-12 18:00"));
        assertThat(waiting(number).others()).isEqualTo(5);
        assertRejected("clock.other-office", () -> sla().pause(tax, number, PauseReason.HEARING));
        RETRY.run(() -> sla().pause(LI, number, PauseReason.SUPPLEMENT)); // until Thursday 19 March at most
        assertThat(task(tax, number).due()).contains(at("03-20 18:00"));
        assertThat(countTransitions(number, "clock-paused")).isEqualTo(2);
    }

    private void assertClockChangesNeedPermissionAndReason() {
        String number = submit("03-13 09:00");
        assertRejected("clock.other-office", () -> sla().pause(FOUNDER, number, PauseReason.HEARING));
        assertRejected(
                "clock.other-office",
                () -> sla().pause(actor("p-a", "amr", Role.ADMINISTRATOR), number, PauseReason.HEARING));
        assertRejected(
                "clock.own-case",
                () -> sla().pause(actor("p-founder", "amr", Role.CLERK), number, PauseReason.HEARING));
        assertRejected("not-found", () -> sla().status(actor("p-tax", "tax", Role.CLERK), number));
        assertRejected("not-found", () -> sla().waitState(actor("p-other", "public", Role.APPLICANT), number));
        assertRejected("clock.invalid-reason", () -> sla().pause(LI, number, null));
        assertRejected("clock.invalid-reason", () -> sla().pause(LI, number, PauseReason.TENDER));
        assertRejected("clock.running", () -> sla().resume(LI, number));
        assertRejected("clock.supervisors-extend", () -> sla().extend(LI, number));
        assertThat(slaStatus(number).allowedActions())
                .isEqualTo(new SlaService.AllowedActions(List.of(), false, false));
        RETRY.run(() -> sla().pause(LI, number, PauseReason.HEARING));
        assertRejected("clock.other-office", () -> sla().resume(FOUNDER, number));
        RETRY.run(() -> sla().resume(LI, number));
        assertRejected("clock.reason-used", () -> sla().pause(LI, number, PauseReason.HEARING));
        RETRY.run(() -> sla().extend(HEAD, number));
        assertRejected("clock.extended", () -> sla().extend(HEAD, number));
        String other = submit("03-13 09:30");
        clock.move(at("03-18 18:01"));
        assertRejected("clock.over", () -> sla().pause(LI, other, PauseReason.HEARING));
        assertRejected("clock.over", () -> sla().extend(HEAD, other));
    }

    private void assertOneConcurrentPauseSucceeds() throws Exception {
        String number = submit("03-19 09:00");
        assertThat(race(
                        () -> sla().pause(LI, number, PauseReason.HEARING),
                        () -> sla().pause(WANG, number, PauseReason.INSPECTION)))
                .containsExactlyInAnyOrder("", "clock.paused");
        assertThat(countTransitions(number, "clock-paused")).isEqualTo(1);
    }

    private void assertTasksCreatedDuringPauseGetNewDate() throws Exception {
        for (int round = 0; round < 3; round++) {
            String number = submit("03-19 10:00");
            String register = task(LI, number).id();
            RETRY.run(() -> engine.tasks().claim(LI, register));
            assertThat(race(
                            () -> RETRY.complete(engine.tasks(), LI, register, Map.of("registrarDecision", "grant")),
                            () -> sla().pause(WANG, number, PauseReason.HEARING)))
                    .containsOnly("");
            assertThat(task(actor("p-tax", "tax", Role.CLERK), number).due())
                    .contains(slaStatus(number).promised());
        }
    }

    /** Runs both actions concurrently and returns each rejection code, or an empty string on success. */
    private static List<String> race(Runnable one, Runnable other) throws Exception {
        CyclicBarrier start = new CyclicBarrier(2);
        List<Callable<String>> both = List.of(one, other).stream()
                .<Callable<String>>map(action -> () -> {
                    start.await();
                    try {
                        RETRY.run(action);
                        return "";
                    } catch (EngineException rejection) {
                        return rejection.code();
                    }
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<String>> ends = threads.invokeAll(both);
            return List.of(ends.get(0).get(), ends.get(1).get());
        }
    }
}
