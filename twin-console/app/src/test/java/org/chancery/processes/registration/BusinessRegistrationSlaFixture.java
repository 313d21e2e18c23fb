package org.chancery.processes.registration;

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
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.WaitState;
import org.chancery.engine.api.sla.SlaService.Watchlist;
import org.chancery.engine.api.task.UserTaskService.Task;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Business registration on a real node. Time only moves forward, so each subclass is one test whose steps start in
 * March 2026.
 */
abstract class BusinessRegistrationSlaFixture {

    static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());
    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    static final Actor LI = actor("p-li", "amr", Role.CLERK);
    static final Actor WANG = actor("p-wang", "amr", Role.CLERK);
    static final Actor HEAD = actor("p-head", "amr", Role.SUPERVISOR);
    static final Duration TIMEOUT = Duration.ofSeconds(60);
    static final RetryingClient RETRY = new RetryingClient(TIMEOUT);

    static MovableClock clock;
    static EngineNode engine;

    private static Path data;
    private static InMemoryLedger ledger;
    private static InMemorySubjectKeyStore keys;
    private static int submitted;

    @BeforeAll
    static void open(@TempDir Path directory) {
        data = directory;
        clock = new MovableClock(at("03-02 08:00"));
        ledger = new InMemoryLedger();
        keys = new InMemorySubjectKeyStore();
        start("first");
        Map<String, Object> usual = ScenarioEngineFixture.defaultApplication();
        TestActors.verify(engine, FOUNDER, (String) usual.get("agentName"), (String) usual.get("agentId"));
    }

    static void start(String node) {
        LegalClock legal = TestCalendar.legalClock();
        engine = (EngineNode) EngineNode.start(
                new EngineConfig(
                                node,
                                DatabaseFixture.in(data.resolve(node)),
                                clock,
                                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal)),
                                StandardFieldChecks.all(clock, legal),
                                false)
                        .withTimers(TestTimers.FAST),
                ledger,
                keys);
    }

    @AfterAll
    static void assertConformantAndConsistent() {
        try (EngineNode node = engine) {
            ConformanceChecker checker = node.newConformanceChecker();
            List<ConformanceFinding> found = new ArrayList<>();
            for (long leaf = 0; leaf < node.ledger().head().size(); leaf++) {
                found.addAll(checker.check(leaf, node.ledger().record(leaf)));
            }
            assertThat(found).isEmpty();
            assertThat(node.audit(AUDITOR).differences()).isEmpty();
        }
    }

    /** Asserts the due dates of the case, its task and its two timers. */
    static void assertDueDates(String number, String promised, String statutory) {
        assertThat(slaStatus(number).promised()).isEqualTo(at(promised));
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

    static String submit(String when) {
        clock.move(at(when));
        Map<String, Object> form = new HashMap<>(ScenarioEngineFixture.defaultApplication());
        String mark = "-" + ++submitted;
        List.of("companyName", "address").forEach(field -> form.put(field, form.get(field) + mark));
        return RETRY.call(() -> engine.cases().start(FOUNDER, "est", form, "key" + mark));
    }

    static void rejectApplication(String number) {
        complete(number, Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "申请违反法律规定"));
    }

    static void complete(String number, Map<String, Object> values) {
        Task task = task(LI, number);
        if (task.assignee().isEmpty()) {
            RETRY.run(() -> engine.tasks().claim(LI, task.id()));
        }
        RETRY.complete(engine.tasks(), LI, task.id(), values);
    }

    static void assertRejected(String code, Runnable action) {
        assertThatThrownBy(() -> RETRY.run(action))
                .isInstanceOfSatisfying(
                        EngineException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(code));
    }

    static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("time spent waiting").isLessThan(end);
            Thread.sleep(100);
        }
    }

    static long countTransitions(String number, String transition) {
        return engine.cases().auditTrail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals(transition))
                .count();
    }

    static List<String> watchlist(Watchlist watch) {
        return sla().list(HEAD, watch, 0, 25).cases().stream()
                .map(one -> one.summary().number())
                .toList();
    }

    static Task task(Actor clerk, String number) {
        return engine.tasks().inbox(clerk, number).getFirst();
    }

    static SlaStatus slaStatus(String number) {
        return sla().status(FOUNDER, number).orElseThrow();
    }

    static WaitState waiting(String number) {
        return sla().waitState(FOUNDER, number).orElseThrow();
    }

    static SlaService sla() {
        return engine.sla();
    }

    static Actor actor(String person, String organisation, Role role) {
        return new Actor(person, organisation, Set.of(role), Set.of(organisation));
    }

    static Instant at(String moment) {
        return LocalDateTime.parse("2026-" + moment.replace(' ', 'T'))
                .atZone(LegalClock.SHANGHAI)
                .toInstant();
    }
}
