package org.chancery.twin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How devices reach the twin.
 *
 * @param skew how far a message's time may be from that of its arrival; beyond it, its readings are history only
 * @param room how many messages may wait for their commit before devices are held back
 */
public record IntakeConfig(Broker broker, Duration skew, int room) {

    /** A broker of its own on loopback and a free port. */
    public static final IntakeConfig USUAL =
            new IntakeConfig(new Embedded("127.0.0.1", 0, Optional.empty()), Duration.ofMinutes(2), 20_000);

    public IntakeConfig {
        if (room < 1 || !skew.isPositive()) {
            throw new IllegalArgumentException("ingest capacity and skew must be positive");
        }
    }

    /** The broker cannot be as these settings say. */
    public static final class Unusable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unusable(IllegalStateException why) {
            super(
                    "Cannot receive device messages: " + why.getMessage() + ". No data was lost. Fix the settings and restart.",
                    why);
        }
    }

    /** Where devices connect. */
    public sealed interface Broker {}

    /**
     * @param port 0 for a free one
     * @param identity empty for a certificate that it makes itself, {@code broker.crt} in the twin's folder
     */
    public record Embedded(String host, int port, Optional<Identity> identity) implements Broker {}

    /** Files in PEM: a chain of certificates, and its key in PKCS#8. */
    public record Identity(Path certificate, Path key) {}

    /**
     * One that speaks MQTT 5 and TLS.
     *
     * @param trusted certificates in PEM; empty for those that Java trusts
     * @param passwordFile whose first line is the user's password
     */
    public record External(String host, int port, Optional<Path> trusted, String user, Path passwordFile)
            implements Broker {}
}
