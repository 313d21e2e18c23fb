package org.chancery;

import java.time.Clock;
import org.chancery.console.access.Account;
import org.chancery.console.access.Accounts;
import org.chancery.engine.Engine;
import org.chancery.twin.Ngsi;
import org.chancery.twin.SimulatedCity;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.TwinNode;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the city twin if it is enabled. Otherwise the city views and endpoints report its absence. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("chancery.city.enabled")
class CityParts {

    @Bean
    TwinNode twin(
            CityProperties city,
            BrokerProperties broker,
            ChanceryProperties office,
            DataFolder folder,
            Engine engine,
            Accounts accounts,
            Clock clock) {
        KeptCity.keep(folder.path(), city);
        TwinConfig config = new TwinConfig(folder.path().resolve("twin"), clock)
                .reachedBy(broker.intake())
                .notifying(new Ngsi.Audience(
                        city.notifyHosts(), person -> accounts.byPerson(person).map(Account::actor)))
                .in(office.zone());
        if (city.simulated()) {
            config = config.simulating(new SimulatedCity.Setup(city.seed(), city.sensors(), true, true));
        }
        return TwinNode.start(config, engine);
    }
}
