package org.chancery.features.city.twin.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.chancery.features.city.twin.workers.CityJobFixture.CORRIDOR;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.twin.CannedForecaster;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the job handlers without an engine. */
class CityJobHandlersTest {

    private static final Map<String, String> PROPERTIES = Map.of(
            "window", "PT10M",
            "before", "PT3M",
            "patience", "PT5M",
            "leastHours", "20");

    private final List<String> open = new ArrayList<>(List.of("first", "second"));

    private CityJobFixture city;
    private List<TwinJobHandler> handlers;

    @BeforeEach
    void build(@TempDir Path directory) {
        city = new CityJobFixture(directory, new ManuallySetClock(Instant.parse("2026-11-23T00:00:00Z")));
        CityCaseService openCasesStub = (CityCaseService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {CityCaseService.class},
                (proxy, method, arguments) -> open.stream()
                        .map(number -> new CityCase(
                                number,
                                number.equals("first") ? "ctt" : "cte",
                                "",
                                "",
                                Instant.EPOCH,
                                List.of(),
                                Optional.empty()))
                        .toList());
        handlers = city.handlers(new CityServices(null, null, openCasesStub, null));
    }

    @AfterEach
    void close() throws Exception {
        city.close();
    }

    @Test
    void jamThatOnlySuspectReadingsShowIsNone() {
        city.reportTraffic(ReadingQuality.NEIGHBOURS_DISAGREE, 90, 1400, 120);
        assertThat(runJob("twin-congestion", CORRIDOR))
                .containsEntry("detectors", 0L)
                .containsEntry("occupancy", 0.0);
    }

    @Test
    void districtIsHeldByOneCaseUntilThatHasEnded() {
        Job second = new Job("job", "twin-air", "second", "read", Map.of("subject", city.district()), PROPERTIES);

        assertThat(runJob("twin-air", city.district())).containsEntry("held", false);
        assertThat(runJob(second)).containsEntry("held", true);
        assertThat(runJob("twin-air", city.district())).containsEntry("held", false);
        open.remove("first");
        assertThat(runJob(second)).containsEntry("held", false);
    }

    @Test
    void fewMissingReportsAreMadeUpFor() {
        city.reportTurns(14, CannedForecaster.TURNS);

        String hash = (String) runJob("twin-forecast", CORRIDOR).get("forecastHash");

        assertThat(city.forecasts
                        .find(Actor.TWIN, hash)
                        .orElseThrow()
                        .resultNow()
                        .counts())
                .contains("A3B3,B3C3,00:00,140", "A3B3,B3C3,00:10,140", "A3B3,B3B2,00:00,10");
    }

    @ParameterizedTest
    @CsvSource({"13, B3C3=14", "15, B3C3=14 elsewhere=2", "15, B3C3=-4", "15, many"})
    void gapsAndUnknownTurnsGiveNoForecast(int minutes, String turns) {
        city.reportTurns(minutes, turns);

        assertThat(runJob("twin-forecast", CORRIDOR))
                .containsEntry("forecast", "no-counts")
                .containsEntry("planHash", null);
    }

    @Test
    void placeOutsideTheModelGetsNoPlanForOtherSignals() {
        city.reportTurns(15, CannedForecaster.TURNS);

        assertThat(runJob("twin-forecast", CityVocabulary.id(CityVocabulary.SIGNAL, "B1")))
                .containsEntry("forecast", "outside");
    }

    @Test
    void planIsNotSentIfTheModelHasChangedSinceItsForecast() throws IOException {
        Job order = orderJob();
        Files.writeString(city.model.orElseThrow().files().getFirst(), " ", StandardOpenOption.APPEND);

        assertThat(runJob(order).get("failures")).asString().contains("the traffic model has changed");
        assertThat(city.sent).hasValue(0);
    }

    @Test
    void noOtherServicePlanOrLongerPeriodReachesTheSignals() {
        Job order = orderJob();
        String rejected = city.forecasts
                .find(Actor.TWIN, (String) order.variables().get("forecastHash"))
                .orElseThrow()
                .resultNow()
                .forecast()
                .alternatives()
                .getLast()
                .plan()
                .hash();

        assertThatIllegalStateException()
                .isThrownBy(
                        () -> runJob(new Job("job", order.topic(), "second", "step", order.variables(), PROPERTIES)));
        Map.of("planHash", rejected, "periodEnd", "2030-01-01T00:00Z").forEach((name, value) -> {
            Map<String, Object> variables = new HashMap<>(order.variables());
            variables.put(name, value);
            assertThatIllegalStateException().isThrownBy(() -> runJob(job(order.topic(), variables)));
        });
        assertThat(city.sent).hasValue(0);
    }

    @Test
    void planIsNotSentAfterItsPeriod() {
        Job order = orderJob();
        city.advanceClock(Duration.ofHours(1));

        assertThat(runJob(order)).containsEntry("orders", 0L);
    }

    @Test
    void caseOfRelease1CanTakeItsPlanBackButApplyNoOther() {
        String signal = city.onCorridor(CityVocabulary.SIGNAL).getFirst();
        city.execute("old", "first", signal, CityVocabulary.PROGRAMME, "peak", Duration.ZERO);

        assertThat(runJob(job("twin-plan", Map.of("plan", "A"))))
                .containsEntry("signalsFailed", 1L)
                .containsEntry("orders", 0L);
        assertThat(runJob(job("twin-plan", Map.of("plan", "NONE")))).containsEntry("notApplied", 0L);
        assertThat(city.reportedValues(List.of(signal), CityVocabulary.PROGRAMME))
                .containsOnly("normal");
    }

    @Test
    void whyAnOrderFailedIsReportedInWords() {
        city.failing.put(city.onCorridor(CityVocabulary.SIGNAL).getFirst(), "no-answer");
        assertThat(runJob(orderJob()).get("failures")).asString().endsWith(": 设备没有应答 / the device did not answer");
    }

    @Test
    void caseLearnsNeitherNameNorCountOfAMeterThatEverWasAHouseholds() {
        CityEntity meter = CityEntity.of(CityVocabulary.METER, "trial");
        city.twin.describe(List.of(meter.withProperty(CityVocabulary.PERSONAL, true)));
        city.twin.describe(List.of(meter));
        city.report(List.of(meter.id()), ReadingQuality.STUCK, Map.of(CityVocabulary.ENERGY, 1834.5));
        assertThat(runJob("twin-device", meter.id()))
                .containsAllEntriesOf(Map.of("household", true, "ailment", "none"))
                .doesNotContainKey("place");
        Map<String, String> properties = Map.of("workerInputs", "subject", "workerResults", "energyQuality");
        Job read = new Job("job", TwinTopics.READ, "first", "step", Map.of("subject", meter.id()), properties);
        assertThat(new TwinReadHandler(city.twin::current).handle(read))
                .isEqualTo(Map.of("energyQuality", new CityCaseService.PersonalValue("STUCK")));
    }

    @Test
    void commandsToAPersonalDeviceRevealNeitherReadingsNorName() {
        List<String> signals = city.onCorridor(CityVocabulary.SIGNAL);
        CityEntity signal =
                city.twin.readModel().now().entity(signals.getFirst()).orElseThrow();
        city.twin.describe(List.of(signal.withProperty(CityVocabulary.PERSONAL, true)));
        city.report(List.of(signal.id()), ReadingQuality.TRUSTED, Map.of(CityVocabulary.PROGRAMME, "normal"));
        signals.forEach(id -> city.failing.put(id, "no-answer"));

        Map<String, Object> result = runJob(orderJob());

        assertThat(result).as("that it needs no order would tell").containsEntry("orders", (long) signals.size());
        assertThat(result.get("failures")).asString().contains(signal.id() + ": ");
        assertThat(city.twin.readModel().document(DeviceCommandIssuer.COLLECTION, (String) result.get("ordersHash")))
                .get()
                .asString()
                .doesNotContain("\nread ");
    }

    @Test
    void jobThatIsDoneAgainGivesNoOrderTwiceAndReportsTheSame() {
        Job job = orderJob();
        Map<String, Object> result = runJob(job);
        assertThat(runJob(job)).isEqualTo(result).containsEntry("orders", 5L);
        assertThat(city.sent).hasValue(5);
        assertThat(city.reportedValues(city.onCorridor(CityVocabulary.SIGN), CityVocabulary.MESSAGE))
                .isEmpty();
        String stored = city.twin
                .readModel()
                .document(DeviceCommandIssuer.COLLECTION, (String) result.get("ordersHash"))
                .orElseThrow();
        assertThat(Sha256.base64Url(stored)).isEqualTo(result.get("ordersHash"));
        assertThat(stored)
                .contains(
                        " SENT\n",
                        " CONFIRMED\n",
                        "read 2026-11-23T00:00:00Z 7 ",
                        " " + CannedForecaster.TIMINGS + "\n");
    }

    @Test
    void possiblyAppliedCommandIsRevertedToo() {
        List<String> signals = city.onCorridor(CityVocabulary.SIGNAL);
        city.report(signals, ReadingQuality.TRUSTED, Map.of(CityVocabulary.PROGRAMME, "normal"));
        city.failing.put(signals.getLast(), "no-read-back");
        runJob(orderJob());
        city.failing.clear();
        assertThat(runJob("twin-take-back", CORRIDOR)).containsEntry("orders", (long) signals.size());
    }

    @Test
    void dayWithTooFewHoursAddsToNoTier() {
        city.reportAir(19, 400);
        city.reportAir(24, 222);
        city.reportAir(23, 300);
        city.reportAir(1, 420);
        assertThat(runJob("twin-air", city.district()))
                .containsAllEntriesOf(Map.of("aqiNow", 420L, "aqi1", 305L, "aqi2", 222L, "aqi3", 0L, "hours", 24L));
    }

    @Test
    void manuallyServedPostIsNotifiedOfTheLifting() {
        List<String> posts = city.linkedIds(CityVocabulary.POST, CityVocabulary.IN_DISTRICT, city.district());
        posts.forEach(post -> city.failing.put(post, "refused"));
        Map<String, Object> blue = Map.of("subject", city.district(), "tier", "blue", "fireworks", "blue");
        assertThat(runJob(job("twin-post", blue)))
                .containsEntry("notApplied", 1L)
                .containsEntry("ordersLeft", 0L);
        city.advanceClock(Duration.ofHours(1));
        city.report(posts, ReadingQuality.TRUSTED, Map.of(CityVocabulary.REGIME, "normal"));
        Map<String, Object> lifted =
                Map.of("subject", city.district(), "tier", "normal", "fireworks", "normal", "classes", "normal");
        assertThat(runJob(job("twin-post", lifted))).containsEntry("orders", 1L).containsEntry("ordersLeft", 0L);
    }

    @Test
    void ofAHouseholdsMeterOnlyTheFaultsOfItsMessagesAreLookedAt() {
        CityEntity lamp = CityEntity.of(CityVocabulary.LAMP, "trial").withProperty(CityVocabulary.PERIOD, 60);
        CityEntity meter = CityEntity.of(CityVocabulary.METER, "trial")
                .withProperty(CityVocabulary.PERIOD, 60)
                .withProperty(CityVocabulary.PERSONAL, true);
        city.twin.describe(List.of(lamp, meter));
        assertThat(runJob("twin-device", lamp.id())).containsEntry("ailment", "silent");
        city.report(List.of(lamp.id()), ReadingQuality.TRUSTED, Map.of(CityVocabulary.POWER, 0.4));
        city.advanceClock(Duration.ofHours(2));
        city.report(List.of(lamp.id()), ReadingQuality.LATE, Map.of(CityVocabulary.POWER, 0.4));
        assertThat(runJob("twin-device", lamp.id())).containsEntry("ailment", "silent");
        city.report(List.of(lamp.id(), meter.id()), ReadingQuality.STUCK, Map.of(CityVocabulary.POWER, 0.4));
        assertThat(runJob("twin-device", lamp.id())).containsEntry("ailment", "stuck");
        assertThat(runJob("twin-device", meter.id())).containsEntry("ailment", "none");
        city.twin.append(new IngestFault(meter.id(), IngestFault.Kind.REPLAY, city.clock.instant(), 1, Map.of()));
        assertThat(runJob("twin-device", meter.id()))
                .containsEntry("ailment", "replay")
                .doesNotContainKey("trustedBefore");
    }

    /** Returns a job that applies a newly forecast plan for an hour. */
    private Job orderJob() {
        city.reportTurns(15, CannedForecaster.TURNS);
        Map<String, Object> variables = new HashMap<>(runJob("twin-forecast", CORRIDOR));
        variables.putAll(Map.of("periodStart", "2026-11-23T08:00+08:00", "periodEnd", "2026-11-23T09:00+08:00"));
        return job("twin-plan-order", variables);
    }

    private static Job job(String topic, Map<String, Object> variables) {
        return new Job(UUID.randomUUID().toString(), topic, "first", "step", variables, PROPERTIES);
    }

    private Map<String, Object> runJob(String topic, String subject) {
        return runJob(job(topic, Map.of("subject", subject)));
    }

    private Map<String, Object> runJob(Job job) {
        return handlers.stream()
                .filter(topic -> topic.topic().equals(job.topic()))
                .findFirst()
                .orElseThrow()
                .handle(job);
    }
}
