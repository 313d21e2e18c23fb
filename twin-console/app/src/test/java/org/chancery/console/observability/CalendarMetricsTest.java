package org.chancery.console.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.Test;

class CalendarMetricsTest {

    @Test
    void officialCalendarsEndBeforeTheProvisionalOnes() {
        assertThat(daysLeft("2026-12-21T16:00:00Z"))
                .as("22 December in Beijing")
                .containsExactly(10.0, 741.0);
        assertThat(daysLeft("2028-12-31T00:00:00Z")).containsExactly(0.0, 1.0);
        assertThat(daysLeft("2029-03-01T00:00:00Z")).containsExactly(0.0, 0.0);
    }

    private static List<Double> daysLeft(String now) {
        Clock clock = Clock.fixed(Instant.parse(now), ZoneOffset.UTC);
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(Path.of("never-opened")),
                clock,
                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock())),
                Map.of(),
                false);
        MeterRegistry registry = new SimpleMeterRegistry();
        new CalendarMetrics(config, clock).bindTo(registry);
        return List.of("official", "any").stream()
                .map(status -> registry.get("chancery.calendar.left")
                        .tag("status", status)
                        .gauge()
                        .value())
                .toList();
    }
}
