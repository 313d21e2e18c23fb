package org.chancery.processes.est;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Cases;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.Waiting;
import org.chancery.engine.Deadlines.Watch;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Limits;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Tasks.Task;
import org.chancery.engine.Work;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.Insistence;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TestTimers;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.processes.scenario.EngineOffice;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Business registration on a real node. Time only moves forward, so each subclass is one test whose steps start in
 * March 2026.
 */
abstract class OnAClockedOffice {

    static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());
    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    static final Actor LI = of("p-li", "amr", Role.CLERK);
    static final Actor WANG = of("p-wang", "amr", Role.CLERK);
    static final Actor HEAD = of("p-head", "amr", Role.SUPERVISOR);
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Insistence PATIENT = new Insistence(PATIENCE);

    static MovableClock clock;
    static EngineNode engine;

    private static Path data;
    private static InMemoryLedger ledger;
    private static KeysInMemory keys;
    private static int filed;

    @BeforeAll
    static void open(@TempDir Path folder) {
        data = folder;
        clock = new MovableClock(at("03-02 08:00"));
        ledger = new InMemoryLedger();
        keys = new KeysInMemory();
        start("first");
    }

    static void start(String node) {
        LegalClock legal = TestCalendar.legalClock();
        engine = (EngineNode) EngineNode.start(
                new EngineConfig(
                                node,
                                TrialDatabase.in(data.resolve(node)),
                                clock,
                                List.of(EstService.bundle(legal)),
                                EstChecks.all(clock, legal),
                                false)
                        .withTimers(TestTimers.FAST),
                ledger,
                keys);
    }

    @AfterAll
    static void allIsLawfulAndRecorded() {
        try (EngineNode node = engine) {
            Judge judge = node.judge();
            List<Judgement> found = new ArrayList<>();
            for (long leaf = 0; leaf < node.ledger().head().size(); leaf++) {
                found.addAll(judge.judge(leaf, node.ledger().leaf(leaf).publicPart()));
            }
            assertThat(found).isEmpty();
            assertThat(node.audit(AUDITOR).differences()).isEmpty();
        }
    }

    /** Asserts the due dates of the case, its task and its two timers. */
    static void dated(String number, String promised, String statutory) {
        assertThat(standing(number).promised()).isEqualTo(at(promised));
        assertThat(engine.cases().view(FOUNDER, number).summary().statutory()).contains(at(statutory));
        assertThat(task(LI, number).due()).contains(at(promised));
        String process = engine.processEngine()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        assertThat(engine.processEngine()
                        .getManagementService()
                        .createJobQuery()
                        .processInstanceId(process)
                        .list())
                .extracting(job -> job.getDuedate().toInstant())
                .containsExactlyInAnyOrder(at(promised), at(statutory));
    }

    static String file(String when) {
        clock.move(at(when));
        Map<String, Object> form = new HashMap<>(EngineOffice.usual());
        String mark = "-" + ++filed;
        List.of("companyName", "address").forEach(field -> form.put(field, form.get(field) + mark));
        return PATIENT.on(() -> engine.cases().start(FOUNDER, EstService.KEY, form, "key" + mark));
    }

    static void refuse(String number) {
        complete(number, Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "申请违反法律规定"));
    }

    static void complete(String number, Map<String, Object> values) {
        Task task = task(LI, number);
        if (task.assignee().isEmpty()) {
            PATIENT.act(() -> engine.tasks().claim(LI, task.id()));
        }
        PATIENT.complete(engine.tasks(), LI, task.id(), values);
    }

    static void refused(String code, Runnable act) {
        assertThatThrownBy(() -> PATIENT.act(act))
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    static void until(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("time spent waiting").isLessThan(end);
            Thread.sleep(100);
        }
    }

    static long told(String number, String transition) {
        return engine.cases().trail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals(transition))
                .count();
    }

    static List<String> listed(Watch watch) {
        return deadlines().list(HEAD, watch, 0, 25).cases().stream()
                .map(one -> one.summary().number())
                .toList();
    }

    static Task task(Actor clerk, String number) {
        return engine.tasks().inbox(clerk, number).getFirst();
    }

    static Standing standing(String number) {
        return deadlines().standing(FOUNDER, number).orElseThrow();
    }

    static Waiting waiting(String number) {
        return deadlines().waiting(FOUNDER, number).orElseThrow();
    }

    static Deadlines deadlines() {
        return engine.workplace().deadlines();
    }

    static Actor of(String person, String organisation, Role role) {
        return new Actor(person, organisation, Set.of(role), Set.of(organisation));
    }

    static Instant at(String moment) {
        return LocalDateTime.parse("2026-" + moment.replace(' ', 'T'))
                .atZone(LegalClock.SHANGHAI)
                .toInstant();
    }
}
