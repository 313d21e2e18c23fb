package org.chancery.console.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.chancery.engine.Statistics.Period;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeTest {

    private static final ZoneId OFFICE = ZoneId.of("Asia/Shanghai");
    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");

    @Test
    void daysAreTheOfficesAndTheLastIsWhole() {
        assertThat(Range.of("2026-11-02..2026-11-02", NOW, OFFICE).period())
                .isEqualTo(new Period(Instant.parse("2026-11-01T16:00:00Z"), Instant.parse("2026-11-02T16:00:00Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "2026-11-03..2026-11-02", "2026-02-30..2026-03-01", "0001-01-01..9999-12-31"})
    void whatNamesNoDaysIsTheMonth(String code) {
        assertThat(Range.of(code, NOW, OFFICE).code()).isEqualTo("30d");
    }
}
