package org.chancery.engine.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.UploadQuota;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.junit.jupiter.api.Test;

class WriteRateLimiterTest {

    private Instant now = Instant.parse("2026-12-28T01:00:00Z");
    private final InstantSource time = () -> now;
    private final WriteRateLimiter limiter = new WriteRateLimiter(
            time.withZone(ZoneOffset.UTC), UploadQuota.DEFAULT.draftsPerHour(), "document.rate-limited");

    @Test
    void browserThatSavesTwoPagesAsOftenAsItCanIsNeverRejected() {
        for (int save = 0; save < 24 * 240; save++) {
            limiter.acquire("li", 2);
            now = now.plusSeconds(15);
        }
    }

    @Test
    void hourlyLimitReportsTheWaitAndAffectsOnlyItsUser() {
        limiter.acquire("li", 10_000);
        assertMustWait(12, 2);
        limiter.acquire("wang", 1);

        now = now.plusMillis(11_500);
        assertMustWait(1, 2);
        now = now.plusMillis(500);
        limiter.acquire("li", 2);
        assertMustWait(6, 1);
    }

    @Test
    void clockSetBackBlocksNoUser() {
        limiter.acquire("li", 1);
        now = now.minusSeconds(86_400);
        limiter.acquire("li", 1);
    }

    private void assertMustWait(long seconds, int times) {
        assertThatThrownBy(() -> limiter.acquire("li", times))
                .isInstanceOfSatisfying(
                        NotPermitted.class,
                        rejection -> assertThat(rejection.details()).containsEntry("seconds", seconds));
    }
}
