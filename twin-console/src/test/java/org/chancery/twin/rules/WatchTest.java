package org.chancery.twin.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ControlRoom.TWIN;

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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.TextHash;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Evidence;
import org.chancery.twin.Fault;
import org.chancery.twin.Journal;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.rdf.CityGraph;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the path from journal readings to alerts and cases in an engine, with the bundled tables. The cases only wait.
 */
class WatchTest {

    private static final SetClock CLOCK = new SetClock(Instant.parse("2027-03-01T04:00:00Z"));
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

    private static Engine engine;
    private static Alerts alerts;
    private static TrialTwin twin;
    private static CityGraph graph;
    private static Watch watch;

    @BeforeAll
    static void start(@TempDir Path folder) {
        List<ServiceBundle> services = Stream.of(Service.values())
                .map(it -> new ServiceBundle(it.key(), files(it, ShippedTables.file(it.decision())), Map.of()))
                .toList();
        EngineConfig.Database database = new EngineConfig.Database.H2(folder.resolve("engine"));
        engine = EngineNode.start(
                new EngineConfig("engine-1", database, CLOCK, services, Map.of(), true),
                new InMemoryLedger(),
                new KeysInMemory());
        alerts = engine.controlRoom().alerts();
        twin = TrialTwin.start(folder.resolve("twin"), CLOCK);
        graph = new CityGraph(twin.journal(), twin.mirror(TWIN));
        begin();
    }

    private static void begin() {
        watch = new Watch(twin.config(), engine, twin.journal(), twin.mirror(), graph);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : List.of(watch, graph, twin, engine)) {
            part.close();
        }
    }

    @Test
    void aBreachGetsItsEvidenceAndItsCaseOnceWhateverIsRestarted() throws Exception {
        String corridor = corridor("restart");
        watch.close();
        traffic("restart", 70, 5);
        begin();
        Alert alert = withCase(corridor);

        Evidence evidence = Evidence.of(twin.mirror(TWIN), alert.evidence()).orElseThrow();
        assertThat(evidence.readings())
                .singleElement()
                .satisfies(series -> assertThat(series.readings())
                        .hasSize(5)
                        .allMatch(reading -> reading.value().equals(70.0) && reading.quality() == Quality.TRUSTED));
        assertThat(evidence.neighbours()).extracting(Evidence.Series::device).containsExactly(beside("restart"));
        assertThat(evidence.table().outputs()).containsEntry("rule", "congestion");
        assertThat(evidence.kept().key()).isEqualTo(alert.evidence());

        watch.close();
        begin();
        String other = corridor("other");
        traffic("other", 70, 5);
        withCase(other);
        assertThat(standing(corridor)).containsExactly(alert);

        traffic("restart", 0, 7);
        until(() -> standing(corridor), List::isEmpty);
        assertThat(alerts.steps(TWIN, alert.id()))
                .extracting(Alerts.Step::what)
                .containsExactly("alert-raised", "alert-case-opened", "alert-cleared");
        traffic("restart", 70, 7);
        assertThat(withCase(corridor).caseNumber()).isEqualTo(alert.caseNumber());

        twin.append(new Event.Removed(detector("restart")));
        assertThat(Evidence.of(twin.mirror(), alert.evidence())).contains(evidence);
        String text = evidence.kept().text().orElseThrow();
        assertThatThrownBy(() -> Evidence.read(text.replace(",70,", ",71,"), alert.evidence()))
                .isInstanceOf(Evidence.Altered.class);
    }

    @Test
    void anAlertThatADeadLeaderLeftWithoutItsCaseGetsItFromTheNext() throws Exception {
        String corridor = corridor("failover");
        twin.loseQuorum();
        watch.close();
        List<String> members = List.of(detector("failover"));
        String id = alerts.raise(
                TWIN, new Alerts.Breach("congestion", corridor, members, 2, 70, 35, TextHash.of(""), "ctt", corridor));
        begin();
        twin.lead();
        assertThat(withCase(corridor).id()).isEqualTo(id);

        CLOCK.set(CLOCK.instant().plus(Duration.ofMinutes(6)));
        until(() -> standing(corridor), List::isEmpty);
        assertThat(alerts.steps(TWIN, id).getLast().what()).isEqualTo("alert-lapsed");
    }

    @Test
    void aJamThatOutlastsItsCaseGetsAnother() throws Exception {
        String corridor = corridor("lasting");
        traffic("lasting", 70, 5);
        Alert alert = withCase(corridor);
        Dispatch dispatch = engine.controlRoom().dispatch();
        dispatch.take(Set.of("twin-wait"), Duration.ofMinutes(1), 100).stream()
                .filter(job -> alert.caseNumber().equals(Optional.of(job.caseNumber())))
                .forEach(job -> dispatch.finish(job, Map.of()));

        traffic("lasting", 70, 16);
        assertThat(until(() -> withCaseOf(corridor), number -> !number.equals(alert.caseNumber())))
                .isPresent();
        assertThat(standing(corridor)).extracting(Alert::id).containsExactly(alert.id());
    }

    private static Optional<String> withCaseOf(String subject) {
        return standing(subject).getFirst().caseNumber();
    }

    @Test
    void aNewTableIsFollowedAndABrokenOneIsNamedWhileTheLastGoodOneHolds() throws Exception {
        String shipped = ShippedTables.file("cte-watch");
        String north = air("north", 120);
        deploy(shipped.replace(">200<", ">100<").replace(">150<", ">50<"));
        Alert alert = withCase(north);
        assertThat(alert.threshold()).isEqualTo(100);

        deploy(shipped.replace(">150<", ">200<"));
        assertThat(until(watch::troubles, troubles -> !troubles.isEmpty()).get("cte-watch"))
                .contains("version 3, row watch-pollution");
        Evidence evidence = Evidence.of(
                        twin.mirror(), withCase(air("south", 120)).evidence())
                .orElseThrow();
        assertThat(evidence.table().version()).isEqualTo(2);
    }

    @Test
    void aTableThatIsYetToBeDeployedOrReadIsNotCalledBroken_oneThatStaysAwayIs() throws Exception {
        SetClock clock = new SetClock(CLOCK.instant());
        AtomicInteger asked = new AtomicInteger();
        Dispatch starting = face(Dispatch.class, (self, method, with) -> {
            asked.incrementAndGet();
            throw switch ((String) with[0]) {
                case "ctt-watch" -> new EngineException.NotCurrent(null);
                case "iot-watch" -> new EngineException.NoQuorum(null);
                default -> new EngineException.NotFound("decision", "cte-watch");
            };
        });
        Engine standby = face(Engine.class, (self, method, with) -> new ControlRoom(null, alerts, starting, null));
        Journal following = face(
                Journal.class,
                (self, method, with) -> method.getName().equals("follow") ? (AutoCloseable) () -> {} : false);
        try (Watch early = new Watch(new TwinConfig(Path.of(""), clock), standby, following, twin.mirror(), graph)) {
            until(asked::get, times -> times > Service.values().length);
            assertThat(early.troubles()).isEmpty();

            clock.set(clock.instant().plus(Duration.ofMinutes(3)));
            assertThat(until(early::troubles, troubles -> !troubles.isEmpty())).containsOnlyKeys("cte-watch");
        }
    }

    private static <T> T face(Class<T> face, InvocationHandler answering) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, answering));
    }

    @Test
    void noValueOfAHouseholdIsInAnAlertOrItsEvidence() throws Exception {
        Entity meter = Entity.of(Terms.METER, "home").having(Terms.PERSONAL, true);
        twin.describe(List.of(meter));
        twin.append(
                reading(meter.id(), Terms.ENERGY, 4711.25),
                new Fault(meter.id(), Fault.Kind.REPLAY, CLOCK.instant(), 5, Map.of()));
        Alert alert = withCase(meter.id());
        assertThat(alert.value()).isEqualTo(5);
        assertThat(twin.mirror().kept(Evidence.SHELF, alert.evidence()).orElseThrow())
                .contains("REPLAY")
                .doesNotContain("4711.25");

        Lookout next = new Lookout(
                Tables.NONE, twin.mirror().now()::entity, twin.config().zone(), CLOCK.instant());
        assertThat(new Past(twin.mirror()).refill(next, CLOCK.instant()).toString())
                .as("nor in the memory of a watch that begins anew")
                .doesNotContain("4711.25");
        assertThat(next.device(meter.id()).orElseThrow().heard()).isNotNull();
    }

    private static String corridor(String name) {
        Entity corridor = Entity.of(Terms.CORRIDOR, name);
        twin.describe(List.of(
                corridor,
                Entity.of(Terms.DETECTOR, name + "-b"),
                Entity.of(Terms.DETECTOR, name)
                        .having(Terms.ENTRY, true)
                        .linking(Terms.ON_CORRIDOR, List.of(corridor.id()))
                        .linking(Terms.NEIGHBOURS, List.of(beside(name)))));
        return corridor.id();
    }

    private static void traffic(String name, double level, int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            CLOCK.set(CLOCK.instant().plusSeconds(60));
            twin.append(Stream.of(detector(name), beside(name))
                    .flatMap(id -> Stream.of(reading(id, Terms.OCCUPANCY, level), reading(id, Terms.QUEUE, level)))
                    .toArray(Event[]::new));
        }
    }

    /** Creates a district whose station has reported this index for half an hour. */
    private static String air(String name, double index) {
        Entity district = Entity.of(Terms.DISTRICT, name);
        Entity station = Entity.of(Terms.AIR_STATION, name).linking(Terms.IN_DISTRICT, List.of(district.id()));
        twin.describe(List.of(district, station));
        List<Event> readings = new ArrayList<>();
        for (int minute = 0; minute < 30; minute++) {
            CLOCK.set(CLOCK.instant().plusSeconds(60));
            readings.add(reading(station.id(), Terms.AQI, index));
        }
        twin.journal().append(readings);
        return district.id();
    }

    private static void deploy(String table) {
        engine.models().deploy(ANALYST, "cte", files(Service.CTE, table));
    }

    private static Map<String, byte[]> files(Service service, String table) {
        return Map.of(
                service.key() + ".bpmn", PROCESS.formatted(service.key()).getBytes(StandardCharsets.UTF_8),
                service.decision() + ".dmn", table.getBytes(StandardCharsets.UTF_8));
    }

    private static String detector(String name) {
        return Terms.id(Terms.DETECTOR, name);
    }

    private static String beside(String name) {
        return detector(name + "-b");
    }

    private static Event reading(String device, String attribute, double value) {
        return new Reading(device, attribute, CLOCK.instant(), value, CLOCK.millis(), Quality.TRUSTED);
    }

    private static List<Alert> standing(String subject) {
        return alerts.standing(TWIN, Optional.empty()).stream()
                .filter(alert -> alert.subject().equals(subject))
                .toList();
    }

    private static Alert withCase(String subject) throws InterruptedException {
        return until(
                        () -> standing(subject),
                        found -> found.size() == 1
                                && found.getFirst().caseNumber().isPresent())
                .getFirst();
    }

    private static <T> T until(Supplier<T> look, Predicate<T> wanted) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        for (T seen = look.get(); ; seen = look.get()) {
            if (wanted.test(seen)) {
                return seen;
            }
            assertThat(System.nanoTime() - end).as("still %s", seen).isNegative();
            Thread.sleep(20);
        }
    }
}
