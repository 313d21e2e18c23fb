package org.chancery.twin.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.twin.work.TrialCity.CORRIDOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Tasks;
import org.chancery.engine.TextHash;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.processes.city.CityServices;
import org.chancery.rules.TestCalendar;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Evidence;
import org.chancery.twin.Exhibit;
import org.chancery.twin.Quality;
import org.chancery.twin.Terms;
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

    private static EngineNode engine;
    private static Dispatch dispatch;
    private static TrialCity city;
    private static Map<String, Topic> topics;
    private static Judge judge;
    private static long judged;

    @BeforeAll
    static void open(@TempDir Path data) {
        SetClock clock = new SetClock(Instant.parse("2026-11-23T00:00:00Z"));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                clock,
                CityServices.bundles(TestCalendar.legalClock()),
                Map.of(),
                false);
        engine = (EngineNode) EngineNode.start(config, new InMemoryLedger(), new KeysInMemory());
        dispatch = engine.controlRoom().dispatch();
        judge = engine.judge();
        city = new TrialCity(data.resolve("twin"), clock);
        topics = city.topics(engine.controlRoom()).stream().collect(Collectors.toMap(Topic::name, topic -> topic));
    }

    @AfterAll
    static void close() throws Exception {
        city.close();
        engine.close();
    }

    @AfterEach
    void everyStepWasJudgedAndIsLawful() {
        city.failing.clear();
        city.pass(Duration.ofHours(1));
        List<Judgement> objections = new ArrayList<>();
        for (; judged < engine.ledger().head().size(); judged++) {
            objections.addAll(judge.judge(judged, engine.ledger().leaf(judged).publicPart()));
        }
        assertThat(objections).isEmpty();
    }

    @Test
    void aJamIsRelievedMeasuredAndRestoredOnceItsTrafficHasGone() {
        List<String> signals = city.onCorridor(Terms.SIGNAL);
        city.traffic(Quality.TRUSTED, 48, 1400, 100);
        String number = open("ctt", CORRIDOR, "congestion");
        assertThat(city.reported(signals, Terms.PROGRAMME)).containsOnly("peak");
        assertThat(city.reported(city.onCorridor(Terms.BUS_LINE), Terms.SERVICE))
                .containsOnly("priority");

        after(11, () -> city.traffic(Quality.TRUSTED, 30, 2200, 80));
        after(11, () -> city.traffic(Quality.TRUSTED, 12, 2200, 40));
        assertThat(city.reported(signals, Terms.PROGRAMME))
                .as("it flows, but only because of the plan")
                .containsOnly("peak");

        after(11, () -> city.traffic(Quality.TRUSTED, 5, 600, 25));
        assertThat(city.reported(signals, Terms.PROGRAMME)).containsOnly("normal");
        assertThat(engine.cases().view(AUDITOR, number).summary().title()).isEqualTo("香樟大道 / Camphor Avenue");
        Effect effect = effect(number);
        assertThat(List.of(effect.what(), effect.before(), effect.after())).containsExactly("travelTime", 600.0, 360.0);
        assertThat(record(effect.leaf())).contains("\"effectBefore\":600", "\"effectAfter\":360", "\"ordersHash\":\"");
        assertThat(effect.without()).contains(750.0);
        assertThat(record(effect.leaf())).contains("\"effectWithout\":750");
    }

    @Test
    void noCaseClosesOverMeasuresThatWereLeftInForce() {
        List<String> signals = city.onCorridor(Terms.SIGNAL);
        city.report(signals, Quality.TRUSTED, Map.of(Terms.PROGRAMME, "peak"));
        city.traffic(Quality.TRUSTED, 5, 600, 25);
        String number = open("ctt", CORRIDOR, "manual");

        complete(OPERATOR, number, "choose", Map.of("plan", "NONE", "choiceReason", "高峰已过"));
        assertThat(city.reported(signals, Terms.PROGRAMME)).containsOnly("normal");
        assertThat(status(number)).isEqualTo(Cases.Status.GRANTED);
    }

    @Test
    void aSignalThatRefusesSendsTheCaseTheOtherWay() {
        List<String> signals = city.onCorridor(Terms.SIGNAL);
        city.failing.put(signals.get(2), "local-control");
        city.traffic(Quality.TRUSTED, 48, 1400, 100);
        String number = open("ctt", CORRIDOR, "congestion");

        assertThat(city.reported(signals, Terms.PROGRAMME)).containsOnly("normal");
        Map<String, Object> shown =
                engine.tasks().open(OPERATOR, task(OPERATOR, number, "mend")).values();
        assertThat(shown.get("failures"))
                .asString()
                .contains("Camphor Avenue at Bell Tower Street: ", "the device refused, with the code local-control");
        complete(OPERATOR, number, "mend", Map.of("remedy", "leave", "remedyReason", "等待检修"));
        assertThat(status(number)).isEqualTo(Cases.Status.GRANTED_IN_PART);

        String inspection = (String) shown.get("inspections");
        complete(INSPECTOR, inspection, "inspect", Map.of("finding", "repaired", "report", "已切回远程控制"));
        after(71, () -> city.report(signals, Quality.TRUSTED, Map.of(Terms.PROGRAMME, "normal")));
        assertThat(status(inspection)).isEqualTo(Cases.Status.GRANTED);
    }

    @Test
    void anOperatorCallsAPlanOffWithAReason() {
        city.traffic(Quality.TRUSTED, 48, 1400, 100);
        String number = open("ctt", CORRIDOR, "manual");
        complete(OPERATOR, number, "choose", Map.of("plan", "C", "choiceReason", "前方施工"));
        assertThat(city.reported(city.onCorridor(Terms.SIGN), Terms.MESSAGE)).containsOnly("divert");
        complete(OPERATOR, number, "override", Map.of("plan", "NONE", "overrideReason", "施工取消"));
        assertThat(city.reported(city.onCorridor(Terms.SIGN), Terms.MESSAGE)).containsOnly("blank");
        assertThat(status(number)).isEqualTo(Cases.Status.GRANTED);
        assertThat(dispatch.effects(100)).extracting(Effect::caseNumber).doesNotContain(number);
    }

    @Test
    void threeBadDaysMakeOrangeWithSevenOrdersInSevenRecords() {
        List<String> posts = city.linked(Terms.POST, Terms.IN_DISTRICT, city.district());
        List.of(215, 222, 311).forEach(index -> city.air(24, index));
        String number = open("cte", city.district(), "pollution");
        assertThat(city.twin.mirror().orders(number)).as("before it is signed").isEmpty();

        complete(OFFICER, number, "sign", Map.of("signature", "sign"));
        assertThat(city.reported(posts, Terms.REGIME)).containsOnly("orange");
        List<String> records = engine.cases().trail(AUDITOR, number).stream()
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

        after(0, () -> city.air(24, 140));
        assertThat(city.reported(posts, Terms.REGIME))
                .as("until that is signed too")
                .containsOnly("orange");
        complete(OFFICER, number, "sign", Map.of("signature", "sign"));
        assertThat(city.reported(posts, Terms.REGIME)).containsOnly("normal");
        assertThat(List.of(effect(number).before(), effect(number).after())).containsExactly(311.0, 140.0);
        assertThat(effect(number).without()).isEmpty();
    }

    @Test
    void aClosedCaseStillHandsItsReadersTheEvidenceAndOrdersThatItsRecordsName() {
        String frozen = keep("{\"device\":\"urn:ngsi-ld:Meter:school\"}");
        city.traffic(Quality.TRUSTED, 48, 1400, 100);
        String number = open("ctt", Map.of("subject", CORRIDOR, "rule", "congestion", "evidence", frozen));
        complete(OPERATOR, number, "override", Map.of("plan", "NONE", "overrideReason", "施工取消"));
        Exhibits exhibits = new Exhibits(engine, city.twin.mirror());
        String records = engine.cases().trail(AUDITOR, number).stream()
                .map(step -> record(step.leaf()))
                .collect(Collectors.joining());

        assertThat(status(number)).isEqualTo(Cases.Status.GRANTED);
        assertThat(exhibits.of(OPERATOR, number))
                .allMatch(one -> records.contains(TextHash.of(one.text().orElseThrow())))
                .extracting(Exhibit::kind)
                .containsExactly(Exhibit.Kind.EVIDENCE, Exhibit.Kind.ORDERS, Exhibit.Kind.ORDERS);
        assertThatThrownBy(() -> exhibits.of(INSPECTOR, number)).isInstanceOf(EngineException.NotFound.class);

        city.twin.append(new Event.Kept(Evidence.SHELF, frozen, Optional.of("{}")));
        assertThat(exhibits.of(OPERATOR, number).getFirst().text())
                .as("altered")
                .isEmpty();
        keep("{\"device\":\"urn:ngsi-ld:Meter:school\"}");
        assertThat(exhibits.of(OPERATOR, number).getFirst().text()).isPresent();
        city.twin.describe(List.of(Entity.of(Terms.METER, "school").having(Terms.PERSONAL, true)));
        assertThat(exhibits.of(OPERATOR, number).getFirst().text())
                .as("a household's by now")
                .isEmpty();
    }

    private static String keep(String evidence) {
        city.twin.append(new Event.Kept(Evidence.SHELF, TextHash.of(evidence), Optional.of(evidence)));
        return TextHash.of(evidence);
    }

    private static Actor clerk(String group) {
        return new Actor("p-" + group, group, Set.of(Actor.Role.CLERK), Set.of(group));
    }

    private static String open(String service, String subject, String rule) {
        return open(service, Map.of("subject", subject, "rule", rule, "priority", 2));
    }

    private static String open(String service, Map<String, Object> facts) {
        String key = UUID.randomUUID().toString();
        dispatch.open(ControlRoom.TWIN, service, facts, key);
        work();
        return dispatch.caseOf(ControlRoom.TWIN, key).orElseThrow();
    }

    private static void after(int minutes, Runnable meanwhile) {
        city.pass(Duration.ofMinutes(minutes));
        meanwhile.run();
        ManagementService timers = engine.processEngine().getManagementService();
        timers.createJobQuery().executable().list().forEach(timer -> timers.executeJob(timer.getId()));
        work();
    }

    /** Runs jobs like the {@link Worker}, but on this thread and until none are left. */
    private static void work() {
        List<Job> jobs;
        do {
            jobs = dispatch.take(topics.keySet(), Duration.ofMinutes(1), 10);
            jobs.forEach(job -> dispatch.finish(job, topics.get(job.topic()).work(job)));
        } while (!jobs.isEmpty());
    }

    private static String task(Actor who, String number, String element) {
        List<Tasks.Task> open = engine.tasks().inbox(who, number);
        assertThat(open).extracting(Tasks.Task::element).containsExactly(element);
        return open.getFirst().id();
    }

    private static void complete(Actor who, String number, String element, Map<String, Object> values) {
        engine.tasks().complete(who, task(who, number, element), values);
        work();
    }

    private static Cases.Status status(String number) {
        return engine.cases().view(AUDITOR, number).summary().status();
    }

    private static Effect effect(String number) {
        return dispatch.effects(100).stream()
                .filter(effect -> effect.caseNumber().equals(number))
                .findFirst()
                .orElseThrow();
    }

    private static String record(long leaf) {
        return new String(engine.ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8);
    }
}
