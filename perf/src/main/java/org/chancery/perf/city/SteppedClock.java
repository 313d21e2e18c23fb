package org.chancery.perf.city;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicReference;

/** A time source that starts on the morning of a working day and advances only when the benchmark ticks it. */
final class SteppedClock implements InstantSource {

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-01T00:00:00Z"));

    void tick() {
        now.updateAndGet(then -> then.plusSeconds(1));
    }

    void set(Instant time) {
        now.set(time);
    }

    @Override
    public Instant instant() {
        return now.get();
    }

    Clock inOfficeZone() {
        return withZone(ZoneId.of("Asia/Shanghai"));
    }
}
