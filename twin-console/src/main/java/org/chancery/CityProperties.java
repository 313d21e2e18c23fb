package org.chancery;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * City twin settings, under {@code chancery.city.*}. They must be the same on all nodes.
 *
 * @param enabled whether the twin runs; default false
 * @param simulated whether a simulated town sends readings; for demos only; default false
 * @param seed random seed of the simulation; default 1
 * @param sensors number of simulated devices, up to 100,000; default 2,000
 * @param notifyHosts allowed hosts for NGSI-LD subscription callbacks, each {@code host} or {@code host:port}; default
 *     none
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
