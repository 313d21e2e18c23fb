package org.chancery.features.city.twin.alerting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.api.Actor.TWIN;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.rdf.JenaKnowledgeGraph;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the path from journal readings to alerts and cases in an engine, with the bundled tables. The cases only wait.
 */
class AlertRuleEngineTest {

    private static final ManuallySetClock CLOCK = new ManuallySetClock(Instant.parse("2027-03-01T04:00:00Z"));
    private static final Actor ANALYST = new Actor("analyst", "city", Set.of(Actor.Role.ANALYST), Set.of());
    private static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
              <process id="%s" name="Wait" isExecutable="true" camunda:historyTimeToLive="P3650D">
                <extensionElements><camunda:properties>
                  <camunda:property name="exOfficio" value="true"/>
                </camunda:properties></extensionElements>
                <startEvent id="start"/>
                <sequenceFlow id="a" sourceRef="start" targetRef="wait"/>
                <serviceTask id="wait" name="Wait" camunda:type="external" camunda:topic="twin-wait"/>
                <sequenceFlow id="b" sourceRef="wait" targetRef="end"/>
                <endEvent id="end"/>
              </process>
            </definitions>""";

    private static final List<AlertCaseType> SERVICES = AlertCaseType.of(CityDomains.BUILT_IN);

    private static Engine engine;
    private static AlertService alerts;
    private static TwinFixture twin;
    private static JenaKnowledgeGraph graph;
    private static AlertRuleEngine ruleEngine;

    @BeforeAll
    static void start(@TempDir Path directory) {
        List<ServiceBundle> services = SERVICES.stream()
                .map(it -> new ServiceBundle(it.key(), files(it, AlertTablesFixture.file(it.decision())), Map.of()))
                .toList();
        EngineConfig.Database database = new EngineConfig.Database.H2(directory.resolve("engine"));
        engine = TestEngines.start(new EngineConfig("engine-1", database, CLOCK, services, Map.of(), true));
        alerts = engine.service(AlertService.class);
        twin = TwinFixture.start(directory.resolve("twin"), CLOCK);
        graph = new JenaKnowledgeGraph(twin.journal(), twin.readModel(TWIN));
        startRuleEngine();
    }

    private static void startRuleEngine() {
        ruleEngine = new AlertRuleEngine(twin.config(), engine, twin.journal(), twin.readModel(), graph);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : List.of(ruleEngine, graph, twin, engine)) {
            part.close();
        }
    }

    @Test
    void alertOfARuleThatNoDomainDeclaresAnyMoreIsCleared() throws InterruptedException {
        String subject = detector("withdrawn-rule");
        TwinEvent.DocumentStored evidence = new AlertEvidence(
                        "withdrawn",
                        subject,
                        CLOCK.instant(),
                        new AlertEvidence.DecisionRef("old-watch", 1, "", "row", Map.of()),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>())
                .toEvent();
        twin.append(evidence);
        String id = alerts.raise(
                TWIN,
                new AlertService.Breach(
                        "withdrawn", subject, List.of(subject), 2, 1, 1, evidence.key(), "ctt", subject));

        awaitValue(() -> alerts.get(TWIN, id).state(), AlertService.State.CLEARED::equals);
    }

    @Test
    void breachGetsItsEvidenceAndItsCaseOnceWhateverIsRestarted() throws Exception {
        String corridor = createCorridor("restart");
        ruleEngine.close();
        reportTraffic("restart", 70, 5);
        startRuleEngine();
        Alert alert = awaitAlertWithCase(corridor);

        AlertEvidence evidence =
                AlertEvidence.find(twin.readModel(TWIN), alert.evidence()).orElseThrow();
        assertThat(evidence.readings())
                .singleElement()
                .satisfies(series -> assertThat(series.readings())
                        .hasSize(5)
                        .allMatch(reading ->
                                reading.value().equals(70.0) && reading.quality() == ReadingQuality.TRUSTED));
        assertThat(evidence.neighbours())
                .extracting(AlertEvidence.Series::device)
                .containsExactly(neighbour("restart"));
        assertThat(evidence.table().outputs()).containsEntry("rule", "congestion");
        assertThat(evidence.toEvent().key()).isEqualTo(alert.evidence());

        ruleEngine.close();
        startRuleEngine();
        String other = createCorridor("other");
        reportTraffic("other", 70, 5);
        awaitAlertWithCase(other);
        assertThat(activeAlerts(corridor)).containsExactly(alert);

        reportTraffic("restart", 0, 7);
        awaitValue(() -> activeAlerts(corridor), List::isEmpty);
        assertThat(alerts.history(TWIN, alert.id()))
                .extracting(AlertService.HistoryEntry::transition)
                .containsExactly("alert-raised", "alert-case-opened", "alert-cleared");
        reportTraffic("restart", 70, 7);
        assertThat(awaitAlertWithCase(corridor).caseNumber()).isEqualTo(alert.caseNumber());

        twin.append(new TwinEvent.EntityRemoved(detector("restart")));
        assertThat(AlertEvidence.find(twin.readModel(), alert.evidence())).contains(evidence);
        String text = evidence.toEvent().text().orElseThrow();
        assertThatThrownBy(() -> AlertEvidence.parse(text.replace(",70,", ",71,"), alert.evidence()))
                .isInstanceOf(AlertEvidence.HashMismatchException.class);
    }

    @Test
    void alertThatADeadLeaderLeftWithoutItsCaseGetsItFromTheNext() throws Exception {
        String corridor = createCorridor("failover");
        twin.loseQuorum();
        ruleEngine.close();
        List<String> members = List.of(detector("failover"));
        String id = alerts.raise(
                TWIN,
                new AlertService.Breach(
                        "congestion", corridor, members, 2, 70, 35, Sha256.base64Url(""), "ctt", corridor));
        startRuleEngine();
        twin.becomeLeader();
        assertThat(awaitAlertWithCase(corridor).id()).isEqualTo(id);

        CLOCK.set(CLOCK.instant().plus(Duration.ofMinutes(6)));
        awaitValue(() -> activeAlerts(corridor), List::isEmpty);
        assertThat(alerts.history(TWIN, id).getLast().transition()).isEqualTo("alert-lapsed");
    }

    @Test
    void jamThatOutlastsItsCaseGetsAnother() throws Exception {
        String corridor = createCorridor("lasting");
        reportTraffic("lasting", 70, 5);
        Alert alert = awaitAlertWithCase(corridor);
        CityCaseService cityCases = engine.service(CityCaseService.class);
        cityCases.fetchAndLock(Set.of("twin-wait"), Duration.ofMinutes(1), 100).stream()
                .filter(job -> alert.caseNumber().equals(Optional.of(job.caseNumber())))
                .forEach(job -> cityCases.complete(job, Map.of()));

        reportTraffic("lasting", 70, 16);
        assertThat(awaitValue(() -> caseNumberOf(corridor), number -> !number.equals(alert.caseNumber())))
                .isPresent();
        assertThat(activeAlerts(corridor)).extracting(Alert::id).containsExactly(alert.id());
    }

    private static Optional<String> caseNumberOf(String subject) {
        return activeAlerts(subject).getFirst().caseNumber();
    }

    @Test
    void newTableIsFollowedAndABrokenOneIsReportedWhileTheLastGoodOneHolds() throws Exception {
        String shipped = AlertTablesFixture.file("cte-watch");
        String north = createDistrictWithAqi("north", 120);
        deploy(shipped.replace(">200<", ">100<").replace(">150<", ">50<"));
        Alert alert = awaitAlertWithCase(north);
        assertThat(alert.threshold()).isEqualTo(100);

        deploy(shipped.replace(">150<", ">200<"));
        assertThat(awaitValue(ruleEngine::tableErrors, problems -> !problems.isEmpty())
                        .get("cte-watch"))
                .contains("version 3, row watch-pollution");
        AlertEvidence evidence = AlertEvidence.find(
                        twin.readModel(),
                        awaitAlertWithCase(createDistrictWithAqi("south", 120)).evidence())
                .orElseThrow();
        assertThat(evidence.table().version()).isEqualTo(2);
    }

    @Test
    void tableThatIsYetToBeDeployedOrReadIsNotCalledBrokenOneThatStaysAwayIs() throws Exception {
        ManuallySetClock clock = new ManuallySetClock(CLOCK.instant());
        AtomicInteger calls = new AtomicInteger();
        CityCaseService starting = stub(CityCaseService.class, (self, method, arguments) -> {
            calls.incrementAndGet();
            throw switch ((String) arguments[0]) {
                case "ctt-watch" -> new EngineException.NotCurrent(null);
                case "iot-watch" -> new EngineException.NoQuorum(null);
                default -> new EngineException.NotFound("decision", "cte-watch");
            };
        });
        Engine standby = stub(
                Engine.class,
                (self, method, arguments) -> Map.of(AlertService.class, alerts, CityCaseService.class, starting)
                        .get(arguments[0]));
        TwinJournal following = stub(
                TwinJournal.class,
                (self, method, arguments) -> method.getName().equals("subscribe") ? (AutoCloseable) () -> {} : false);
        try (AlertRuleEngine early =
                new AlertRuleEngine(new TwinConfig(Path.of(""), clock), standby, following, twin.readModel(), graph)) {
            awaitValue(calls::get, times -> times > SERVICES.size());
            assertThat(early.tableErrors()).isEmpty();

            clock.set(clock.instant().plus(Duration.ofMinutes(3)));
            assertThat(awaitValue(early::tableErrors, problems -> !problems.isEmpty()))
                    .containsOnlyKeys("cte-watch");
        }
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void noValueOfAHouseholdIsInAnAlertOrItsEvidence() throws Exception {
        CityEntity meter = CityEntity.of(CityVocabulary.METER, "home").withProperty(CityVocabulary.PERSONAL, true);
        twin.describe(List.of(meter));
        twin.append(
                reading(meter.id(), CityVocabulary.ENERGY, 4711.25),
                new IngestFault(meter.id(), IngestFault.Kind.REPLAY, CLOCK.instant(), 5, Map.of()));
        Alert alert = awaitAlertWithCase(meter.id());
        assertThat(alert.value()).isEqualTo(5);
        assertThat(twin.readModel()
                        .document(AlertEvidence.COLLECTION, alert.evidence())
                        .orElseThrow())
                .contains("REPLAY")
                .doesNotContain("4711.25");

        BreachDetector next = new BreachDetector(
                AlertRuleTables.EMPTY,
                twin.readModel().now()::entity,
                twin.config().zone(),
                CLOCK.instant());
        assertThat(new WindowBackfiller(twin.readModel())
                        .backfill(next, CLOCK.instant())
                        .toString())
                .as("nor in the memory of a watch that begins anew")
                .doesNotContain("4711.25");
        assertThat(next.device(meter.id()).orElseThrow().lastSeen()).isNotNull();
    }

    private static String createCorridor(String name) {
        CityEntity corridor = CityEntity.of(CityVocabulary.CORRIDOR, name);
        twin.describe(List.of(
                corridor,
                CityEntity.of(CityVocabulary.DETECTOR, name + "-b"),
                CityEntity.of(CityVocabulary.DETECTOR, name)
                        .withProperty(CityVocabulary.ENTRY, true)
                        .withRelationship(CityVocabulary.ON_CORRIDOR, List.of(corridor.id()))
                        .withRelationship(CityVocabulary.NEIGHBOURS, List.of(neighbour(name)))));
        return corridor.id();
    }

    private static void reportTraffic(String name, double level, int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            CLOCK.set(CLOCK.instant().plusSeconds(60));
            twin.append(Stream.of(detector(name), neighbour(name))
                    .flatMap(id -> Stream.of(
                            reading(id, CityVocabulary.OCCUPANCY, level), reading(id, CityVocabulary.QUEUE, level)))
                    .toArray(TwinEvent[]::new));
        }
    }

    /** Creates a district whose station has reported this index for half an hour. */
    private static String createDistrictWithAqi(String name, double index) {
        CityEntity district = CityEntity.of(CityVocabulary.DISTRICT, name);
        CityEntity station = CityEntity.of(CityVocabulary.AIR_STATION, name)
                .withRelationship(CityVocabulary.IN_DISTRICT, List.of(district.id()));
        twin.describe(List.of(district, station));
        List<TwinEvent> readings = new ArrayList<>();
        for (int minute = 0; minute < 30; minute++) {
            CLOCK.set(CLOCK.instant().plusSeconds(60));
            readings.add(reading(station.id(), CityVocabulary.AQI, index));
        }
        twin.journal().append(readings);
        return district.id();
    }

    private static void deploy(String table) {
        engine.models().deploy(ANALYST, "cte", files(new AlertCaseType("cte", List.of(), List.of(), Map.of()), table));
    }

    private static Map<String, byte[]> files(AlertCaseType service, String table) {
        return Map.of(
                service.key() + ".bpmn", PROCESS.formatted(service.key()).getBytes(StandardCharsets.UTF_8),
                service.decision() + ".dmn", table.getBytes(StandardCharsets.UTF_8));
    }

    private static String detector(String name) {
        return CityVocabulary.id(CityVocabulary.DETECTOR, name);
    }

    private static String neighbour(String name) {
        return detector(name + "-b");
    }

    private static TwinEvent reading(String device, String attribute, double value) {
        return new SensorReading(device, attribute, CLOCK.instant(), value, CLOCK.millis(), ReadingQuality.TRUSTED);
    }

    private static List<Alert> activeAlerts(String subject) {
        return alerts.listActive(TWIN, Optional.empty()).stream()
                .filter(alert -> alert.subject().equals(subject))
                .toList();
    }

    private static Alert awaitAlertWithCase(String subject) throws InterruptedException {
        return awaitValue(
                        () -> activeAlerts(subject),
                        found -> found.size() == 1
                                && found.getFirst().caseNumber().isPresent())
                .getFirst();
    }

    private static <T> T awaitValue(Supplier<T> probe, Predicate<T> wanted) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        for (T seen = probe.get(); ; seen = probe.get()) {
            if (wanted.test(seen)) {
                return seen;
            }
            assertThat(System.nanoTime() - end).as("still %s", seen).isNegative();
            Thread.sleep(20);
        }
    }
}
