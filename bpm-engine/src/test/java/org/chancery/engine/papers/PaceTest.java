package org.chancery.engine.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.chancery.engine.Allowance;
import org.chancery.engine.EngineException.NotPermitted;
import org.junit.jupiter.api.Test;

class PaceTest {

    private Instant now = Instant.parse("2026-12-28T01:00:00Z");
    private final InstantSource time = () -> now;
    private final Pace pace = new Pace(time.withZone(ZoneOffset.UTC), Allowance.USUAL.draftsPerHour());

    @Test
    void aBrowserThatSavesTwoPagesAsOftenAsItCanIsNeverRefused() {
        for (int save = 0; save < 24 * 240; save++) {
            pace.take("li", 2);
            now = now.plusSeconds(15);
        }
    }

    @Test
    void whoeverHasUsedUpTheHourIsToldHowLongToWaitAndHoldsUpNobodyElse() {
        pace.take("li", 10_000);
        waits(12, 2);
        pace.take("wang", 1);

        now = now.plusMillis(11_500);
        waits(1, 2);
        now = now.plusMillis(500);
        pace.take("li", 2);
        waits(6, 1);
    }

    @Test
    void aClockThatIsSetBackShutsNobodyOut() {
        pace.take("li", 1);
        now = now.minusSeconds(86_400);
        pace.take("li", 1);
    }

    private void waits(long seconds, int times) {
        assertThatThrownBy(() -> pace.take("li", times))
                .isInstanceOfSatisfying(
                        NotPermitted.class,
                        refusal -> assertThat(refusal.details()).containsEntry("seconds", seconds));
    }
}
