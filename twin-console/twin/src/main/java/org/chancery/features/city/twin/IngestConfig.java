package org.chancery.features.city.twin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.chancery.engine.api.StartupException;

/**
 * Settings for receiving device messages.
 *
 * @param skew the maximum difference between a message's timestamp and its arrival; beyond it, readings go to the
 *     history only
 * @param capacity the number of uncommitted messages at which backpressure starts
 */
public record IngestConfig(Broker broker, Duration skew, int capacity) {

    /** An embedded broker on a free loopback port. */
    public static final IngestConfig DEFAULT =
            new IngestConfig(new Embedded("127.0.0.1", 0, Optional.empty()), Duration.ofMinutes(2), 20_000);

    public IngestConfig {
        if (capacity < 1 || !skew.isPositive()) {
            throw new IllegalArgumentException("ingest capacity and skew must be positive");
        }
    }

    /** Thrown if the broker cannot start with these settings. */
    public static final class InvalidSettingsException extends StartupException {

        public InvalidSettingsException(IllegalStateException cause) {
            super(
                    "Cannot receive device messages: " + cause.getMessage()
                            + ". No data was lost. Fix the settings and restart.",
                    cause);
        }
    }

    /** The MQTT broker that devices connect to. */
    public sealed interface Broker {}

    /**
     * @param port 0 for any free port
     * @param identity empty to generate a self-signed certificate, {@code broker.crt} in the twin's directory
     */
    public record Embedded(String host, int port, Optional<Identity> identity) implements Broker {}

    /** PEM files with a certificate chain and its PKCS#8 key. */
    public record Identity(Path certificate, Path key) {}

    /**
     * An external broker, which must support MQTT 5 and TLS.
     *
     * @param trusted the trusted certificates in PEM; empty for Java's default trust store
     * @param passwordFile a file with the user's password on its first line
     */
    public record External(String host, int port, Optional<Path> trusted, String user, Path passwordFile)
            implements Broker {}
}
