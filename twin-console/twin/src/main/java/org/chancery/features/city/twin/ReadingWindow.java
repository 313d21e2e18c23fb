package org.chancery.features.city.twin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** A range {@code [from, until)} of the twin's time, with queries for its readings. */
public record ReadingWindow(Instant from, Instant until) {

    private static final int MAX_READINGS = 100_000;

    public static ReadingWindow before(Instant end, Duration length) {
        return new ReadingWindow(end.minus(length), end);
    }

    /** Returns the most recent range, including the current instant. */
    public static ReadingWindow last(Duration length, Clock clock) {
        return before(clock.instant().plusMillis(1), length);
    }

    public ReadingWindow notBefore(Instant start) {
        return start.isAfter(from) ? new ReadingWindow(start, until) : this;
    }

    public List<SensorReading> readings(TwinReadModel readModel, String device, String attribute) {
        return readModel.readings(device, attribute, from, until, MAX_READINGS);
    }

    public Stream<SensorReading> trustedNumbers(TwinReadModel readModel, CityEntity device, String attribute) {
        return readings(readModel, device.id(), attribute).stream()
                .filter(reading -> reading.quality() == ReadingQuality.TRUSTED)
                .filter(reading -> reading.number().isPresent());
    }

    /** Returns the mean of the trusted readings; empty if there are none. */
    public OptionalDouble mean(TwinReadModel readModel, CityEntity device, String attribute) {
        return trustedNumbers(readModel, device, attribute)
                .mapToDouble(reading -> reading.number().orElseThrow())
                .average();
    }
}
