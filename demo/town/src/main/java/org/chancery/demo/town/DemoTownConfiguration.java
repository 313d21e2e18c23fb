package org.chancery.demo.town;

import java.nio.file.Path;
import java.util.List;
import org.chancery.features.city.CityProperties;
import org.chancery.features.city.twin.node.TwinNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;

/** Offers the twin of a demo a simulated town, which it starts if {@code chancery.city.simulated} is set. */
@AutoConfiguration
@Profile("demo")
@ConditionalOnBean(TwinNode.class)
class DemoTownConfiguration {

    @Bean
    SimulationSetup simulationSetup(CityProperties city) {
        List<Path> scenario = city.scenario().stream().map(Path::of).toList();
        return new SimulationSetup(city.seed(), city.sensors(), true, true, scenario, false);
    }
}
