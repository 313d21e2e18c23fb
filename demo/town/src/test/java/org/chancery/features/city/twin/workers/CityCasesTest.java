package org.chancery.features.city.twin.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.city.twin.workers.CityJobFixture.CORRIDOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CannedForecaster;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.PlanCommand;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.ledger.Sha256;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ManagementService;

/**
 * Runs the bundled models with the real job handlers on a real engine. The conformance checker reads the ledger after
 * each test.
 */
class CityCasesTest {

    private static final Actor OPERATOR = clerk("city");
    private static final Actor OFFICER = clerk("ecology");
    private static final Actor INSPECTOR = clerk("facilities");
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());

    private static final Map<String, Object> STOP = Map.of("stop", true, "stopReason", "施工取消");

    private static EngineNode engine;
    private static CityCaseService cityCases;
    private static CityJobFixture city;
    private static Map<String, TwinJobHandler> handlers;
    private static ConformanceChecker checker;
    private static long checkedLeaves;

    @BeforeAll
    static void open(@TempDir Path data) {
        ManuallySetClock clock = new ManuallySetClock(Instant.parse("2026-11-23T00:00:00Z"));
        engine = TestEngines.startInMemory(clock, ShippedPacks.bundlesFor("city", TestCalendar.legalClock()), Map.of());
        cityCases = engine.service(CityCaseService.class);
        checker = engine.newConformanceChecker();
        city = new CityJobFixture(data.resolve("twin"), clock);
        handlers = city.handlers(CityServices.of(engine)).stream()
                .collect(Collectors.toMap(TwinJobHandler::topic, handler -> handler));
    }

    @AfterAll
    static void close() throws Exception {
        city.close();
        engine.close();
    }

    @AfterEach
    void assertAllRecordsConform() {
        city.failing.clear();
        city.advanceClock(Duration.ofHours(2));
        List<ConformanceFinding> findings = new ArrayList<>();
        for (; checkedLeaves < engine.ledger().head().size(); checkedLeaves++) {
            findings.addAll(checker.check(checkedLeaves, engine.ledger().record(checkedLeaves)));
        }
        assertThat(findings).isEmpty();
    }

    @Test
    void jamGetsAPlanThatIsSentOnlyOnceApprovedAndExpires() {
        List<String> signals = city.onCorridor(CityVocabulary.SIGNAL);
        String number = openJamCase(Map.of());
        assertThat(city.twin.readModel().commands(number)).isEmpty();

        approve(number);
        PlanCommand sent = PlanCommand.parse(
                        city.twin.readModel().commands(number).getFirst().value())
                .orElseThrow();
        assertThat(sent.until()).isEqualTo(city.clock.instant().plus(Duration.ofHours(1)));
        assertThat(sent.setting()).isEqualTo(CannedForecaster.TIMINGS);
        assertThat(city.reportedValues(signals, CityVocabulary.PROGRAMME)).containsOnly(sent.toValue());

        advanceAndRun(60, () -> {});
        assertThat(city.reportedValues(signals, CityVocabulary.PROGRAMME))
                .as("signals that ignore the expiry")
                .containsOnly("normal");
        assertThat(status(number)).isEqualTo(CaseService.Status.GRANTED);
        assertThat(engine.cases().view(AUDITOR, number).summary().title()).isEqualTo("香樟大道 / Camphor Avenue");
        assertThat(records(number))
                .contains(
                        "\"planHash\":\"" + sent.plan(),
                        "\"forecastHash\":\"",
                        "\"change\":-18.2",
                        "\"approval\":\"approve\"");
        assertThat(cityCases.effects(100))
                .as("without days to compare")
                .extracting(Effect::caseNumber)
                .doesNotContain(number);
    }

    @Test
    void dailyPlanThatIsMeasuredToDoHarmIsRevertedWhateverWasForecast() {
        String number = approveDailyPlan();

        passMorning(70);

        assertThat(status(number)).isEqualTo(CaseService.Status.GRANTED);
        Effect effect = effect(number);
        assertThat(List.of(effect.metric(), effect.before(), effect.after())).containsExactly("roadTime", 50.0, 70.0);
        assertThat(record(effect.leaf())).contains("\"effectBefore\":50", "\"effectAfter\":70");
    }

    @Test
    void dailyPlanIsTriedOnEverySecondWeekdayAndThenKeptEveryDay() {
        String number = approveDailyPlan();

        // From Thursday to the Friday of the next week.
        List.of(40, 50, 20, 20, 41, 50, 39, 40, 40).forEach(CityCasesTest::passMorning);

        assertThat(city.twin.readModel().commands(number).stream()
                        .flatMap(command -> PlanCommand.parse(command.value()).stream())
                        .map(command -> command.until()
                                .atZone(ZoneOffset.UTC)
                                .getDayOfWeek()
                                .name())
                        .reduce("", (days, day) -> days.endsWith(day) ? days : days + " " + day))
                .isEqualTo(" THURSDAY MONDAY WEDNESDAY THURSDAY FRIDAY");
        complete(OPERATOR, number, "scheduled", STOP);
        assertThat(List.of(effect(number).before(), effect(number).after())).containsExactly(50.0, 40.0);
    }

    @Test
    void planThatWasKeptRestsOnceItsGainIsGone() {
        String number = approveDailyPlan();
        List.of(40, 50, 20, 20, 41, 50, 39).forEach(CityCasesTest::passMorning);
        IntStream.range(0, 11).forEach(_ -> passMorning(40));
        assertThat(status(number)).isEqualTo(CaseService.Status.OPEN);

        IntStream.range(0, 3).forEach(_ -> passMorning(120));

        assertThat(engine.tasks().inbox(OPERATOR, number))
                .extracting(UserTaskService.Task::element)
                .containsExactly("review");
        complete(OPERATOR, number, "review", Map.of("decision", "end", "decisionReason", "近期变慢"));
    }

    /** Reports three mornings of a later month, and approves a plan from Thursday on. */
    private static String approveDailyPlan() {
        city.clock.set(city.clock
                .instant()
                .atZone(ZoneOffset.UTC)
                .plusDays(30)
                .with(TemporalAdjusters.next(DayOfWeek.SUNDAY))
                .withHour(12)
                .toInstant());
        List.of(49, 51, 50).forEach(CityCasesTest::passMorning);
        city.reportTurns(60, CannedForecaster.TURNS);
        String number = openCase(
                "ctt",
                Map.of(
                        "subject",
                        city.onCorridor(CityVocabulary.SIGNAL).getFirst(),
                        "rule",
                        "manual",
                        "days",
                        "weekdays",
                        "from",
                        "08:00",
                        "hours",
                        "1"));
        approve(number);
        return number;
    }

    /** Passes 08:00 to 09:00 of the next day, with this travel time on each road. */
    private static void passMorning(int seconds) {
        city.clock.set(city.clock.instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
        advanceAndRun(0, () -> {});
        advanceAndRun(30, () -> city.reportTraffic(ReadingQuality.TRUSTED, 10, 1400, seconds));
        advanceAndRun(30, () -> {});
    }

    @Test
    void secondCaseLeavesAPlanThatIsInForceAlone() {
        String first = openJamCase(Map.of());
        String second = openJamCase(Map.of());
        approve(first);

        approve(second);

        assertThat(city.twin.readModel().commands(second)).isEmpty();
        assertThat(engine.tasks()
                        .open(OPERATOR, task(OPERATOR, second, "mend"))
                        .values()
                        .get("failures"))
                .asString()
                .contains("the plan of case " + first + " is in force");
        complete(OPERATOR, second, "mend", Map.of("remedy", "leave", "remedyReason", "已有方案"));
        complete(OPERATOR, first, "inForce", STOP);
    }

    @Test
    void signalThatRejectsSendsTheCaseTheOtherWay() {
        List<String> signals = city.onCorridor(CityVocabulary.SIGNAL);
        city.failing.put(signals.get(2), "local-control");
        String number = openJamCase(Map.of());
        approve(number);

        assertThat(city.reportedValues(signals, CityVocabulary.PROGRAMME)).containsOnly("normal");
        Map<String, Object> shown =
                engine.tasks().open(OPERATOR, task(OPERATOR, number, "mend")).values();
        assertThat(shown.get("failures"))
                .asString()
                .contains("Camphor Avenue at Bell Tower Street: ", "the device refused, with the code local-control");
        complete(OPERATOR, number, "mend", Map.of("remedy", "leave", "remedyReason", "等待检修"));
        assertThat(status(number)).isEqualTo(CaseService.Status.GRANTED_IN_PART);

        String inspection = (String) shown.get("inspections");
        assertThat(engine.ledger().leaves(0, engine.ledger().head().size()))
                .as("the public measure must not name the confidential inspection")
                .noneMatch(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8).contains(inspection));
        complete(INSPECTOR, inspection, "inspect", Map.of("finding", "repaired", "report", "已切回远程控制"));
        advanceAndRun(
                71, () -> city.report(signals, ReadingQuality.TRUSTED, Map.of(CityVocabulary.PROGRAMME, "normal")));
        assertThat(status(inspection)).isEqualTo(CaseService.Status.GRANTED);
    }

    @Test
    void operatorEndsAPlanWithTheDiversionsThatAvoidAnIncident() {
        city.setIncident("C2D2", "accident"); // on the eastbound diversion
        String number = openJamCase(Map.of());

        approve(number);
        assertThat(city.twin.readModel().commands(number))
                .filteredOn(command -> command.attribute().equals(CityVocabulary.MESSAGE))
                .extracting(DeviceCommand::device)
                .containsOnly(CityVocabulary.id(CityVocabulary.SIGN, "G3F3"));

        complete(OPERATOR, number, "inForce", STOP);
        assertThat(city.reportedValues(city.onCorridor(CityVocabulary.SIGN), CityVocabulary.MESSAGE))
                .containsOnly("blank");
        assertThat(status(number)).isEqualTo(CaseService.Status.GRANTED);
        city.setIncident("C2D2", "none");
    }

    @Test
    void threeBadDaysMakeOrangeWithSevenOrdersInSevenRecords() {
        List<String> posts = city.linkedIds(CityVocabulary.POST, CityVocabulary.IN_DISTRICT, city.district());
        List.of(215, 222, 311).forEach(index -> city.reportAir(24, index));
        String number = openCase("cte", city.district(), "pollution");
        assertThat(city.twin.readModel().commands(number))
                .as("before it is signed")
                .isEmpty();

        complete(OFFICER, number, "sign", Map.of("signature", "sign"));
        assertThat(city.reportedValues(posts, CityVocabulary.REGIME)).containsOnly("orange");
        List<String> records = engine.cases().auditTrail(AUDITOR, number).stream()
                .filter(step ->
                        step.element().equals("order") && step.transition().equals("completed"))
                .map(step -> record(step.leaf()))
                .toList();
        assertThat(posts)
                .hasSize(7)
                .zipSatisfy(
                        records,
                        (post, record) ->
                                assertThat(record).contains("\"post\":\"" + post + "\"", "\"outcome\":\"CONFIRMED\""));

        advanceAndRun(0, () -> city.reportAir(24, 140));
        assertThat(city.reportedValues(posts, CityVocabulary.REGIME))
                .as("until that is signed too")
                .containsOnly("orange");
        complete(OFFICER, number, "sign", Map.of("signature", "sign"));
        assertThat(city.reportedValues(posts, CityVocabulary.REGIME)).containsOnly("normal");
        assertThat(List.of(effect(number).before(), effect(number).after())).containsExactly(311.0, 140.0);
        assertThat(effect(number).baseline()).isEmpty();
    }

    @Test
    void closedCaseStillHandsItsReadersTheEvidenceAndOrdersThatItsRecordsName() {
        String evidenceHash = storeEvidence("{\"device\":\"urn:ngsi-ld:Meter:school\"}");
        String number = openJamCase(Map.of("evidence", evidenceHash));
        approve(number);
        complete(OPERATOR, number, "inForce", STOP);
        CaseArtifactResolver artifacts = new CaseArtifactResolver(engine, city.twin.readModel());
        String records = records(number);

        assertThat(status(number)).isEqualTo(CaseService.Status.GRANTED);
        assertThat(artifacts.resolve(OPERATOR, number))
                .allMatch(one -> records.contains(Sha256.base64Url(one.text().orElseThrow())))
                .extracting(CaseArtifact::kind)
                .containsExactly(
                        CaseArtifact.Kind.EVIDENCE,
                        CaseArtifact.Kind.FORECAST,
                        CaseArtifact.Kind.ORDERS,
                        CaseArtifact.Kind.ORDERS);
        assertThatThrownBy(() -> artifacts.resolve(INSPECTOR, number)).isInstanceOf(EngineException.NotFound.class);

        city.twin.append(new TwinEvent.DocumentStored(AlertEvidence.COLLECTION, evidenceHash, Optional.of("{}")));
        assertThat(artifacts.resolve(OPERATOR, number).getFirst().text())
                .as("altered")
                .isEmpty();
        storeEvidence("{\"device\":\"urn:ngsi-ld:Meter:school\"}");
        assertThat(artifacts.resolve(OPERATOR, number).getFirst().text()).isPresent();
        city.twin.describe(
                List.of(CityEntity.of(CityVocabulary.METER, "school").withProperty(CityVocabulary.PERSONAL, true)));
        assertThat(artifacts.resolve(OPERATOR, number).getFirst().text())
                .as("a household's by now")
                .isEmpty();
    }

    private static String openJamCase(Map<String, Object> more) {
        city.reportTraffic(ReadingQuality.TRUSTED, 48, 1400, 100);
        city.reportTurns(15, CannedForecaster.TURNS);
        Map<String, Object> facts = new HashMap<>(Map.of("subject", CORRIDOR, "rule", "congestion"));
        facts.putAll(more);
        return openCase("ctt", facts);
    }

    private static void approve(String number) {
        complete(OPERATOR, number, "approve", Map.of("approval", "approve", "approvalReason", "预测可信"));
    }

    private static String records(String number) {
        return engine.cases().auditTrail(AUDITOR, number).stream()
                .map(step -> record(step.leaf()))
                .collect(Collectors.joining());
    }

    private static String storeEvidence(String evidence) {
        city.twin.append(new TwinEvent.DocumentStored(
                AlertEvidence.COLLECTION, Sha256.base64Url(evidence), Optional.of(evidence)));
        return Sha256.base64Url(evidence);
    }

    private static Actor clerk(String group) {
        return new Actor("p-" + group, group, Set.of(Actor.Role.CLERK), Set.of(group));
    }

    private static String openCase(String service, String subject, String rule) {
        return openCase(service, Map.of("subject", subject, "rule", rule, "priority", 2));
    }

    private static String openCase(String service, Map<String, Object> facts) {
        String key = UUID.randomUUID().toString();
        cityCases.open(Actor.TWIN, service, facts, key);
        runJobs();
        return cityCases.findCaseNumber(Actor.TWIN, key).orElseThrow();
    }

    private static void advanceAndRun(int minutes, Runnable meanwhile) {
        city.advanceClock(Duration.ofMinutes(minutes));
        meanwhile.run();
        ManagementService timers = engine.processEngine().getManagementService();
        timers.createJobQuery().executable().list().forEach(timer -> timers.executeJob(timer.getId()));
        runJobs();
    }

    /** Runs jobs like the {@link TwinJobWorker}, but on this thread and until none are left. */
    private static void runJobs() {
        List<Job> jobs;
        do {
            jobs = cityCases.fetchAndLock(handlers.keySet(), Duration.ofMinutes(1), 10);
            jobs.forEach(
                    job -> cityCases.complete(job, handlers.get(job.topic()).handle(job)));
        } while (!jobs.isEmpty());
    }

    private static String task(Actor actor, String number, String element) {
        List<UserTaskService.Task> open = engine.tasks().inbox(actor, number);
        assertThat(open).extracting(UserTaskService.Task::element).containsExactly(element);
        return open.getFirst().id();
    }

    private static void complete(Actor actor, String number, String element, Map<String, Object> values) {
        engine.tasks().complete(actor, task(actor, number, element), values);
        runJobs();
    }

    private static CaseService.Status status(String number) {
        return engine.cases().view(AUDITOR, number).summary().status();
    }

    private static Effect effect(String number) {
        return cityCases.effects(100).stream()
                .filter(effect -> effect.caseNumber().equals(number))
                .findFirst()
                .orElseThrow();
    }

    private static String record(long leaf) {
        return new String(engine.ledger().record(leaf), StandardCharsets.UTF_8);
    }
}
