package org.chancery.twin.work;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/** A range {@code [from, until)} of the twin's time, with queries for its readings. */
record Span(Instant from, Instant until) {

    private static final int MOST = 100_000;

    static Span before(Instant end, Duration length) {
        return new Span(end.minus(length), end);
    }

    /** Returns the most recent range, including the current instant. */
    static Span last(Duration length, Clock clock) {
        return before(clock.instant().plusMillis(1), length);
    }

    Span notBefore(Instant begin) {
        return begin.isAfter(from) ? new Span(begin, until) : this;
    }

    List<Reading> readings(Mirror mirror, String device, String attribute) {
        return mirror.readings(device, attribute, from, until, MOST);
    }

    Stream<Reading> trustedNumbers(Mirror mirror, Entity device, String attribute) {
        return readings(mirror, device.id(), attribute).stream()
                .filter(reading -> reading.quality() == Quality.TRUSTED)
                .filter(reading -> reading.number().isPresent());
    }

    /** Returns the mean of the trusted readings; empty if there are none. */
    OptionalDouble mean(Mirror mirror, Entity device, String attribute) {
        return trustedNumbers(mirror, device, attribute)
                .mapToDouble(reading -> reading.number().orElseThrow())
                .average();
    }
}
