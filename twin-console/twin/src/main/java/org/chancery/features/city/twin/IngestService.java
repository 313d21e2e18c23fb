package org.chancery.features.city.twin;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import org.chancery.engine.api.Actor;

/** Receives messages from devices. Thread-safe. */
public interface IngestService {

    Status status();

    /**
     * The ingest status, with counts since this node started.
     *
     * @param broker the URI that devices connect to
     * @param accepting whether this node currently accepts messages
     * @param pending the number of uncommitted messages
     * @param capacity the number of pending messages at which backpressure starts
     * @param faults the number of messages recorded in a {@link IngestFault}
     */
    record Status(URI broker, boolean accepting, long readings, long pending, long capacity, long faults) {

        public boolean isThrottling() {
            return pending >= capacity;
        }
    }

    /**
     * Enrols these devices, or rotates their keys, and connects as their gateway over MQTT and TLS like any other
     * client. A device's readings are accepted only if an entity with its id exists.
     *
     * @param clock the devices' clock
     */
    DeviceUplink connectGateway(Actor administrator, String name, List<String> devices, Clock clock);
}
