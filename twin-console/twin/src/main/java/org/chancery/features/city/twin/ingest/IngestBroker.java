package org.chancery.features.city.twin.ingest;

import java.net.URI;

/**
 * The twin's MQTT endpoint. While open, it puts publishes into the {@link IngestQueue}. Thread-safe; no method blocks
 * for long.
 */
interface IngestBroker extends AutoCloseable {

    URI address();

    /** Tries to start accepting publishes. Called repeatedly on the leader until the broker is open. */
    void open();

    boolean isOpen();

    /** Stops accepting publishes. Unacknowledged ones will be redelivered, to this node or another. */
    void suspend();

    /** Sends a line to a device or gateway, if it is subscribed. */
    void send(String login, String line);

    /** Disconnects a client whose key is no longer valid. */
    void disconnect(String login);

    /** Returns the connection settings for an in-process gateway. */
    MqttClientSettings clientSettings(String login, DeviceKey key);

    @Override
    void close();
}
