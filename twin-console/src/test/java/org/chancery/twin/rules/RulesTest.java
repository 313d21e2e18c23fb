package org.chancery.twin.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.twin.DryRun.Alert;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.Test;

/** Evaluates the bundled alert tables on readings, minute by minute from noon in Shanghai. */
class RulesTest {

    private static final Instant NOON = Instant.parse("2027-03-01T04:00:00Z");
    private static final String CORRIDOR = Terms.id(Terms.CORRIDOR, "main");
    private static final String NORTH = Terms.id(Terms.DISTRICT, "north");

    private final List<Entity> city = new ArrayList<>();
    private final Set<Alert> ever = new LinkedHashSet<>();
    private DryWatch watch;
    private Instant now = NOON;

    @Test
    void entryDetectorsOfOneCorridorShareAnAlertAndOthersRaiseNone() {
        List<String> detectors = List.of(entry("west"), entry("east"), device(Terms.DETECTOR, "inner"));
        assertThat(run(10, minute -> detectors.stream().flatMap(id -> traffic(id, 80, Quality.TRUSTED))))
                .containsExactly(new Alert("congestion", CORRIDOR, detectors.subList(0, 2), true));
        assertThat(run(10, minute -> detectors.stream().flatMap(id -> traffic(id, 0, Quality.TRUSTED))))
                .isEmpty();
    }

    @Test
    void whatIsNotTrustedLeadsToAnInspectionAtMostEachForItsOwnReason() {
        String spoofed = entry("spoofed");
        String stuck = entry("stuck");
        String drifting = entry("drifting");
        String shifted = entry("shifted");
        String replayed = entry("replayed");
        run(
                30,
                minute -> Stream.of(
                                traffic(spoofed, 90, Quality.NEIGHBOURS_DISAGREE),
                                traffic(stuck, 90, Quality.STUCK),
                                traffic(drifting, 90, Quality.DRIFTING),
                                traffic(shifted, 90, Quality.CLOCK_SHIFTED),
                                Stream.of(fault(shifted, Fault.Kind.CLOCK_SHIFT), fault(replayed, Fault.Kind.REPLAY)))
                        .flatMap(events -> events));
        assertThat(ever)
                .extracting(Alert::rule, Alert::subject)
                .containsExactlyInAnyOrder(
                        tuple("spoofed", spoofed),
                        tuple("stuck", stuck),
                        tuple("drifting", drifting),
                        tuple("clock-shifted", shifted),
                        tuple("replayed", replayed));
    }

    @Test
    void aLampIsJudgedByItsSwitchAndTheHour() {
        String failed = device(Terms.LAMP, "failed");
        String burning = device(Terms.LAMP, "burning");
        String off = device(Terms.LAMP, "off");
        String on = device(Terms.LAMP, "on");
        IntFunction<Stream<Event>> lamps = minute -> Stream.of(
                        lamp(failed, "auto", 0), lamp(burning, "auto", 0.12), lamp(off, "off", 0), lamp(on, "on", 0.12))
                .flatMap(events -> events);
        assertThat(run(60, lamps))
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("lamp-by-day", burning));
        assertThat(run(9 * 60, lamps))
                .extracting(Alert::rule, Alert::subject)
                .containsExactly(tuple("lamp-dark", failed));
        assertThat(ever).hasSize(2);
    }

    @Test
    void aMeterThatRunsBackwardsIsNamedUnlessItIsAHouseholds() {
        String shop = device(Terms.METER, "shop");
        String home = device(Terms.METER, "home");
        city.add(city.removeLast().having(Terms.PERSONAL, true));
        run(
                20,
                minute -> Stream.of(shop, home)
                        .map(id -> reading(
                                id, Terms.ENERGY, 500.0 - minute, minute == 0 ? Quality.TRUSTED : Quality.IMPOSSIBLE)));
        assertThat(ever).containsExactly(new Alert("meter-backwards", shop, List.of(shop), true));
    }

    @Test
    void anOutageIsOneAlertAndNoCaseButWhoStaysSilentAfterItIsInspected() {
        List<String> signs = IntStream.range(0, 300)
                .mapToObj(number -> device(Terms.SIGN, "s" + number))
                .toList();
        device(Terms.SIGN, "never heard");
        // They fall silent over five minutes, and come back over ten.
        List<Alert> after = run(
                150,
                minute -> IntStream.range(0, signs.size())
                        .filter(sign -> minute <= sign / 60 || sign > 0 && minute >= 60 + sign / 30)
                        .mapToObj(sign -> reading(signs.get(sign), Terms.MESSAGE, "blank", Quality.TRUSTED)));
        assertThat(after).containsExactly(new Alert("silent", signs.getFirst(), signs.subList(0, 1), true));
        assertThat(ever.stream().filter(alert -> !after.contains(alert)))
                .isNotEmpty()
                .allMatch(alert -> alert.subject().equals(NORTH) && !alert.opensCase());
    }

    @Test
    void theFirstToFallSilentInAnOutageGetNoCaseEither() {
        List<String> signs = IntStream.range(0, 40)
                .mapToObj(number -> device(Terms.SIGN, "s" + number))
                .toList();
        run(
                60,
                minute -> IntStream.range(0, signs.size())
                        .filter(sign -> minute <= sign / 5)
                        .mapToObj(sign -> reading(signs.get(sign), Terms.MESSAGE, "blank", Quality.TRUSTED)));
        assertThat(ever).isNotEmpty().noneMatch(Alert::opensCase);
    }

    @Test
    void whoseReportsAllComeLateIsSilent_butABacklogIsHeldAgainstNobody() {
        String heldBack = entry("held-back");
        String caughtUp = entry("caught-up");
        run(
                40,
                minute -> Stream.concat(
                        traffic(heldBack, 5, minute == 0 ? Quality.TRUSTED : Quality.LATE),
                        traffic(caughtUp, 5, minute % 10 == 0 ? Quality.TRUSTED : Quality.LATE)));
        assertThat(ever).extracting(Alert::rule).containsOnly("silent");
        assertThat(ever).extracting(Alert::subject).containsOnly(heldBack);
    }

    @Test
    void everyRuleHasWordsInBothLanguages() {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            assertThat(ResourceBundle.getBundle("org.chancery.console.messages", locale)
                            .keySet())
                    .containsAll(Stream.of(Rule.values())
                            .map(rule -> "alert.rule." + rule.code())
                            .toList());
        }
    }

    /** @return the alerts that are active at the end */
    private List<Alert> run(int minutes, IntFunction<Stream<Event>> events) {
        if (watch == null) {
            watch = new DryWatch(city, ShippedTables::decide, ZoneId.of("Asia/Shanghai"), now);
        }
        List<Alert> standing = List.of();
        for (int minute = 0; minute < minutes; minute++) {
            now = now.plusSeconds(60);
            standing = watch.step(now, events.apply(minute).toList());
            ever.addAll(standing);
        }
        return standing;
    }

    private String device(String type, String name) {
        city.add(Entity.of(type, name)
                .having(Terms.PERIOD, 60)
                .linking(Terms.IN_DISTRICT, List.of(NORTH))
                .linking(Terms.ON_CORRIDOR, List.of(CORRIDOR)));
        return city.getLast().id();
    }

    private String entry(String name) {
        String id = device(Terms.DETECTOR, name);
        city.add(city.removeLast().having(Terms.ENTRY, true));
        return id;
    }

    private Stream<Event> traffic(String detector, double level, Quality quality) {
        return Stream.of(Terms.OCCUPANCY, Terms.QUEUE).map(attribute -> reading(detector, attribute, level, quality));
    }

    private Stream<Event> lamp(String id, String position, double power) {
        return Stream.of(
                reading(id, Terms.SWITCH, position, Quality.TRUSTED), reading(id, Terms.POWER, power, Quality.TRUSTED));
    }

    private Event reading(String device, String attribute, Object value, Quality quality) {
        return new Reading(device, attribute, now, value, now.getEpochSecond(), quality);
    }

    private Event fault(String device, Fault.Kind kind) {
        return new Fault(device, kind, now, 1, Map.of());
    }
}
