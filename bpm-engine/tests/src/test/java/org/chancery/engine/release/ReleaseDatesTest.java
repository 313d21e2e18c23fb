package org.chancery.engine.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.junit.jupiter.api.Test;

class ReleaseDatesTest {

    private final ReleaseDates shanghai = new ReleaseDates(ZoneId.of("Asia/Shanghai"));
    private final Terms monday =
            new Terms("", Optional.of(LocalDate.parse("2026-11-30")), MigrationPolicy.KEEP, Optional.empty(), Map.of());

    @Test
    void dayBeginsInTheOfficesZone() {
        Instant midnight = Instant.parse("2026-11-29T16:00:00Z");

        assertThat(shanghai.effectiveAt(monday, Instant.EPOCH)).isEqualTo(midnight);
        shanghai.validate(monday, midnight.minusMillis(1));
        assertThatThrownBy(() -> shanghai.validate(monday, midnight)).hasMessageContaining("release.effective-day");
    }
}
