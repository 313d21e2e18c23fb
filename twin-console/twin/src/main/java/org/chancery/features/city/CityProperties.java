package org.chancery.features.city;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
 * @param scenario SUMO files to simulate instead of the town: a {@code .net.xml}, then {@code .add.xml} and {@code .rou.xml}
 * @param retention how long readings, faults and past states can be queried
 * @param notifyHosts allowed hosts for NGSI-LD subscription callbacks, each {@code host} or {@code host:port}
 */
@ConfigurationProperties("chancery.city")
public record CityProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("false") boolean simulated,
        @DefaultValue("1") long seed,
        @DefaultValue("2000") int sensors,
        @DefaultValue List<String> scenario,
        @DefaultValue("366d") Duration retention,
        @DefaultValue List<String> notifyHosts) {

    public CityProperties {
        if (retention.toDays() < 1) {
            throw new IllegalArgumentException("chancery.city.retention must be one day or more");
        }
        for (int i = 0; i < scenario.size(); i++) {
            String file = scenario.get(i);
            if (!file.matches(i == 0 ? ".*\\.net\\.xml" : ".*\\.(add|rou)\\.xml")
                    || simulated && !Files.isReadable(Path.of(file))) {
                throw new IllegalArgumentException(
                        "chancery.city.scenario needs a readable .net.xml file, then .add.xml and .rou.xml files, but has "
                                + file);
            }
        }
        if (sensors < 0 || sensors > 100_000) {
            throw new IllegalArgumentException("chancery.city.sensors must be between 0 and 100,000");
        }
    }
}
