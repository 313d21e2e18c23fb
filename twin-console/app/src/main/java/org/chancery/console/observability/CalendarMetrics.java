package org.chancery.console.observability;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.springframework.stereotype.Component;

/** Reports the days covered by the holiday calendars, since a long-running node never logs the start-up warning. */
@Component
public class CalendarMetrics implements MeterBinder {

    private final EngineConfig config;
    private final Clock clock;

    public CalendarMetrics(EngineConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        config.businessCalendar().ifPresent(calendar -> {
            bind(registry, calendar, "any", year -> true);
            bind(registry, calendar, "official", year -> !year.provisional());
        });
    }

    private void bind(
            MeterRegistry registry,
            BusinessCalendar calendar,
            String status,
            Predicate<BusinessCalendar.Excerpt> filter) {
        Set<Integer> years = calendar.years().values().stream()
                .filter(filter)
                .flatMap(year -> year.years().keySet().stream())
                .collect(Collectors.toSet());
        Gauge.builder("chancery.calendar.left", () -> daysLeft(years, calendar.zone()))
                .description("Days, today included, until the first year without such a calendar")
                .baseUnit("days")
                .tag("status", status)
                .register(registry);
    }

    private long daysLeft(Set<Integer> years, ZoneId zone) {
        LocalDate today = LocalDate.ofInstant(clock.instant(), zone);
        int missing = today.getYear();
        while (years.contains(missing)) {
            missing++;
        }
        return Math.max(0, ChronoUnit.DAYS.between(today, LocalDate.ofYearDay(missing, 1)));
    }
}
