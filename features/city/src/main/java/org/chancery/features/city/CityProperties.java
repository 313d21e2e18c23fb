package org.chancery.features.city;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * City twin settings, under {@code chancery.city.*}. Keep them equal on all nodes.
 *
 * @param enabled whether the twin runs; a leader without it accepts no readings
 * @param simulated whether a simulated town sends readings; for demos only
 * @param seed random seed of the simulation
 * @param sensors number of simulated devices, up to 100,000; at least 237 are created
 * @param notifyHosts allowed hosts for NGSI-LD subscription callbacks, each {@code host} or {@code host:port}
 */
@ConfigurationProperties("chancery.city")
public record CityProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("false") boolean simulated,
        @DefaultValue("1") long seed,
        @DefaultValue("2000") int sensors,
        @DefaultValue List<String> notifyHosts) {

    public CityProperties {
        if (sensors < 0 || sensors > 100_000) {
            throw new IllegalArgumentException("chancery.city.sensors must be between 0 and 100,000");
        }
    }
}
