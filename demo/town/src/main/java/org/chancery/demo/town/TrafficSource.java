package org.chancery.demo.town;

import java.util.Map;
import java.util.Optional;

/** The city's road traffic, advanced one second at a time. Not thread-safe. */
sealed interface TrafficSource extends AutoCloseable permits SumoTraffic, RecordedTraffic {

    void step();

    /** Returns the current values of a detector, bus, signal, sign or bus line, by attribute; empty if it is unknown. */
    Map<String, Object> reading(String device);

    /** @return empty if the value was applied, otherwise a reason code */
    Optional<String> set(String device, String value);

    @Override
    void close();
}
