package org.chancery.features.city.twin.alerting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.alerting.AlertDryRun.Alert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates the bundled alert tables on readings, minute by minute from noon in Shanghai. */
class ShippedAlertRulesTest {

    private static final Instant NOON = Instant.parse("2027-03-01T04:00:00Z");
    private static final String CORRIDOR = CityVocabulary.id(CityVocabulary.CORRIDOR, "main");
    private static final String NORTH = CityVocabulary.id(CityVocabulary.DISTRICT, "north");

    private final List<CityEntity> city = new ArrayList<>();
    private final Set<Alert> allRaised = new LinkedHashSet<>();
    private DryRunEvaluator evaluator;
    private Instant now = NOON;

    @Test
    void entryDetectorsOfOneCorridorShareAnAlertAndOthersRaiseNone() {
        List<String> detectors =
                List.of(entryDetector("west"), entryDetector("east"), device(CityVocabulary.DETECTOR, "inner"));
        assertThat(run(10, minute -> detectors.stream().flatMap(id -> traffic(id, 80, ReadingQuality.TRUSTED))))
                .containsExactly(new Alert("congestion", CORRIDOR, detectors.subList(0, 2), true));
        assertThat(run(10, minute -> detectors.stream().flatMap(id -> traffic(id, 0, ReadingQuality.TRUSTED))))
                .isEmpty();
    }

    @Test
    void untrustedReadingsLeadAtMostToAnInspection() {
        String spoofed = entryDetector("spoofed");
        String stuck = entryDetector("stuck");
        String drifting = entryDetector("drifting");
        String shifted = entryDetector("shifted");
        String replayed = entryDetector("replayed");
        run(
                30,
                minute -> Stream.of(
                                traffic(spoofed, 90, ReadingQuality.NEIGHBOURS_DISAGREE),
                                traffic(stuck, 90, ReadingQuality.STUCK),
                                traffic(drifting, 90, ReadingQuality.DRIFTING),
                                traffic(shifted, 90, ReadingQuality.CLOCK_SHIFTED),
                                Stream.of(
                                        fault(shifted, IngestFault.Kind.CLOCK_SHIFT),
                                        fault(replayed, IngestFault.Kind.REPLAY)))
                        .flatMap(events -> events));
        assertThat(allRaised)
                .extracting(Alert::rule, Alert::subject)
                .containsExactlyInAnyOrder(
                        tuple("spoofed", spoofed),
                        tuple("stuck", stuck),
                        tuple("drifting", drifting),
                        tuple("clock-shifted", shifted),
                        tuple("replayed", replayed));
    }

    @Test
    void lampIsCheckedByItsSwitchAndTheHour() {
        String failed = device(CityVocabulary.LAMP, "failed");
        String burning = device(CityVocabulary.LAMP, "burning");
        String off = device(CityVocabulary.LAMP, "off");
        String on = device(CityVocabulary.LAMP, "on");
        IntFunction<Stream<TwinEvent>> lamps = minute -> Stream.of(
                        lamp(failed, "auto", 0), lamp(burning, "auto", 0.12), lamp(off, "off", 0), lamp(on, "on", 0.12))
                .flatMap(events -> events);
        assertThat(run(60, lamps))
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("lamp-by-day", burning));
        assertThat(run(9 * 60, lamps))
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("lamp-dark", failed));
        assertThat(allRaised).hasSize(2);
    }

    @Test
    void meterThatRunsBackwardsIsReportedUnlessItIsAHouseholds() {
        String shop = device(CityVocabulary.METER, "shop");
        String home = device(CityVocabulary.METER, "home");
        city.add(city.removeLast().withProperty(CityVocabulary.PERSONAL, true));
        run(
                20,
                minute -> Stream.of(shop, home)
                        .map(id -> reading(
                                id,
                                CityVocabulary.ENERGY,
                                500.0 - minute,
                                minute == 0 ? ReadingQuality.TRUSTED : ReadingQuality.IMPOSSIBLE)));
        assertThat(allRaised).containsExactly(new Alert("meter-backwards", shop, List.of(shop), true));
    }

    @Test
    void outageIsOneAlertAndNoCaseButWhoStaysSilentAfterItIsInspected() {
        List<String> signs = IntStream.range(0, 300)
                .mapToObj(number -> device(CityVocabulary.SIGN, "s" + number))
                .toList();
        device(CityVocabulary.SIGN, "never heard");
        // They fall silent over five minutes, and come back over ten.
        List<Alert> after = run(
                150,
                minute -> IntStream.range(0, signs.size())
                        .filter(sign -> minute <= sign / 60 || sign > 0 && minute >= 60 + sign / 30)
                        .mapToObj(sign ->
                                reading(signs.get(sign), CityVocabulary.MESSAGE, "blank", ReadingQuality.TRUSTED)));
        assertThat(after).containsExactly(new Alert("silent", signs.getFirst(), signs.subList(0, 1), true));
        assertThat(allRaised.stream().filter(alert -> !after.contains(alert)))
                .isNotEmpty()
                .allMatch(alert -> alert.subject().equals(NORTH) && !alert.opensCase());
    }

    @Test
    void firstToFallSilentInAnOutageGetNoCaseEither() {
        List<String> signs = IntStream.range(0, 40)
                .mapToObj(number -> device(CityVocabulary.SIGN, "s" + number))
                .toList();
        run(
                60,
                minute -> IntStream.range(0, signs.size())
                        .filter(sign -> minute <= sign / 5)
                        .mapToObj(sign ->
                                reading(signs.get(sign), CityVocabulary.MESSAGE, "blank", ReadingQuality.TRUSTED)));
        assertThat(allRaised).isNotEmpty().noneMatch(Alert::opensCase);
    }

    @Test
    void alwaysLateDeviceIsSilentButABacklogIsNot() {
        String heldBack = entryDetector("held-back");
        String caughtUp = entryDetector("caught-up");
        run(
                40,
                minute -> Stream.concat(
                        traffic(heldBack, 5, minute == 0 ? ReadingQuality.TRUSTED : ReadingQuality.LATE),
                        traffic(caughtUp, 5, minute % 10 == 0 ? ReadingQuality.TRUSTED : ReadingQuality.LATE)));
        assertThat(allRaised).extracting(Alert::rule).containsOnly("silent");
        assertThat(allRaised).extracting(Alert::subject).containsOnly(heldBack);
    }

    @ParameterizedTest
    @CsvSource({"'', 20, 25", "'\"silentAfterMinutes\": 2,', 20, 3", "'\"silentAfterMinutes\": 2,', 120, 7"})
    void silentDeviceIsReportedAfterTheLimitOfItsType(String limit, int period, int minutes) {
        String file = """
                {"domain": {"types": {"Probe": {%s "label": {"en": "Probe"}, "source": "device"}}}}""".formatted(limit);
        CityDomains domains = CityDomains.of(List.of(new ModelFiles(new TreeMap<>(Map.of("pond.domain", file)))));
        CityEntity probe = CityEntity.of("Probe", "p").withProperty(CityVocabulary.PERIOD, period);
        BreachDetector detector = new BreachDetector(
                AlertRuleTables.EMPTY.reload(domains, AlertTablesFixture::decide, true),
                _ -> Optional.of(probe),
                ZoneId.of("UTC"),
                now);
        detector.accept(reading(probe.id(), "oxygen", 8.0, ReadingQuality.TRUSTED), now);

        Instant due = now.plusSeconds(60L * minutes);
        detector.sweep(due);
        assertThat(detector.snapshot(due).breaches()).isEmpty();
        detector.sweep(due.plusSeconds(1));
        assertThat(detector.snapshot(due.plusSeconds(1)).breaches())
                .containsOnlyKeys(new RuleBreach.Key("silent", probe.id()));
    }

    @Test
    void everyRuleHasWordsInBothLanguages() {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            ResourceBundle bundle = ResourceBundle.getBundle("org.chancery.features.city.messages", locale);
            assertThat(AlertCaseType.of(CityDomains.BUILT_IN))
                    .flatMap(AlertCaseType::rules)
                    .map(rule -> "alert.rule." + rule.code())
                    .hasSize(12)
                    .allMatch(key -> bundle.containsKey(key)
                            || CityDomains.BUILT_IN.findText(key, locale).isPresent());
        }
    }

    /** @return the alerts that are active at the end */
    private List<Alert> run(int minutes, IntFunction<Stream<TwinEvent>> events) {
        if (evaluator == null) {
            evaluator = new DryRunEvaluator(city, AlertTablesFixture::decide, ZoneId.of("Asia/Shanghai"), now);
        }
        List<Alert> active = List.of();
        for (int minute = 0; minute < minutes; minute++) {
            now = now.plusSeconds(60);
            active = evaluator.step(now, events.apply(minute).toList());
            allRaised.addAll(active);
        }
        return active;
    }

    private String device(String type, String name) {
        city.add(CityEntity.of(type, name)
                .withProperty(CityVocabulary.PERIOD, 60)
                .withRelationship(CityVocabulary.IN_DISTRICT, List.of(NORTH))
                .withRelationship(CityVocabulary.ON_CORRIDOR, List.of(CORRIDOR)));
        return city.getLast().id();
    }

    private String entryDetector(String name) {
        String id = device(CityVocabulary.DETECTOR, name);
        city.add(city.removeLast().withProperty(CityVocabulary.ENTRY, true));
        return id;
    }

    private Stream<TwinEvent> traffic(String detector, double level, ReadingQuality quality) {
        return Stream.of(CityVocabulary.OCCUPANCY, CityVocabulary.QUEUE)
                .map(attribute -> reading(detector, attribute, level, quality));
    }

    private Stream<TwinEvent> lamp(String id, String position, double power) {
        return Stream.of(
                reading(id, CityVocabulary.SWITCH, position, ReadingQuality.TRUSTED),
                reading(id, CityVocabulary.POWER, power, ReadingQuality.TRUSTED));
    }

    private TwinEvent reading(String device, String attribute, Object value, ReadingQuality quality) {
        return new SensorReading(device, attribute, now, value, now.getEpochSecond(), quality);
    }

    private TwinEvent fault(String device, IngestFault.Kind kind) {
        return new IngestFault(device, kind, now, 1, Map.of());
    }
}
