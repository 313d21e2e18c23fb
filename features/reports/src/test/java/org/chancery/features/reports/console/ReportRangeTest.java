package org.chancery.features.reports.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportRangeTest {

    private static final ZoneId OFFICE = ZoneId.of("Asia/Shanghai");
    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");

    @Test
    void daysAreTheOfficesAndTheLastIsWhole() {
        assertThat(ReportRange.parse("2026-11-02..2026-11-02", NOW, OFFICE).period())
                .isEqualTo(new Period(Instant.parse("2026-11-01T16:00:00Z"), Instant.parse("2026-11-02T16:00:00Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "2026-11-03..2026-11-02", "2026-02-30..2026-03-01", "0001-01-01..9999-12-31"})
    void rangeDefaultsToTheMonth(String code) {
        assertThat(ReportRange.parse(code, NOW, OFFICE).code()).isEqualTo("30d");
    }
}
