package org.chancery.features.reports.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportWindowTest {

    /** A Thursday in Shanghai, while it is still Wednesday in UTC. */
    private static final Instant NOW = Instant.parse("2026-12-30T17:43:20Z");

    @ParameterizedTest
    @CsvSource({
        "5m, 6, 2026-12-31T01:38+08:00",
        "1h, 13, 2026-12-31T00:40+08:00",
        "24h, 25, 2026-12-30T01:00+08:00",
        "7d, 8, 2026-12-24T00:00+08:00",
        "30d, 31, 2026-12-01T00:00+08:00",
        "13w, 14, 2026-09-28T00:00+08:00",
        "1y, 13, 2025-12-01T00:00+08:00",
        "nonsense, 31, 2026-12-01T00:00+08:00"
    })
    void slotsFollowTheOfficesCalendarWithoutAGapUpToNow(String code, int count, OffsetDateTime from) {
        List<Period> slots = ReportWindow.fromCode(code).slots(NOW, ZoneId.of("Asia/Shanghai"));

        assertThat(slots).hasSize(count);
        assertThat(slots.getFirst().from()).isEqualTo(from.toInstant());
        for (int i = 1; i < count; i++) {
            assertThat(slots.get(i).from()).isEqualTo(slots.get(i - 1).until());
        }
        assertThat(slots.getLast().from()).isBeforeOrEqualTo(NOW);
        assertThat(slots.getLast().until()).isEqualTo(NOW.plusMillis(1));
    }
}
