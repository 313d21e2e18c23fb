package org.chancery.processes.est;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits.Ground;
import org.junit.jupiter.api.Test;

/** Tests pausing, resuming and extending the legal clock of business registration: permissions and effects. */
class EstClockIT extends OnAClockedOffice {

    /** The steps share one node and its clock, which only moves forward. */
    @Test
    void clocksArePausedResumedAndExtended() throws Exception {
        tasksAndTimersMoveWithTheClock();
        nobodyElseActsOnTheClockAndNobodyWithoutAGround();
        ofTwoWhoPauseAtOnceOneDoes();
        tasksThatOpenWhileSomebodyPausesGetTheNewDate();
    }

    private void tasksAndTimersMoveWithTheClock() {
        String number = file("03-09 09:00");
        dated(number, "03-10 18:00", "03-12 18:00");
        clock.move(at("03-10 10:00"));
        PATIENT.act(() -> deadlines().pause(LI, number, Ground.INSPECTION)); // until Tuesday 17 March at most
        dated(number, "03-18 18:00", "03-20 18:00");
        clock.move(at("03-12 10:00"));
        assertThat(standing(number).state()).isEqualTo(State.PAUSED);
        PATIENT.act(() -> deadlines().resume(WANG, number));
        dated(number, "03-12 18:00", "03-16 18:00");
        PATIENT.act(() -> deadlines().extend(HEAD, number));
        dated(number, "03-12 18:00", "03-19 18:00");

        complete(number, Map.of("registrarDecision", "grant"));
        Actor tax = of("p-tax", "tax", Role.CLERK);
        assertThat(task(tax, number).due()).contains(at("03-12 18:00"));
        assertThat(waiting(number).others()).isEqualTo(5);
        refused("clock.other-office", () -> deadlines().pause(tax, number, Ground.HEARING));
        PATIENT.act(() -> deadlines().pause(LI, number, Ground.SUPPLEMENT)); // until Thursday 19 March at most
        assertThat(task(tax, number).due()).contains(at("03-20 18:00"));
        assertThat(told(number, "clock-paused")).isEqualTo(2);
    }

    private void nobodyElseActsOnTheClockAndNobodyWithoutAGround() {
        String number = file("03-13 09:00");
        refused("clock.other-office", () -> deadlines().pause(FOUNDER, number, Ground.HEARING));
        refused(
                "clock.other-office",
                () -> deadlines().pause(of("p-a", "amr", Role.ADMINISTRATOR), number, Ground.HEARING));
        refused("clock.own-case", () -> deadlines().pause(of("p-founder", "amr", Role.CLERK), number, Ground.HEARING));
        refused("not-found", () -> deadlines().standing(of("p-tax", "tax", Role.CLERK), number));
        refused("not-found", () -> deadlines().waiting(of("p-other", "public", Role.APPLICANT), number));
        refused("clock.ground", () -> deadlines().pause(LI, number, null));
        refused("clock.ground", () -> deadlines().pause(LI, number, Ground.TENDER));
        refused("clock.running", () -> deadlines().resume(LI, number));
        refused("clock.supervisors-extend", () -> deadlines().extend(LI, number));
        assertThat(standing(number).powers()).isEqualTo(new Deadlines.Powers(List.of(), false, false));
        PATIENT.act(() -> deadlines().pause(LI, number, Ground.HEARING));
        refused("clock.other-office", () -> deadlines().resume(FOUNDER, number));
        PATIENT.act(() -> deadlines().resume(LI, number));
        refused("clock.ground-used", () -> deadlines().pause(LI, number, Ground.HEARING));
        PATIENT.act(() -> deadlines().extend(HEAD, number));
        refused("clock.extended", () -> deadlines().extend(HEAD, number));
        String other = file("03-13 09:30");
        clock.move(at("03-18 18:01"));
        refused("clock.over", () -> deadlines().pause(LI, other, Ground.HEARING));
        refused("clock.over", () -> deadlines().extend(HEAD, other));
    }

    private void ofTwoWhoPauseAtOnceOneDoes() throws Exception {
        String number = file("03-19 09:00");
        assertThat(race(
                        () -> deadlines().pause(LI, number, Ground.HEARING),
                        () -> deadlines().pause(WANG, number, Ground.INSPECTION)))
                .containsExactlyInAnyOrder("", "clock.paused");
        assertThat(told(number, "clock-paused")).isEqualTo(1);
    }

    private void tasksThatOpenWhileSomebodyPausesGetTheNewDate() throws Exception {
        for (int round = 0; round < 3; round++) {
            String number = file("03-19 10:00");
            String register = task(LI, number).id();
            PATIENT.act(() -> engine.tasks().claim(LI, register));
            assertThat(race(
                            () -> PATIENT.complete(engine.tasks(), LI, register, Map.of("registrarDecision", "grant")),
                            () -> deadlines().pause(WANG, number, Ground.HEARING)))
                    .containsOnly("");
            assertThat(task(of("p-tax", "tax", Role.CLERK), number).due())
                    .contains(standing(number).promised());
        }
    }

    /** Runs both actions concurrently and returns each rejection code, or an empty string on success. */
    private static List<String> race(Runnable one, Runnable other) throws Exception {
        CyclicBarrier start = new CyclicBarrier(2);
        List<Callable<String>> both = List.of(one, other).stream()
                .<Callable<String>>map(act -> () -> {
                    start.await();
                    try {
                        PATIENT.act(act);
                        return "";
                    } catch (EngineException refusal) {
                        return refusal.code();
                    }
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<String>> ends = threads.invokeAll(both);
            return List.of(ends.get(0).get(), ends.get(1).get());
        }
    }
}
