package org.chancery.features.exchange;

import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Data exchange settings.
 *
 * @param secrets The directory with each endpoint's `NAME.secret`, and `NAME.p12` for mutual TLS. Default: `endpoints` in the data directory.
 * @param demoPeers The deployments of `demo federation` as `NAME=URL`, this one first. Only the demo profile reads it.
 */
@ConfigurationProperties("chancery.exchange")
public record ExchangeProperties(
        @DefaultValue("") String secrets, @DefaultValue List<String> demoPeers) {

    /** Returns the directory of the endpoints' secrets on a node with this data directory. */
    public Path secretsIn(Path data) {
        return secrets.isEmpty() ? data.resolve("endpoints") : Path.of(secrets);
    }
}
