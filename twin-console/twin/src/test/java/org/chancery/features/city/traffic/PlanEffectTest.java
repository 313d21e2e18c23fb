package org.chancery.features.city.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.chancery.features.city.traffic.TrafficHistory.RoadTraffic;
import org.junit.jupiter.api.Test;

class PlanEffectTest {

    /** SciPy's {@code ttest_ind([40, 44, 42], [50, 55, 48, 51]).confidence_interval()} gives −14.120 to −3.880. */
    @Test
    void marginIsThatOfStudentsTest() {
        PlanEffect effect = PlanEffect.compare(days(1_000, 40, 44, 42), days(1_000, 50, 55, 48, 51))
                .orElseThrow();

        assertThat(effect.with() - effect.without()).isCloseTo(-9, within(1e-9));
        assertThat(effect.margin()).isCloseTo(5.120, within(0.01));
    }

    @Test
    void holidayIsNotComparable() {
        List<Map<String, RoadTraffic>> others = Stream.concat(days(1_000, 50, 50, 50).stream(), days(400, 20).stream())
                .toList();

        assertThat(PlanEffect.compare(days(1_000, 45), others)).contains(new PlanEffect(50, 45, 3, 0, true));
    }

    @Test
    void twoComparableDaysAreTooFew() {
        assertThat(PlanEffect.compare(days(1_000, 45), days(1_000, 50, 50))).isEmpty();
    }

    @Test
    void roadWithoutReadingsUnderThePlanLeavesItsGainUnproven() {
        Map<String, RoadTraffic> both = Map.of("main", new RoadTraffic(1_000, 50), "side", new RoadTraffic(100, 300));

        PlanEffect effect =
                PlanEffect.compare(days(1_000, 40), List.of(both, both, both)).orElseThrow();

        assertThat(effect).isEqualTo(new PlanEffect(50, 40, 3, 0, false));
        assertThat(effect.worstChange()).isZero();
    }

    private static List<Map<String, RoadTraffic>> days(double flow, double... seconds) {
        return DoubleStream.of(seconds)
                .mapToObj(time -> Map.of("main", new RoadTraffic(flow, time)))
                .toList();
    }
}
