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
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.Deadlines.Waiting;
import org.chancery.engine.Deadlines.Waiting.Reason;
import org.chancery.engine.Deadlines.Watch;
import org.chancery.engine.Duties;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Limits.Ground;
import org.chancery.engine.Statistics;
import org.chancery.engine.Tasks.Task;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.trial.Insistence;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.Scenario;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** The clock of P01 on a real node. Time only goes forward, so the tests follow each other from March 2026 on. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EstClockIT {

    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    private static final Actor LI = of("p-li", "amr", Role.CLERK);
    private static final Actor WANG = of("p-wang", "amr", Role.CLERK);
    private static final Actor HEAD = of("p-head", "amr", Role.SUPERVISOR);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Insistence PATIENT = new Insistence(PATIENCE);
    private static final MovableClock CLOCK = new MovableClock(at("03-02 08:00"));

    @TempDir
    static Path data;

    private static Quorum quorum;
    private static EngineNode engine;
    private static int filed;

    @BeforeAll
    static void open() {
        quorum = Quorum.start(QuorumConfig.singleMachine("clock.example/main", data));
        start("first");
    }

    private static void start(String node) {
        LegalClock legal = LegalClock.china();
        engine = (EngineNode) EngineNode.start(
                new EngineConfig(
                        node,
                        TrialDatabase.in(data.resolve(node)),
                        CLOCK,
                        List.of(EstService.bundle(legal)),
                        EstChecks.all(CLOCK, legal),
                        false),
                quorum.ledger(),
                quorum.personKeys());
    }

    @AfterAll
    static void allIsLawfulAndRecorded() {
        try (Quorum voters = quorum;
                EngineNode node = engine) {
            Judge judge = node.judge();
            List<Judgement> found = new ArrayList<>();
            for (long leaf = 0; leaf < node.ledger().head().size(); leaf++) {
                found.addAll(judge.judge(leaf, node.ledger().leaf(leaf).publicPart()));
            }
            assertThat(found).isEmpty();
            assertThat(node.audit(AUDITOR).differences()).isEmpty();
        }
    }

    @Test
    @Order(1)
    void aCaseSaysWhatItWaitsForAndSupervisorsSeeWhatIsLate() {
        String first = file("03-02 09:00");
        String second = file("03-02 09:05");
        String third = file("03-02 09:10");
        assertThat(waiting(third))
                .extracting(Waiting::reason, Waiting::element, Waiting::group, Waiting::ahead, Waiting::others)
                .containsExactly(Reason.QUEUE, "register", "amr", 2, 0);
        PATIENT.act(() -> engine.tasks().claim(LI, task(LI, first).id()));
        assertThat(waiting(first).reason()).isEqualTo(Reason.IN_HAND);
        assertThat(waiting(third).ahead()).isEqualTo(1);
        assertThat(listed(Watch.AT_RISK)).isEmpty();

        CLOCK.move(at("03-03 08:00"));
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

        CLOCK.move(at("03-03 18:01"));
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

    @Test
    @Order(2)
    void tasksAndTimersMoveWithTheClock() {
        String number = file("03-09 09:00");
        dated(number, "03-10 18:00", "03-12 18:00");
        CLOCK.move(at("03-10 10:00"));
        PATIENT.act(() -> deadlines().pause(LI, number, Ground.INSPECTION)); // until Tuesday 17 March at most
        dated(number, "03-18 18:00", "03-20 18:00");
        CLOCK.move(at("03-12 10:00"));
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

    @Test
    @Order(3)
    void nobodyElseActsOnTheClockAndNobodyWithoutAGround() {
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
        CLOCK.move(at("03-18 18:01"));
        refused("clock.over", () -> deadlines().pause(LI, other, Ground.HEARING));
        refused("clock.over", () -> deadlines().extend(HEAD, other));
    }

    @Test
    @Order(4)
    void ofTwoWhoPauseAtOnceOneDoes() throws Exception {
        String number = file("03-19 09:00");
        assertThat(race(
                        () -> deadlines().pause(LI, number, Ground.HEARING),
                        () -> deadlines().pause(WANG, number, Ground.INSPECTION)))
                .containsExactlyInAnyOrder("", "clock.paused");
        assertThat(told(number, "clock-paused")).isEqualTo(1);
    }

    @Test
    @Order(5)
    void tasksThatOpenWhileSomebodyPausesGetTheNewDate() throws Exception {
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

    @Test
    @Order(6)
    void eachLimitIsEscalatedOnceWhoeverLeadsAndAPauseEndsByItself() throws InterruptedException {
        String late = file("03-23 09:00");
        String paused = file("03-23 09:00");
        PATIENT.act(() -> deadlines().pause(LI, paused, Ground.INSPECTION)); // until Monday 30 March at most
        CLOCK.move(at("03-24 18:01"));
        until(() -> standing(late).escalated().containsKey(Limit.PROMISED));
        assertThat(standing(late).escalated()).hasSize(1);

        engine.close();
        CLOCK.move(at("03-30 18:01"));
        start("second"); // another node, which knows what the ledger knows
        until(() ->
                told(paused, "clock-lapsed") == 1 && standing(late).escalated().containsKey(Limit.STATUTORY));
        assertThat(told(late, "clock-escalated")).isEqualTo(2);
        assertThat(told(paused, "clock-escalated")).isZero();
        assertThat(standing(paused).state()).isEqualTo(State.ON_TIME);
        dated(paused, "03-31 18:00", "04-02 18:00");
    }

    @Test
    @Order(7)
    void aPositionConfinesTheListsAndTheActsOnAClock() {
        String number = file("04-01 09:00"); // in 650102
        CLOCK.move(at("04-02 18:01"));
        Actor admin = of("p-admin", "city", Role.ADMINISTRATOR);
        // As an operator they see every case, which gives no say in any.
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

    @Test
    @Order(8)
    void aPauseDoesNotHideThatACaseIsLate() {
        String number = file("04-07 09:00");
        CLOCK.move(at("04-09 10:00"));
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

    @Test
    @Order(9)
    void aSupervisorOfAnotherDistrictHasNoneOfTheseCasesInTheirLists() {
        String number = file("04-13 09:00");
        CLOCK.move(at("04-15 10:00"));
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

    @Test
    @Order(10)
    void aClockThatCannotBeReadKeepsNoOtherFromBeingEscalated() throws InterruptedException {
        String broken = file("04-16 09:00");
        String late = file("04-16 09:00");
        Transactions transactions = new Transactions(
                (ProcessEngineConfigurationImpl) engine.processEngine().getProcessEngineConfiguration());
        String damage = "update CH_CLOCK set LIMITS_ = 'none', NEXT_AT_ = 1 where CASE_NUMBER_ = ?";
        PATIENT.act(() -> transactions.run(connection -> Sql.change(connection, damage, broken)));
        CLOCK.move(at("04-17 18:01"));
        until(() -> standing(late).escalated().containsKey(Limit.PROMISED));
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

    /** The case, its task and its two timers have these dates. */
    private static void dated(String number, String promised, String statutory) {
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

    /** The code of each one's refusal; empty if it was done. */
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

    private static String file(String when) {
        CLOCK.move(at(when));
        Map<String, Object> form =
                new HashMap<>(Scenario.read(Path.of("src/test/resources/scenarios/est/application.values"))
                        .steps()
                        .getFirst()
                        .values());
        String mark = "-" + ++filed;
        List.of("companyName", "address").forEach(field -> form.put(field, form.get(field) + mark));
        return PATIENT.on(() -> engine.cases().start(FOUNDER, EstService.KEY, form, "key" + mark));
    }

    private static void refuse(String number) {
        complete(number, Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "申请违反法律规定"));
    }

    private static void complete(String number, Map<String, Object> values) {
        Task task = task(LI, number);
        if (task.assignee().isEmpty()) {
            PATIENT.act(() -> engine.tasks().claim(LI, task.id()));
        }
        PATIENT.complete(engine.tasks(), LI, task.id(), values);
    }

    private static void refused(String code, Runnable act) {
        assertThatThrownBy(() -> PATIENT.act(act))
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private static void until(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("time spent waiting").isLessThan(end);
            Thread.sleep(100);
        }
    }

    private static long told(String number, String transition) {
        return engine.cases().trail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals(transition))
                .count();
    }

    private static List<String> listed(Watch watch) {
        return deadlines().list(HEAD, watch, 0, 25).cases().stream()
                .map(one -> one.summary().number())
                .toList();
    }

    private static Task task(Actor clerk, String number) {
        return engine.tasks().inbox(clerk, number).getFirst();
    }

    private static Standing standing(String number) {
        return deadlines().standing(FOUNDER, number).orElseThrow();
    }

    private static Waiting waiting(String number) {
        return deadlines().waiting(FOUNDER, number).orElseThrow();
    }

    private static Deadlines deadlines() {
        return engine.workplace().deadlines();
    }

    private static Actor of(String person, String organisation, Role role) {
        return new Actor(person, organisation, Set.of(role), Set.of(organisation));
    }

    private static Instant at(String moment) {
        return LocalDateTime.parse("2026-" + moment.replace(' ', 'T'))
                .atZone(LegalClock.SHANGHAI)
                .toInstant();
    }
}
