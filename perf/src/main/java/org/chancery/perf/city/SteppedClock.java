package org.chancery.perf.city;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicReference;

/** A clock that advances only when the benchmark ticks it. */
final class SteppedClock extends Clock {

    private final AtomicReference<Instant> now;
    private final ZoneId zone;

    /** Starts on the morning of a working day. */
    SteppedClock() {
        this(new AtomicReference<>(Instant.parse("2026-12-01T00:00:00Z")), ZoneId.of("Asia/Shanghai"));
    }

    private SteppedClock(AtomicReference<Instant> now, ZoneId zone) {
        this.now = now;
        this.zone = zone;
    }

    void tick() {
        now.updateAndGet(then -> then.plusSeconds(1));
    }

    @Override
    public Instant instant() {
        return now.get();
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new SteppedClock(now, other);
    }
}
