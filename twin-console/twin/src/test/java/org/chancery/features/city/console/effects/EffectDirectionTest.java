package org.chancery.features.city.console.effects;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectDirectionTest {

    @ParameterizedTest
    @CsvSource({
        "travelTime, 600, 360, BETTER",
        "travelTime, 600, 640, WORSE",
        "travelTime, 600, 590, UNCHANGED",
        "aqi, 220, 260, WORSE",
        "trusted, 0, 100, BETTER",
        "trusted, 0, 0, UNCHANGED",
        "noise, 70, 50, OTHER"
    })
    void worseResultIsReportedRegardlessOfTheForecast(
            String what, double before, double after, EffectDirection change) {
        assertThat(EffectDirection.of(
                        new Effect("", "", "", what, before, after, Optional.of(9_999.0), Instant.EPOCH, 0)))
                .isEqualTo(change);
    }
}
