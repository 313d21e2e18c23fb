package org.chancery.features.reports.api;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.RelocationServiceFixture.RETRY;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.RelocationServiceFixture;
import org.chancery.engine.StatisticsModels;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.CurrentLoad;
import org.chancery.features.reports.api.StatisticsService.OpenCases;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.Step;
import org.chancery.features.reports.api.StatisticsService.TargetStatus;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/** Tests statistics over cases with known durations in two shards. Each test uses its own period. */
@EachDatabase
class StatisticsServiceTest {

    private static final String WEST = "6501";
    private static final String EAST = "3101";
    private static final Actor OPERATOR = TestActors.person("p-operator", "it", Role.PROCESS_OPERATOR);
    private static final Actor TAX_HEAD = TestActors.person("p-head", "tax", Role.SUPERVISOR, "tax");

    private static final StatisticsModels.ManualClock TIME = new StatisticsModels.ManualClock();
    private static ShardedEngine engine;
    private static StatisticsService statistics;
    private static String model;
    private Instant periodStart;

    @BeforeAll
    static void start(@TempDir Path directory) {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySideLedgers());
        EngineConfig config = new EngineConfig(
                "engine-1", DatabaseFixture.in(directory), TIME, List.of(StatisticsModels.bundle()), Map.of(), false);
        engine = ShardedEngine.start(config, main, new InMemorySubjectKeyStore());
        engine.shards().add(ADMIN, "east", Set.of("31"));
        RETRY.call(() -> engine.shards().engine("east"));
        statistics = engine.service(StatisticsService.class);
        model = engine.models().versions().getFirst().sha256();
    }

    @AfterAll
    static void stop() {
        try (ShardedEngine stopping = engine) {
            stopping.shards()
                    .all()
                    .forEach(shard -> LicenceNodeFixture.assertMatchesLedger(
                            shard.engine().orElseThrow()));
        } finally {
            ClockUtil.reset();
        }
    }

    @BeforeEach
    void startPeriod() {
        TIME.advance(Duration.ofDays(1));
        periodStart = TIME.instant();
    }

    @Test
    void eachStepIsComparedWithItsOwnTarget() {
        runPermitCase(WEST, ofHours(2), ofHours(9));
        runPermitCase(EAST, ofHours(3), ofHours(10));
        runPermitCase(EAST, ofMinutes(5), ofHours(8));

        assertThat(step("check").status()).isEqualTo(TargetStatus.OVER);
        assertThat(step("check").overTarget()).isEqualTo(2);
        assertThat(step("tax").completed().percentile(50)).contains(ofHours(9));
        assertThat(step("tax").status()).isEqualTo(TargetStatus.WITHIN);
        assertThat(step("inspect").status()).isEqualTo(TargetStatus.NOT_ASSESSED);
        assertThat(step("inspect").interrupted()).isEqualTo(3);
        assertThat(step("inspect").completed().count()).isZero();
        assertThat(step("done").completed().count()).isEqualTo(3);
    }

    @Test
    void medianIsComparedWithTheTargetToTheMillisecond() {
        runPermitCase(WEST, ofHours(1), Duration.ZERO);
        runPermitCase(EAST, ofHours(1).plusMillis(1), Duration.ZERO);
        assertThat(step("check").status()).isEqualTo(TargetStatus.SOMETIMES_OVER);
        assertThat(step("check").completed().percentile(50)).contains(ofHours(1));

        runPermitCase(WEST, ofHours(1).plusMillis(1), Duration.ZERO);
        assertThat(step("check").status()).isEqualTo(TargetStatus.OVER);
    }

    /** The per-shard medians are 2 and 200 minutes, so averaging them would not give 3. */
    @Test
    void percentilesOverShardsAreThoseOfAllRunsTogether() {
        List.of(1, 2, 3).forEach(minutes -> runPermitCase(WEST, ofMinutes(minutes), Duration.ZERO));
        List.of(200, 700).forEach(minutes -> runPermitCase(EAST, ofMinutes(minutes), Duration.ZERO));

        ClosedCases closed = statistics.closedCases(AUDITOR, period()).getFirst();
        for (DurationHistogram durations : List.of(step("check").completed(), closed.durations())) {
            assertThat(List.of(20, 21, 50, 80, 90, 100))
                    .map(percent -> durations.percentile(percent).orElseThrow().toMinutes())
                    .containsExactly(1L, 2L, 3L, 200L, 700L, 700L);
        }
    }

    @Test
    void caseIsInTimeUpToItsLimitAndCountsInThePeriodOfItsEnd() {
        runPermitCase(WEST, ofHours(1), ofHours(9));
        Instant firstEnded = TIME.instant();
        runPermitCase(EAST, ofHours(1), ofHours(9).plusMillis(1));

        assertThat(statistics.closedCases(ANALYST, period()))
                .extracting(ClosedCases::service, ClosedCases::inTime, ClosedCases::late, ClosedCases::withoutLimit)
                .containsExactly(tuple("permit", 1L, 1L, 0L));
        Period before = new Period(periodStart, firstEnded);
        Period then = new Period(firstEnded, firstEnded.plusMillis(1));
        assertThat(statistics.closedCases(ANALYST, before)).isEmpty();
        assertThat(statistics.closedCases(ANALYST, then))
                .extracting(ClosedCases::inTime)
                .containsExactly(1L);
        assertThat(step(model, "tax", before).completed().count()).isZero();
        assertThat(step(model, "tax", then).completed().count()).isOne();
    }

    @Test
    void caseWhoseEarlierClockWasClosedLateIsLate() {
        String number = submit("permit", WEST);
        setToNow(number, "CLOSED_LATE_AT_");
        complete(AMR_LI, number);
        complete(TAX_ZHAO, number);

        assertThat(statistics.closedCases(ANALYST, period()))
                .extracting(ClosedCases::inTime, ClosedCases::late, ClosedCases::withoutLimit)
                .containsExactly(tuple(0L, 1L, 0L));
    }

    @Test
    void openCasesAreGroupedBySlaStatusAndLimitedToTheDepartment() {
        String late = submit("permit", WEST);
        String paused = submit("permit", EAST);
        setToNow(paused, "PAUSED_AT_");
        TIME.advance(ofHours(11));
        String atRisk = submit("permit", EAST);
        setToNow(atRisk, "AT_RISK_AT_");
        String onTime = submit("permit", WEST);
        complete(AMR_LI, atRisk);
        TIME.advance(ofMillis(1));

        assertThat(statistics.openCases(OPERATOR)).contains(new OpenCases("permit", 1, 1, 1, 1, 0));
        assertThat(step("check").current()).isEqualTo(new CurrentLoad(3, 2, 0));
        setToNow(late, "PAUSED_AT_");
        assertThat(statistics.openCases(OPERATOR))
                .as("a pause after the deadline leaves the case late")
                .contains(new OpenCases("permit", 1, 1, 1, 1, 0));
        assertThat(step("inspect").current()).isEqualTo(new CurrentLoad(4, 0, 0));
        assertThat(statistics.openCases(TAX_HEAD)).containsExactly(new OpenCases("permit", 0, 1, 0, 0, 0));
        assertThat(statistics.steps(TAX_HEAD, "permit", model, period()))
                .extracting(Step::element)
                .containsExactly("tax");

        List.of(late, paused, onTime).forEach(number -> complete(AMR_LI, number));
        List.of(late, paused, onTime, atRisk).forEach(number -> complete(TAX_ZHAO, number));
        assertThat(statistics
                        .closedCases(TAX_HEAD, period())
                        .getFirst()
                        .durations()
                        .count())
                .isEqualTo(4);
        Actor lent = TestActors.person("p-lent", "amr", Role.SUPERVISOR, "tax");
        Actor elsewhere = TestActors.person("p-bank", "bank", Role.SUPERVISOR, "bank");
        for (Actor other : List.of(lent, elsewhere)) {
            assertThat(statistics.closedCases(other, period())).isEmpty();
            assertThat(statistics.steps(other, "permit", model, period())).isEmpty();
        }
    }

    @Test
    void supervisorSeesNoStatisticsOfAnotherDistrict() {
        Actor head = TestActors.person("p-district-head", "tax", Role.SUPERVISOR, "tax");
        OrganisationService organisation = engine.organisation();
        organisation.enrol(List.of(
                head,
                TestActors.person("p-registrar", "amr", Role.CLERK, "amr"),
                TestActors.person("p-inspector", "fire", Role.CLERK, "fire")));
        organisation.saveDepartment(ADMIN, new OrganisationService.Department("tax-east", "tax", "East", Set.of(EAST)));
        organisation.savePosition(
                ADMIN, new OrganisationService.Position("head", "tax-east", "Head", Set.of("tax"), Set.of()));
        organisation.assignPosition(ADMIN, head.personId(), "head", true);
        runPermitCase(WEST, Duration.ZERO, ofHours(1));
        runPermitCase("3102", Duration.ZERO, ofHours(2));
        runPermitCase(EAST, Duration.ZERO, ofHours(3));

        for (DurationHistogram durations : List.of(
                statistics.steps(head, "permit", model, period()).getFirst().completed(),
                statistics.closedCases(head, period()).getFirst().durations())) {
            assertThat(durations.count()).isOne();
            assertThat(durations.percentile(50)).contains(ofHours(3));
        }
    }

    @Test
    void tokensAndIncidentsCountThoughTheirStepNeverBegan() {
        submit("dispatch", WEST);
        submit("dispatch", WEST);
        ManagementService jobs = processEngine(ShardRegistry.MAIN).getManagementService();
        jobs.setJobRetries(
                jobs.createJobQuery().activityId("send").list().getFirst().getId(), 0);

        assertThat(statistics.steps(OPERATOR, "dispatch", model, period()))
                .extracting(Step::element, Step::current)
                .contains(tuple("send", new CurrentLoad(2, 0, 1)), tuple("asked", new CurrentLoad(0, 0, 0)));
        assertThat(statistics.openCases(OPERATOR)).contains(new OpenCases("dispatch", 0, 0, 0, 0, 2));
    }

    @Test
    void eachVersionHasItsOwnRunsAndTarget() {
        runPermitCase(WEST, ofHours(2), Duration.ZERO);
        String lenient = deploy(StatisticsModels.BPMN.replace("PT1H", "PT3H"));
        runPermitCase(WEST, ofHours(2), Duration.ZERO);
        assertThat(deploy(StatisticsModels.BPMN)).isEqualTo(model);
        runPermitCase(WEST, ofHours(2), Duration.ZERO);

        assertThat(step(lenient, "check", period()).status()).isEqualTo(TargetStatus.WITHIN);
        assertThat(step(lenient, "check", period()).completed().count()).isOne();
        assertThat(step("check").overTarget()).isEqualTo(2);
    }

    @Test
    void invalidOrMisplacedTargetIsNotDeployed() {
        for (String wrong : List.of(
                StatisticsModels.BPMN.replace("PT1H", "1 hour"),
                StatisticsModels.BPMN.replace("PT1H", "PT0S"),
                StatisticsModels.BPMN.replace(
                        "name=\"jurisdiction\" value=\"district\"", "name=\"targetDuration\" value=\"P1D\""))) {
            assertThatThrownBy(() -> deploy(wrong))
                    .isInstanceOf(EngineException.ModelRefused.class)
                    .hasMessageContaining("model.target");
        }
    }

    @Test
    void otherRolesSeeNoStatistics() {
        for (Actor actor : List.of(FOUNDER, AMR_LI, OFFICER, ADMIN)) {
            for (Runnable query : List.<Runnable>of(
                    () -> statistics.openCases(actor),
                    () -> statistics.closedCases(actor, period()),
                    () -> statistics.steps(actor, "permit", model, period()))) {
                assertThatThrownBy(query::run)
                        .isInstanceOf(EngineException.NotPermitted.class)
                        .hasMessageContaining("statistics.roles");
            }
        }
    }

    private static String deploy(String bpmn) {
        return engine.models()
                .deploy(ANALYST, "permits", StatisticsModels.files(bpmn))
                .getFirst()
                .sha256();
    }

    private static String submit(String service, String district) {
        return RelocationServiceFixture.submit(engine, FOUNDER, service, Map.of("district", district));
    }

    private static void runPermitCase(String district, Duration check, Duration tax) {
        String number = submit("permit", district);
        TIME.advance(check);
        complete(AMR_LI, number);
        TIME.advance(tax);
        complete(TAX_ZHAO, number);
    }

    private static void complete(Actor clerk, String number) {
        String task = engine.tasks().inbox(clerk, number).getFirst().id();
        RETRY.complete(engine.tasks(), clerk, task, Map.of("verdict", "fine"));
    }

    /** Sets the column to the current time, as the legal clock would. */
    private static void setToNow(String number, String column) {
        ProcessEngine shard = processEngine(engine.shards().shardOf(number));
        new CommandTransactionRunner((ProcessEngineConfigurationImpl) shard.getProcessEngineConfiguration())
                .run(connection -> Jdbc.update(
                        connection, "update CH_CASE set " + column + " = ? where NUMBER_ = ?", TIME.instant(), number));
    }

    private static ProcessEngine processEngine(String shard) {
        return ((EngineNode) engine.shards().engine(shard)).processEngine();
    }

    private Period period() {
        return new Period(periodStart, TIME.instant().plusMillis(1));
    }

    private Step step(String element) {
        return step(model, element, period());
    }

    private static Step step(String sha256, String element, Period period) {
        return statistics.steps(ANALYST, "permit", sha256, period).stream()
                .filter(step -> step.element().equals(element))
                .findFirst()
                .orElseThrow();
    }
}
