package org.chancery.twin;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import org.chancery.engine.Actor;

/** Receives messages from devices. Thread-safe. */
public interface Intake {

    Standing standing();

    /**
     * The ingest status, with counts since this node started.
     *
     * @param broker the URI that devices connect to
     * @param taking whether this node currently accepts messages
     * @param waiting the number of uncommitted messages
     * @param room the number of pending messages at which backpressure starts
     * @param faults the number of messages recorded in a {@link Fault}
     */
    record Standing(URI broker, boolean taking, long readings, long waiting, long room, long faults) {

        public boolean holdsBack() {
            return waiting >= room;
        }
    }

    /**
     * Enrols these devices, or rotates their keys, and connects as their gateway over MQTT and TLS like any other
     * client. A device's readings are accepted only if an entity with its id exists.
     *
     * @param clock the devices' clock
     */
    Uplink gateway(Actor administrator, String name, List<String> devices, Clock clock);
}
