package org.chancery.demo.town;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.demo.town.SimulatedCity.Trip;

/** The city's road traffic, advanced one second at a time. Not thread-safe. */
sealed interface TrafficModel extends AutoCloseable permits SumoTraffic, RecordedTraffic {

    void step();

    /** Returns the current values of a detector, bus, signal, sign or bus line, by attribute; empty if it is unknown. */
    Map<String, Object> reading(String device);

    /** @return empty if the value was applied, otherwise a reason code */
    Optional<String> set(String device, String value);

    List<Trip> trips(String corridor);

    /** @return empty if this model cannot be forked */
    Optional<SumoRun.Snapshot> save(String file);

    @Override
    void close();
}
