package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.EngineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/** Tests the effect of each event type on the read model. */
class MirrorTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final Entity LAMP = Entity.of(Terms.LAMP, "l-1");

    @TempDir
    private Path folder;

    private final SetClock clock = new SetClock(NOON);
    private TrialTwin twin;

    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder, clock);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Reading power(int second, Object value, Quality quality) {
        return new Reading(LAMP.id(), Terms.POWER, NOON.plusSeconds(second), value, second, quality);
    }

    private static Order order(String id, String value, Order.Stage stage) {
        return new Order(id, "case-" + id, LAMP.id(), Terms.SWITCH, value, stage, NOON.plusNanos(1), "");
    }

    private List<Reading> history() {
        return twin.mirror().readings(LAMP.id(), Terms.POWER, Instant.MIN, Instant.MAX, 100);
    }

    private void nowAndAfterARestart(Runnable check) {
        check.run();
        twin.restart(() -> {});
        check.run();
    }

    @Test
    void anEmptyJournalIsAnEmptyCity() {
        assertThat(twin.mirror().since()).isEmpty();
        assertThat(twin.mirror().at(NOON).entities()).isEmpty();
        assertThat(history()).isEmpty();
        assertThatThrownBy(() -> twin.mirror().proof(LAMP.id(), Terms.POWER, NOON))
                .isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void anEntityComesBackAsItWasDescribed() throws ParseException {
        List<Object> json = Arrays.asList(
                null, true, 3, 3L, 3.0, new BigDecimal("1.10"), BigInteger.TEN.pow(30), Map.of("a\0b", List.of("😀")));
        Entity entity = LAMP.called("路灯", "lamp")
                .with("anything", new Attribute.Property(json, Map.of("unitCode", "KWT")))
                .linking(Terms.NEIGHBOURS, List.of("urn:b", "urn:a"))
                .at(new WKTReader().read("POLYGON ((87.6 43.8, 87.7 43.8, 87.7 43.9, 87.6 43.8))"));
        twin.describe(List.of(entity));
        nowAndAfterARestart(() -> assertThat(twin.mirror().now().entities())
                .containsExactly(entity)
                .first()
                .satisfies(read -> assertThat(read.attributes().keySet())
                        .containsExactlyElementsOf(entity.attributes().keySet())));
    }

    @Test
    void aValueComesBackToTheLastBit() {
        List<Object> values = List.of(
                0.0, -0.0, 0.1 + 0.2, -42.7, 87.617733, 1e-9, 1e300, Double.MIN_VALUE, 0x1p63, "", "峰\n\0", "1.5");
        List<Reading> readings = IntStream.range(0, values.size())
                .mapToObj(second -> power(second, values.get(second), Quality.TRUSTED))
                .toList();
        twin.journal().append(readings);
        nowAndAfterARestart(() -> assertThat(history()).isEqualTo(readings));
    }

    @Test
    void aLateOrARejectedReadingIsHistoryAndNotThePresent() {
        Reading late = power(1, 0.1, Quality.TRUSTED);
        Reading suspect = power(2, 0.2, Quality.STUCK);
        Reading rejected = power(3, 9e9, Quality.IMPOSSIBLE);
        twin.append(suspect);
        twin.append(suspect, rejected, late);
        nowAndAfterARestart(() -> {
            assertThat(twin.mirror().now().reported(LAMP.id())).isEqualTo(Map.of(Terms.POWER, suspect));
            assertThat(history()).containsExactly(late, suspect, rejected);
        });
    }

    @Test
    void thePastIsWhatWasKnownThenNotWhatWasMeasuredThen() {
        Reading late = power(0, 0.1, Quality.TRUSTED);
        twin.describe(List.of(LAMP));
        clock.set(NOON.plusSeconds(60));
        twin.append(late);
        assertThat(twin.mirror().since()).contains(NOON);
        assertThat(twin.mirror().at(NOON.minusMillis(1)).entities()).isEmpty();
        assertThat(twin.mirror().at(NOON.plusMillis(59_999)).reported(LAMP.id()))
                .isEmpty();
        assertThat(twin.mirror().at(NOON.plusSeconds(60)).reported(LAMP.id())).containsValue(late);
    }

    @Test
    void aLeaderWhoseClockIsBehindDoesNotChangeThePast() {
        twin.describe(List.of(LAMP));
        clock.set(NOON.minusSeconds(30));
        twin.append(new Event.Removed(LAMP.id()));
        assertThat(twin.mirror().since()).contains(NOON);
        assertThat(twin.mirror().at(NOON).entities()).isEmpty();
    }

    @Test
    void anOlderOrderThatEndsLateDoesNotReplaceANewerOne() {
        twin.append(order("1", "on", Order.Stage.SENT), order("2", "off", Order.Stage.SENT));
        twin.restart(() -> {});
        twin.append(order("2", "off", Order.Stage.CONFIRMED), order("1", "on", Order.Stage.NOT_APPLIED));
        nowAndAfterARestart(() -> {
            assertThat(twin.mirror().now().desired(LAMP.id()))
                    .isEqualTo(Map.of(Terms.SWITCH, order("2", "off", Order.Stage.CONFIRMED)));
            assertThat(twin.mirror().orders("case-1"))
                    .containsExactly(order("1", "on", Order.Stage.SENT), order("1", "on", Order.Stage.NOT_APPLIED));
        });
    }

    @Test
    void whatIsDescribedAnewKeepsItsReadingsAndWhatIsRemovedItsPast() {
        State now = twin.mirror().now();
        Reading reading = power(0, 0.1, Quality.TRUSTED);
        twin.append(new Event.Described(LAMP), reading, order("1", "on", Order.Stage.SENT));
        Entity sign = new Entity(LAMP.id(), Terms.SIGN, Map.of());
        twin.describe(List.of(sign));
        assertThat(now.ofType(Terms.LAMP)).isEmpty();
        assertThat(now.ofType(Terms.SIGN)).containsExactly(sign);
        assertThat(now.reported(LAMP.id())).containsValue(reading);

        clock.set(NOON.plusSeconds(1));
        twin.append(new Event.Removed(LAMP.id()));
        assertThat(now.ofType(Terms.SIGN)).isEmpty();
        assertThat(now.reported(LAMP.id())).isEmpty();
        assertThat(now.desired(LAMP.id())).isEmpty();
        assertThat(twin.mirror().at(NOON).reported(LAMP.id())).containsValue(reading);
        assertThat(history()).containsExactly(reading);
    }

    static List<Event> stateChanges() {
        return List.of(
                new Event.Described(Entity.of(Terms.LAMP, "l-2")),
                new Event.Described(new Entity(LAMP.id(), Terms.SIGN, Map.of())),
                new Event.Removed(LAMP.id()),
                power(1, 0.2, Quality.TRUSTED),
                order("1", "on", Order.Stage.CONFIRMED));
    }

    /** A restart ends the chapter. The next chapter may reuse a snapshot only if its events left that state unchanged. */
    @ParameterizedTest
    @MethodSource("stateChanges")
    void theOnlyChangeInAChapterSurvivesARestart(Event change) {
        twin.append(new Event.Described(LAMP), power(0, 0.1, Quality.TRUSTED), order("1", "on", Order.Stage.SENT));
        twin.restart(() -> {});
        List<Object> before = currentState();

        twin.append(change);
        List<Object> after = currentState();
        assertThat(after).isNotEqualTo(before);

        twin.restart(() -> {});
        assertThat(currentState()).isEqualTo(after);
    }

    private List<Object> currentState() {
        State now = twin.mirror().now();
        return List.of(List.copyOf(now.entities()), now.reported(LAMP.id()), now.desired(LAMP.id()));
    }

    @Test
    void faultsAreToldNewestFirstOfOneDeviceOrOfAll() {
        Fault gap = new Fault(LAMP.id(), Fault.Kind.GAP, NOON, 2, Map.of("from", "3"));
        Fault overload = new Fault("", Fault.Kind.OVERLOAD, NOON.plusSeconds(1), 500, Map.of());
        twin.append(overload, gap);
        nowAndAfterARestart(() -> {
            Mirror mirror = twin.mirror();
            assertThat(mirror.faults("", Instant.MIN, Instant.MAX, 9)).containsExactly(overload, gap);
            assertThat(mirror.faults("", Instant.MIN, Instant.MAX, 1)).containsExactly(overload);
            assertThat(mirror.faults("", NOON, NOON.plusSeconds(1), 9)).containsExactly(gap);
            assertThat(mirror.faults(LAMP.id(), Instant.MIN, Instant.MAX, 9)).containsExactly(gap);
        });
    }

    @Test
    void aShelfHoldsTheLastTextOfEachKey() {
        twin.append(
                new Event.Kept("shelf", "a", Optional.of("first")),
                new Event.Kept("shelf", "b", Optional.of("gone")),
                new Event.Kept("other", "c", Optional.of("")),
                new Event.Kept("shelf", "a", Optional.of("second")),
                new Event.Kept("shelf", "b", Optional.empty()));
        nowAndAfterARestart(() -> {
            assertThat(twin.mirror().kept("shelf")).isEqualTo(Map.of("a", "second"));
            assertThat(twin.mirror().kept("other", "c")).contains("");
            assertThat(twin.mirror().kept("shelf", "b")).isEmpty();
        });
    }
}
