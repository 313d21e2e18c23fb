package org.chancery.twin.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.twin.work.TrialCity.CORRIDOR;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.TextHash;
import org.chancery.twin.Entity;
import org.chancery.twin.Fault;
import org.chancery.twin.Quality;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the job handlers without an engine. */
class CityTopicsTest {

    private static final Map<String, String> PROPERTIES = Map.of(
            "window", "PT10M",
            "before", "PT3M",
            "rushPerCent", "75",
            "horizon", "PT15M",
            "patience", "PT5M",
            "leastHours", "20");

    private final List<String> open = new ArrayList<>(List.of("first", "second"));

    private TrialCity city;
    private List<Topic> topics;

    @BeforeEach
    void build(@TempDir Path folder) {
        city = new TrialCity(folder, new SetClock(Instant.parse("2026-11-23T00:00:00Z")));
        Dispatch knowingWhatIsOpen = (Dispatch) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Dispatch.class},
                (proxy, method, arguments) -> open.stream()
                        .map(number -> new CityCase(number, "", "", "", Instant.EPOCH, List.of(), Optional.empty()))
                        .toList());
        topics = city.topics(new ControlRoom(null, null, knowingWhatIsOpen, null));
    }

    @AfterEach
    void close() throws Exception {
        city.close();
    }

    @Test
    void aJamThatOnlySuspectReadingsShowIsNone() {
        city.traffic(Quality.NEIGHBOURS_DISAGREE, 90, 1400, 120);
        assertThat(work("twin-corridor", CORRIDOR))
                .containsEntry("detectors", 0L)
                .containsEntry("occupancy", 0.0);
    }

    @Test
    void aCorridorIsHeldByOneCaseUntilThatHasEnded() {
        Job second = new Job("job", "twin-corridor", "second", "read", Map.of("subject", CORRIDOR), PROPERTIES);
        assertThat(work("twin-corridor", CORRIDOR)).containsEntry("held", false);
        assertThat(work(second)).containsEntry("held", true);
        assertThat(work("twin-corridor", CORRIDOR)).containsEntry("held", false);
        open.remove("first");
        assertThat(work(second)).containsEntry("held", false);
    }

    @Test
    void plansAreComparedInPerCentOrNotAtAll() {
        assertThat(work("twin-what-if", CORRIDOR))
                .containsAllEntriesOf(Map.of("gainB", 50.0, "riseC", 15.0, "leadCA", 12.0))
                .containsEntry("tripsC", "300 (-60%) · 207 (+15.0%) · 300");
        city.forecast = List.of();
        assertThat(work("twin-what-if", CORRIDOR))
                .containsOnlyKeys("forecast", "effectWithout")
                .containsEntry("forecast", "none")
                .containsEntry("effectWithout", null);
    }

    @Test
    void theEmptyRoadAfterTheRushIsNoMeritButAStandstillCounts() {
        city.traffic(Quality.TRUSTED, 48, 1400, 100);
        work(job("twin-plan", Map.of("subject", CORRIDOR, "plan", "A")));
        city.pass(Duration.ofMinutes(5));
        city.traffic(Quality.TRUSTED, 60, 200, 150);
        city.pass(Duration.ofMinutes(5));
        city.traffic(Quality.TRUSTED, 5, 600, 25);
        assertThat(work("twin-travel-effect", CORRIDOR))
                .containsAllEntriesOf(Map.of("effectBefore", 600.0, "effectAfter", 900.0));
    }

    @Test
    void whyAnOrderFailedIsToldInWords() {
        city.failing.put(city.onCorridor(Terms.SIGNAL).getFirst(), "no-answer");
        assertThat(work(job("twin-plan", Map.of("subject", CORRIDOR, "plan", "A")))
                        .get("failures"))
                .asString()
                .endsWith(": 设备没有应答 / the device did not answer");
    }

    @Test
    void aCaseLearnsNeitherNameNorCountOfAMeterThatEverWasAHouseholds() {
        Entity meter = Entity.of(Terms.METER, "trial");
        city.twin.describe(List.of(meter.having(Terms.PERSONAL, true)));
        city.twin.describe(List.of(meter));
        city.report(List.of(meter.id()), Quality.STUCK, Map.of(Terms.ENERGY, 1834.5));
        assertThat(work("twin-device", meter.id()))
                .containsAllEntriesOf(Map.of("household", true, "ailment", "none"))
                .doesNotContainKey("place");
        Map<String, String> asked = Map.of("workerInputs", "subject", "workerResults", "energyQuality");
        Job read = new Job("job", Dispatch.READ, "first", "step", Map.of("subject", meter.id()), asked);
        assertThat(new ReadTheTwin(city.twin::current).work(read))
                .isEqualTo(Map.of("energyQuality", new Dispatch.Personal("STUCK")));
    }

    @Test
    void ordersToAPersonalDeviceTellNeitherWhatItReportsNorItsName() {
        List<String> signals = city.onCorridor(Terms.SIGNAL);
        Entity signal = city.twin.mirror().now().entity(signals.getFirst()).orElseThrow();
        city.twin.describe(List.of(signal.having(Terms.PERSONAL, true)));
        city.report(List.of(signal.id()), Quality.TRUSTED, Map.of(Terms.PROGRAMME, "peak"));
        signals.forEach(id -> city.failing.put(id, "no-answer"));

        Map<String, Object> told = work(job("twin-plan", Map.of("subject", CORRIDOR, "plan", "A")));

        assertThat(told).as("that it needs no order would tell").containsEntry("orders", (long) signals.size());
        assertThat(told.get("failures")).asString().contains(signal.id() + ": ");
        assertThat(city.twin.mirror().kept(Orders.SHELF, (String) told.get("ordersHash")))
                .get()
                .asString()
                .doesNotContain("\nread ");
    }

    @Test
    void aJobThatIsDoneAgainGivesNoOrderTwiceAndTellsTheSame() {
        Job job = job("twin-plan", Map.of("subject", CORRIDOR, "plan", "B"));
        Map<String, Object> told = work(job);
        assertThat(work(job)).isEqualTo(told).containsEntry("orders", 6L);
        assertThat(city.sent).hasValue(6);
        assertThat(city.reported(city.onCorridor(Terms.SIGN), Terms.MESSAGE)).isEmpty();
        String kept = city.twin
                .mirror()
                .kept(Orders.SHELF, (String) told.get("ordersHash"))
                .orElseThrow();
        assertThat(TextHash.of(kept)).isEqualTo(told.get("ordersHash"));
        assertThat(kept).contains(" SENT\n", " CONFIRMED\n", "read 2026-11-23T00:00:00Z 7 peak\n");
    }

    @Test
    void whatMayHaveBeenAppliedWithoutBeingReadBackIsTakenBackToo() {
        List<String> signals = city.onCorridor(Terms.SIGNAL);
        city.report(signals, Quality.TRUSTED, Map.of(Terms.PROGRAMME, "normal"));
        city.failing.put(signals.getLast(), "no-read-back");
        work(job("twin-plan", Map.of("subject", CORRIDOR, "plan", "A")));
        city.failing.clear();
        assertThat(work("twin-take-back", CORRIDOR)).containsEntry("orders", (long) signals.size());
    }

    @Test
    void aDayWithTooFewHoursAddsToNoTier() {
        city.air(19, 400);
        city.air(24, 222);
        city.air(23, 300);
        city.air(1, 420);
        assertThat(work("twin-air", city.district()))
                .containsAllEntriesOf(Map.of("aqiNow", 420L, "aqi1", 305L, "aqi2", 222L, "aqi3", 0L, "hours", 24L));
    }

    @Test
    void aPostThatWasServedByHandIsToldOfTheLifting() {
        List<String> posts = city.linked(Terms.POST, Terms.IN_DISTRICT, city.district());
        posts.forEach(post -> city.failing.put(post, "refused"));
        Map<String, Object> blue = Map.of("subject", city.district(), "tier", "blue", "fireworks", "blue");
        assertThat(work(job("twin-post", blue))).containsEntry("notApplied", 1L).containsEntry("ordersLeft", 0L);
        city.pass(Duration.ofHours(1));
        city.report(posts, Quality.TRUSTED, Map.of(Terms.REGIME, "normal"));
        Map<String, Object> lifted =
                Map.of("subject", city.district(), "tier", "normal", "fireworks", "normal", "classes", "normal");
        assertThat(work(job("twin-post", lifted))).containsEntry("orders", 1L).containsEntry("ordersLeft", 0L);
    }

    @Test
    void ofAHouseholdsMeterOnlyTheFaultsOfItsMessagesAreLookedAt() {
        Entity lamp = Entity.of(Terms.LAMP, "trial").having(Terms.PERIOD, 60);
        Entity meter = Entity.of(Terms.METER, "trial").having(Terms.PERIOD, 60).having(Terms.PERSONAL, true);
        city.twin.describe(List.of(lamp, meter));
        assertThat(work("twin-device", lamp.id())).containsEntry("ailment", "silent");
        city.report(List.of(lamp.id()), Quality.TRUSTED, Map.of(Terms.POWER, 0.4));
        city.pass(Duration.ofHours(2));
        city.report(List.of(lamp.id()), Quality.LATE, Map.of(Terms.POWER, 0.4));
        assertThat(work("twin-device", lamp.id())).containsEntry("ailment", "silent");
        city.report(List.of(lamp.id(), meter.id()), Quality.STUCK, Map.of(Terms.POWER, 0.4));
        assertThat(work("twin-device", lamp.id())).containsEntry("ailment", "stuck");
        assertThat(work("twin-device", meter.id())).containsEntry("ailment", "none");
        city.twin.append(new Fault(meter.id(), Fault.Kind.REPLAY, city.clock.instant(), 1, Map.of()));
        assertThat(work("twin-device", meter.id()))
                .containsEntry("ailment", "replay")
                .doesNotContainKey("trustedBefore");
    }

    private static Job job(String topic, Map<String, Object> variables) {
        return new Job(UUID.randomUUID().toString(), topic, "first", "step", variables, PROPERTIES);
    }

    private Map<String, Object> work(String topic, String subject) {
        return work(job(topic, Map.of("subject", subject)));
    }

    private Map<String, Object> work(Job job) {
        return topics.stream()
                .filter(topic -> topic.name().equals(job.topic()))
                .findFirst()
                .orElseThrow()
                .work(job);
    }
}
