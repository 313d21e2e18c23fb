package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.SevenDayCalendar;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** A real engine with scripted users and a clock that jumps from one action to the next. */
final class SubsidyFixture implements AutoCloseable {

    static final Actor APPLICANT = new Actor("p-applicant", "public", Set.of(Role.APPLICANT), Set.of());
    static final Actor CLERK = new Actor("p-clerk", "amr", Set.of(Role.CLERK), Set.of("amr"));
    static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Role.ANALYST), Set.of());
    static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());

    /** Unlike the template's limits, these can be paused and extended. */
    private static final SlaPolicy CUSTOM_POLICY = new SlaPolicy(
            "amr",
            SlaPolicy.Days.working(2),
            SlaPolicy.Days.working(5),
            3,
            1,
            Map.of(SlaPolicy.PauseReason.HEARING, SlaPolicy.Days.working(9)));

    /** @param minutes the response time of each element */
    record Script(int amount, int income, String finding, boolean bounces, Map<String, Integer> minutes) {

        static Script of(int amount, String finding, int inspectionHours) {
            return new Script(
                    amount,
                    4711,
                    finding,
                    false,
                    Map.of("inspect", 60 * inspectionHours, "pay", 120, "enter", 180, "await", 60));
        }

        /** Creates a random script. No two events share a minute, since their order would be undefined. */
        static Script random(Random random) {
            return new Script(
                    random.nextInt(4_000),
                    random.nextInt(90_000),
                    random.nextInt(4) == 0 ? "bad" : "good",
                    random.nextInt(6) == 0,
                    Map.of(
                            "inspect", 60 * random.nextInt(100) + 7,
                            "pay", 60 * random.nextInt(30) + 11,
                            "enter", 60 * random.nextInt(30) + 13,
                            "await", 60 * random.nextInt(45) + 17,
                            "countersign", 240));
        }
    }

    private record ScheduledAction(Instant at, Runnable action) {}

    final EngineNode engine;
    final InMemoryLedger ledger = new InMemoryLedger();
    private final EngineConfig.Database database;
    private volatile Instant now = Instant.parse("2026-03-02T00:00:00Z");

    SubsidyFixture(Path directory) {
        database = new EngineConfig.Database.H2(directory);
        Map<String, ServiceTaskHandler> handlers = Map.of(
                "drop", context -> context.setStatus(CaseService.Status.WITHDRAWN),
                "startOwnClock", context -> context.startClock(CUSTOM_POLICY));
        ServiceBundle bundle = new ServiceBundle(
                SubsidyModels.KEY,
                SubsidyModels.FILES.resources(),
                handlers,
                Optional.of(new SevenDayCalendar(ZoneOffset.UTC)));
        engine = (EngineNode) EngineNode.start(
                new EngineConfig("engine-1", database, new ManualClock(), List.of(bundle), Map.of(), false),
                ledger,
                new InMemorySubjectKeyStore());
    }

    /** Deploys directly, as the node does; deployment permissions are not under test. */
    void deploy(ModelFiles files) {
        now = now.plusSeconds(1);
        var deployment = operaton().getRepositoryService().createDeployment().name(SubsidyModels.KEY);
        files.texts().forEach(deployment::addString);
        deployment.deploy();
    }

    ProcessEngine operaton() {
        return engine.processEngine();
    }

    TransactionRunner transactions() {
        return new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    PrivatePart decrypt(Leaf leaf) {
        try (Connection connection = directConnection()) {
            return PrivatePart.decode(
                    ledger.cipher().decrypt(leaf.id(), leaf.privatePart()), GatedSchema.load(connection));
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    void executeBypassingGate(String update) throws SQLException {
        try (Connection connection = directConnection();
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(update)).isOne();
        }
    }

    private Connection directConnection() throws SQLException {
        return DatabaseFixture.connect(database);
    }

    Instant now() {
        return now;
    }

    void advanceClock(Duration time) {
        now = now.plus(time);
    }

    /** Submits an application at 09:00 the next day. */
    String submit(Script script) {
        now = now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(33));
        return engine.cases()
                .start(
                        APPLICANT,
                        SubsidyModels.KEY,
                        Map.of("amount", script.amount(), "income", script.income()),
                        UUID.randomUUID().toString());
    }

    String runCase(Script script) {
        String number = submit(script);
        finish(number, script);
        return number;
    }

    String instance(String number) {
        return operaton()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
    }

    /** Runs the case to its end. Steps that are already waiting are timed from now. */
    void finish(String number, Script script) {
        String instance = instance(number);
        Map<String, Instant> since = new HashMap<>();
        for (List<ScheduledAction> actions = pendingActions(instance, script, since);
                !actions.isEmpty();
                actions = pendingActions(instance, script, since)) {
            ScheduledAction next = Collections.min(actions, Comparator.comparing(ScheduledAction::at));
            now = next.at().isAfter(now) ? next.at() : now;
            next.action().run();
        }
    }

    private List<ScheduledAction> pendingActions(String instance, Script script, Map<String, Instant> since) {
        List<ScheduledAction> actions = new ArrayList<>();
        var jobs = operaton().getManagementService();
        jobs.createJobQuery()
                .processInstanceId(instance)
                .list()
                .forEach(job -> actions.add(
                        new ScheduledAction(job.getDuedate().toInstant(), () -> jobs.executeJob(job.getId()))));
        Map<String, Runnable> waiting = new HashMap<>();
        operaton()
                .getTaskService()
                .createTaskQuery()
                .processInstanceId(instance)
                .list()
                .forEach(task -> waiting.put(task.getTaskDefinitionKey(), () -> {
                    engine.tasks().claim(CLERK, task.getId());
                    boolean inspects = task.getTaskDefinitionKey().equals("inspect");
                    engine.tasks()
                            .complete(CLERK, task.getId(), inspects ? Map.of("finding", script.finding()) : Map.of());
                }));
        var workers = operaton().getExternalTaskService();
        workers.createExternalTaskQuery()
                .processInstanceId(instance)
                .list()
                .forEach(task -> waiting.put("pay", () -> {
                    workers.lock(task.getId(), "worker", 60_000);
                    if (script.bounces()) {
                        workers.handleBpmnError(task.getId(), "worker", "bounce");
                    } else {
                        workers.complete(task.getId(), "worker");
                    }
                }));
        var runtime = operaton().getRuntimeService();
        runtime.createEventSubscriptionQuery()
                .processInstanceId(instance)
                .list()
                .forEach(message ->
                        waiting.put("await", () -> runtime.messageEventReceived("receipt", message.getExecutionId())));
        waiting.forEach((element, act) -> actions.add(new ScheduledAction(
                since.computeIfAbsent(element, first -> now)
                        .plus(Duration.ofMinutes(script.minutes().get(element))),
                act)));
        return actions;
    }

    BacktestService backtests() {
        return engine.service(BacktestService.class);
    }

    /** Backtests the cases submitted since the given time, including open ones, and waits for the result. */
    BacktestService.Run backtest(ModelFiles files, Instant since) {
        BacktestService.Run run = awaitFinished(
                backtests().start(ANALYST, new BacktestService.Request(SubsidyModels.KEY, files, since, 1_000, true)));
        assertThat(run.state()).isEqualTo(BacktestService.State.FINISHED);
        return run;
    }

    BacktestService.Run awaitFinished(String run) {
        long end = System.nanoTime() + Duration.ofSeconds(120).toNanos();
        while (backtests().get(ANALYST, run).state() == BacktestService.State.RUNNING) {
            assertThat(System.nanoTime()).as("time spent waiting").isLessThan(end);
            LockSupport.parkNanos(5_000_000);
        }
        return backtests().get(ANALYST, run);
    }

    @Override
    public void close() {
        engine.close();
    }

    private final class ManualClock extends Clock {
        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("this clock speaks UTC");
        }
    }
}
