package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The device side of the connection. It numbers and authenticates messages. Thread-safe. */
public interface DeviceUplink extends AutoCloseable {

    /** @param values a number or a string for each attribute */
    record Report(String device, Instant at, Map<String, Object> values) {}

    /**
     * Sends reports and blocks until the broker acknowledges them, which takes longer under backpressure. The embedded
     * broker acknowledges once they are visible in the read model.
     *
     * @throws org.chancery.engine.api.EngineException.NoQuorum if no broker accepted them within 30 s; lost reports appear
     *     as gaps
     */
    void report(List<Report> reports);

    /** Like {@link #report}, but resends each device's last message byte for byte, as an eavesdropper could. */
    void replay(List<String> devices);

    /** Sets the command handler. Each command is acknowledged before it runs, and its result is sent afterwards. */
    void onCommand(Actuator actuator);

    @FunctionalInterface
    interface Actuator {

        /** @return empty if the command was applied, otherwise a reason code */
        Optional<String> apply(String device, String attribute, String value);
    }

    @Override
    void close();
}
