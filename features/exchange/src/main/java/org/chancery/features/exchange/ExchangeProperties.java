package org.chancery.features.exchange;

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
        @DefaultValue("") String secrets, @DefaultValue List<String> demoPeers) {}
