package org.chancery;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The twin of the city, under {@code chancery.city.*}; alike on all nodes.
 *
 * @param enabled whether this office has one; default false
 * @param simulated whether a town that does not exist reports to it; default false, and for demonstrations only
 * @param seed of that town; default 1
 * @param sensors how many devices it has, up to 100,000; default 2,000
 * @param notifyHosts where subscribers of NGSI-LD may be called, each {@code host} or {@code host:port}; default none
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
