package org.chancery.engine.operaton;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that advances only when set. An engine that uses it does not affect the time of other engines. */
public final class IsolatedClock extends Clock {

    private volatile Instant now;

    public IsolatedClock(Instant start) {
        now = start;
    }

    public void set(Instant to) {
        now = to;
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return ((InstantSource) this::instant).withZone(zone);
    }
}
