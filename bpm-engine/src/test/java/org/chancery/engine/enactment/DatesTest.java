package org.chancery.engine.enactment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.junit.jupiter.api.Test;

class DatesTest {

    private final Dates shanghai = new Dates(ZoneId.of("Asia/Shanghai"));
    private final Terms monday =
            new Terms("", Optional.of(LocalDate.parse("2026-11-30")), Rule.KEEP, Optional.empty(), Map.of());

    @Test
    void aDayBeginsInTheOfficesZone() {
        Instant midnight = Instant.parse("2026-11-29T16:00:00Z");

        assertThat(shanghai.due(monday, Instant.EPOCH)).isEqualTo(midnight);
        shanghai.require(monday, midnight.minusMillis(1));
        assertThatThrownBy(() -> shanghai.require(monday, midnight)).hasMessageContaining("enactment.effective-day");
    }
}
