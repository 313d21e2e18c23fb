package org.chancery.engine;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.Moving.PATIENT;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Statistics.Closed;
import org.chancery.engine.Statistics.Open;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Present;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.Statistics.Step;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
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
class StatisticsTest {

    private static final String WEST = "6501";
    private static final String EAST = "3101";
    private static final Actor OPERATOR = BareEngine.person("p-operator", "it", Role.PROCESS_OPERATOR);
    private static final Actor TAX_HEAD = BareEngine.person("p-head", "tax", Role.SUPERVISOR, "tax");

    private static final Permits.Time TIME = new Permits.Time();
    private static ShardedEngine engine;
    private static Statistics figures;
    private static String model;
    private Instant begun;

    @BeforeAll
    static void start(@TempDir Path folder) {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySides());
        EngineConfig config = new EngineConfig(
                "engine-1", TrialDatabase.in(folder), TIME, List.of(Permits.bundle()), Map.of(), false);
        engine = ShardedEngine.start(config, main, new KeysInMemory());
        engine.shards().add(ADMIN, "east", Set.of("31"));
        PATIENT.on(() -> engine.shards().engine("east"));
        figures = engine.workplace().statistics();
        model = engine.models().versions().getFirst().sha256();
    }

    @AfterAll
    static void stop() {
        try (ShardedEngine stopping = engine) {
            stopping.shards()
                    .all()
                    .forEach(shard -> LicenceNode.agrees(shard.engine().orElseThrow()));
        } finally {
            ClockUtil.reset();
        }
    }

    @BeforeEach
    void beginPeriod() {
        TIME.pass(Duration.ofDays(1));
        begun = TIME.instant();
    }

    @Test
    void aSlowStepIsOverItsTargetAndTheSlowestIsNotWhileItKeepsItsOwn() {
        permit(WEST, ofHours(2), ofHours(9));
        permit(EAST, ofHours(3), ofHours(10));
        permit(EAST, ofMinutes(5), ofHours(8));

        assertThat(step("check").standing()).isEqualTo(Standing.OVER);
        assertThat(step("check").overTarget()).isEqualTo(2);
        assertThat(step("tax").completed().percentile(50)).contains(ofHours(9));
        assertThat(step("tax").standing()).isEqualTo(Standing.WITHIN);
        assertThat(step("inspect").standing()).isEqualTo(Standing.UNJUDGED);
        assertThat(step("inspect").interrupted()).isEqualTo(3);
        assertThat(step("inspect").completed().count()).isZero();
        assertThat(step("done").completed().count()).isEqualTo(3);
    }

    @Test
    void oneMillisecondDecidesAndTheMedianIsToldOnItsSideOfTheTarget() {
        permit(WEST, ofHours(1), Duration.ZERO);
        permit(EAST, ofHours(1).plusMillis(1), Duration.ZERO);
        assertThat(step("check").standing()).isEqualTo(Standing.SOMETIMES_OVER);
        assertThat(step("check").completed().percentile(50)).contains(ofHours(1));

        permit(WEST, ofHours(1).plusMillis(1), Duration.ZERO);
        assertThat(step("check").standing()).isEqualTo(Standing.OVER);
    }

    /** The per-shard medians are 2 and 200 minutes, so averaging them would not give 3. */
    @Test
    void percentilesOverShardsAreThoseOfAllRunsTogether() {
        List.of(1, 2, 3).forEach(minutes -> permit(WEST, ofMinutes(minutes), Duration.ZERO));
        List.of(200, 700).forEach(minutes -> permit(EAST, ofMinutes(minutes), Duration.ZERO));

        Closed closed = figures.closed(AUDITOR, period()).getFirst();
        for (Durations durations : List.of(step("check").completed(), closed.durations())) {
            assertThat(List.of(20, 21, 50, 80, 90, 100))
                    .map(percent -> durations.percentile(percent).orElseThrow().toMinutes())
                    .containsExactly(1L, 2L, 3L, 200L, 700L, 700L);
        }
    }

    @Test
    void aCaseIsInTimeUpToItsLimitAndCountsInThePeriodOfItsEnd() {
        permit(WEST, ofHours(1), ofHours(9));
        Instant firstEnded = TIME.instant();
        permit(EAST, ofHours(1), ofHours(9).plusMillis(1));

        assertThat(figures.closed(ANALYST, period()))
                .extracting(Closed::service, Closed::inTime, Closed::late, Closed::withoutLimit)
                .containsExactly(tuple("permit", 1L, 1L, 0L));
        Period before = new Period(begun, firstEnded);
        Period then = new Period(firstEnded, firstEnded.plusMillis(1));
        assertThat(figures.closed(ANALYST, before)).isEmpty();
        assertThat(figures.closed(ANALYST, then)).extracting(Closed::inTime).containsExactly(1L);
        assertThat(step(model, "tax", before).completed().count()).isZero();
        assertThat(step(model, "tax", then).completed().count()).isOne();
    }

    @Test
    void aCaseWhoseEarlierClockWasClosedLateIsLate() {
        String number = file("permit", WEST);
        set(number, "CLOSED_LATE_AT_");
        complete(AMR_LI, number);
        complete(TAX_ZHAO, number);

        assertThat(figures.closed(ANALYST, period()))
                .extracting(Closed::inTime, Closed::late, Closed::withoutLimit)
                .containsExactly(tuple(0L, 1L, 0L));
    }

    @Test
    void openCasesStandByTheClockAndASupervisorHasThoseOfTheirDepartment() {
        String late = file("permit", WEST);
        String paused = file("permit", EAST);
        set(paused, "PAUSED_AT_");
        TIME.pass(ofHours(11));
        String atRisk = file("permit", EAST);
        set(atRisk, "AT_RISK_AT_");
        String onTime = file("permit", WEST);
        complete(AMR_LI, atRisk);
        TIME.pass(ofMillis(1));

        assertThat(figures.open(OPERATOR)).contains(new Open("permit", 1, 1, 1, 1, 0));
        assertThat(step("check").now()).isEqualTo(new Present(3, 2, 0));
        assertThat(step("inspect").now()).isEqualTo(new Present(4, 0, 0));
        assertThat(figures.open(TAX_HEAD)).containsExactly(new Open("permit", 0, 1, 0, 0, 0));
        assertThat(figures.steps(TAX_HEAD, "permit", model, period()))
                .extracting(Step::element)
                .containsExactly("tax");

        List.of(late, paused, onTime).forEach(number -> complete(AMR_LI, number));
        List.of(late, paused, onTime, atRisk).forEach(number -> complete(TAX_ZHAO, number));
        assertThat(figures.closed(TAX_HEAD, period()).getFirst().durations().count())
                .isEqualTo(4);
        Actor lent = BareEngine.person("p-lent", "amr", Role.SUPERVISOR, "tax");
        Actor elsewhere = BareEngine.person("p-bank", "bank", Role.SUPERVISOR, "bank");
        for (Actor other : List.of(lent, elsewhere)) {
            assertThat(figures.closed(other, period())).isEmpty();
            assertThat(figures.steps(other, "permit", model, period())).isEmpty();
        }
    }

    @Test
    void aSupervisorOfOneDistrictHasNoFiguresOfAnother() {
        Actor head = BareEngine.person("p-district-head", "tax", Role.SUPERVISOR, "tax");
        Duties duties = engine.workplace().duties();
        duties.enrol(List.of(head));
        duties.saveDepartment(ADMIN, new Duties.Department("tax-east", "tax", "East", Set.of(EAST)));
        duties.savePosition(ADMIN, new Duties.Position("head", "tax-east", "Head", Set.of("tax"), Set.of()));
        duties.place(ADMIN, head.personId(), "head", true);
        permit(WEST, Duration.ZERO, ofHours(1));
        permit("3102", Duration.ZERO, ofHours(2));
        permit(EAST, Duration.ZERO, ofHours(3));

        for (Durations durations : List.of(
                figures.steps(head, "permit", model, period()).getFirst().completed(),
                figures.closed(head, period()).getFirst().durations())) {
            assertThat(durations.count()).isOne();
            assertThat(durations.percentile(50)).contains(ofHours(3));
        }
    }

    @Test
    void tokensAndIncidentsCountThoughTheirStepNeverBegan() {
        file("dispatch", WEST);
        file("dispatch", WEST);
        ManagementService jobs = processEngine(Shards.MAIN).getManagementService();
        jobs.setJobRetries(
                jobs.createJobQuery().activityId("send").list().getFirst().getId(), 0);

        assertThat(figures.steps(OPERATOR, "dispatch", model, period()))
                .extracting(Step::element, Step::now)
                .contains(tuple("send", new Present(2, 0, 1)), tuple("asked", new Present(0, 0, 0)));
        assertThat(figures.open(OPERATOR)).contains(new Open("dispatch", 0, 0, 0, 0, 2));
    }

    @Test
    void eachVersionHasItsOwnRunsAndTarget() {
        permit(WEST, ofHours(2), Duration.ZERO);
        String lenient = deploy(Permits.BPMN.replace("PT1H", "PT3H"));
        permit(WEST, ofHours(2), Duration.ZERO);
        assertThat(deploy(Permits.BPMN)).isEqualTo(model);
        permit(WEST, ofHours(2), Duration.ZERO);

        assertThat(step(lenient, "check", period()).standing()).isEqualTo(Standing.WITHIN);
        assertThat(step(lenient, "check", period()).completed().count()).isOne();
        assertThat(step("check").overTarget()).isEqualTo(2);
    }

    @Test
    void aTargetThatIsNoDurationOrStandsOnNoStepIsNotDeployed() {
        for (String wrong : List.of(
                Permits.BPMN.replace("PT1H", "1 hour"),
                Permits.BPMN.replace("PT1H", "PT0S"),
                Permits.BPMN.replace(
                        "name=\"jurisdiction\" value=\"district\"", "name=\"targetDuration\" value=\"P1D\""))) {
            assertThatThrownBy(() -> deploy(wrong))
                    .isInstanceOf(EngineException.ModelRefused.class)
                    .hasMessageContaining("model.target");
        }
    }

    @Test
    void otherRolesHaveNoFigures() {
        for (Actor actor : List.of(FOUNDER, AMR_LI, OFFICER, ADMIN)) {
            for (Runnable question : List.<Runnable>of(
                    () -> figures.open(actor),
                    () -> figures.closed(actor, period()),
                    () -> figures.steps(actor, "permit", model, period()))) {
                assertThatThrownBy(question::run)
                        .isInstanceOf(EngineException.NotPermitted.class)
                        .hasMessageContaining("statistics.roles");
            }
        }
    }

    private static String deploy(String bpmn) {
        return engine.models()
                .deploy(ANALYST, "permits", Permits.files(bpmn))
                .getFirst()
                .sha256();
    }

    private static String file(String service, String district) {
        return Moving.file(engine, FOUNDER, service, Map.of("district", district));
    }

    private static void permit(String district, Duration check, Duration tax) {
        String number = file("permit", district);
        TIME.pass(check);
        complete(AMR_LI, number);
        TIME.pass(tax);
        complete(TAX_ZHAO, number);
    }

    private static void complete(Actor clerk, String number) {
        String task = engine.tasks().inbox(clerk, number).getFirst().id();
        PATIENT.complete(engine.tasks(), clerk, task, Map.of("verdict", "fine"));
    }

    /** Sets the column to the current time, as the legal clock would. */
    private static void set(String number, String column) {
        ProcessEngine shard = processEngine(engine.shards().of(number));
        new Transactions((ProcessEngineConfigurationImpl) shard.getProcessEngineConfiguration())
                .run(connection -> Sql.change(
                        connection, "update CH_CASE set " + column + " = ? where NUMBER_ = ?", TIME.instant(), number));
    }

    private static ProcessEngine processEngine(String shard) {
        return ((EngineNode) engine.shards().engine(shard)).processEngine();
    }

    private Period period() {
        return new Period(begun, TIME.instant().plusMillis(1));
    }

    private Step step(String element) {
        return step(model, element, period());
    }

    private static Step step(String sha256, String element, Period period) {
        return figures.steps(ANALYST, "permit", sha256, period).stream()
                .filter(step -> step.element().equals(element))
                .findFirst()
                .orElseThrow();
    }
}
