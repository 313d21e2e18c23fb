package org.chancery.features.city;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.chancery.features.city.twin.IngestConfig;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * MQTT broker settings, under {@code chancery.city.broker.*}. Devices always connect over TLS.
 *
 * @param external whether to use an external broker
 * @param host the embedded broker's bind address, or the external broker's host
 * @param port 0 means a free port for the embedded broker, and 8883 for an external one
 * @param certificate PEM file with the embedded broker's chain (default: a generated {@code twin/broker.crt}), or with
 *     the certificates trusted for an external broker (default: Java's trust store)
 * @param key the embedded broker's private key, PKCS#8 in PEM; use the same on all nodes
 * @param user the twin's user name at an external broker
 * @param passwordFile file whose first line is that user's password
 * @param skew maximum difference between a message's timestamp and its arrival
 * @param queueCapacity maximum number of queued messages before backpressure applies
 */
@ConfigurationProperties("chancery.city.broker")
public record BrokerProperties(
        @DefaultValue("false") boolean external,
        @DefaultValue("127.0.0.1") String host,
        @DefaultValue("0") int port,
        Path certificate,
        Path key,
        @DefaultValue("chancery") String user,
        Path passwordFile,
        @DefaultValue("2m") Duration skew,
        @DefaultValue("20000") int queueCapacity) {

    private static final int MQTT_TLS_PORT = 8883;

    public BrokerProperties {
        if (external && passwordFile == null) {
            throw new IllegalArgumentException("an external broker needs chancery.city.broker.password-file");
        }
        if (!external && (certificate == null) != (key == null)) {
            throw new IllegalArgumentException("set both chancery.city.broker.certificate and .key, or neither");
        }
    }

    IngestConfig toIngestConfig() {
        Optional<Path> certificateFile = Optional.ofNullable(certificate);
        return new IngestConfig(
                external
                        ? new IngestConfig.External(
                                host, port == 0 ? MQTT_TLS_PORT : port, certificateFile, user, passwordFile)
                        : new IngestConfig.Embedded(
                                host, port, certificateFile.map(chain -> new IngestConfig.Identity(chain, key))),
                skew,
                queueCapacity);
    }
}
