package org.chancery.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class RequestRateLimiterTest {

    private Instant now = Instant.parse("2026-11-23T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    @Test
    void leastRecentClientIsEvictedFirst() {
        RequestRateLimiter limiter = new RequestRateLimiter(1, 1, clock, 2);
        assertThat(limiter.tryAcquire("a")).isEmpty();
        assertThat(limiter.tryAcquire("b")).isEmpty();
        assertThat(limiter.tryAcquire("a")).isPresent();
        assertThat(limiter.tryAcquire("c")).isEmpty();
        assertThat(limiter.tryAcquire("b")).as("still known").isPresent();
        assertThat(limiter.tryAcquire("c")).isPresent();
        assertThat(limiter.tryAcquire("a")).as("forgotten").isEmpty();
    }

    @Test
    void clockSetBackBlocksNoClient() {
        RequestRateLimiter limiter = new RequestRateLimiter(2, 60, clock);
        assertThat(limiter.tryAcquire("a")).isEmpty();
        assertThat(limiter.tryAcquire("a")).isEmpty();
        now = now.minus(Duration.ofDays(1));
        assertThat(limiter.tryAcquire("a")).as("all it had").isEmpty();
        assertThat(limiter.tryAcquire("a")).isEmpty();
        assertThat(limiter.tryAcquire("a")).contains(Duration.ofSeconds(1));
    }

    @Test
    void overALongTimeItIsTheSteadyRate() {
        RequestRateLimiter limiter = new RequestRateLimiter(5, 30, clock);
        int passed = 0;
        for (int i = 0; i < 600; i++) {
            passed += limiter.tryAcquire("192.0.2.1").isEmpty() ? 1 : 0;
            now = now.plusMillis(100);
        }
        assertThat(passed).isEqualTo(5 + 29);
    }
}
