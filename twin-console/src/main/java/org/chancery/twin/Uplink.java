package org.chancery.twin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The devices' end of the wire. It numbers and authenticates their messages. Thread-safe. */
public interface Uplink extends AutoCloseable {

    /** @param values by attribute, a number or a text */
    record Report(String device, Instant at, Map<String, Object> values) {}

    /**
     * Returns once the broker has them, which takes longer while the twin holds devices back. The twin's own broker has
     * them when the mirror shows them.
     *
     * @throws org.chancery.engine.EngineException.NoQuorum if none took them for 30 s; those that are lost show as gaps
     */
    void report(List<Report> reports);

    /** As {@link #report}, of the last message of each once more, byte for byte: what an eavesdropper could do. */
    void replay(List<String> devices);

    /** Who carries orders out. Each is acknowledged before, and answered after. */
    void onOrder(Actuator actuator);

    @FunctionalInterface
    interface Actuator {

        /** @return empty if it was applied, otherwise why not, as a code */
        Optional<String> apply(String device, String attribute, String value);
    }

    @Override
    void close();
}
