package org.chancery;

import java.time.Clock;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.UserAccount;
import org.chancery.engine.Engine;
import org.chancery.twin.NgsiService;
import org.chancery.twin.SimulationSetup;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.node.TwinNode;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the city twin if it is enabled. Otherwise the city views and endpoints report its absence. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("chancery.city.enabled")
class CityConfiguration {

    @Bean
    TwinNode twin(
            CityProperties city,
            BrokerProperties broker,
            ChanceryProperties office,
            DataDirectory folder,
            Engine engine,
            AccountStore accounts,
            Clock clock) {
        CitySettingsStore.save(folder.path(), city);
        TwinConfig config = new TwinConfig(folder.path().resolve("twin"), clock)
                .withIngest(broker.toIngestConfig())
                .withNotificationPolicy(new NgsiService.NotificationPolicy(
                        city.notifyHosts(),
                        person -> accounts.findByPersonId(person).map(UserAccount::actor)))
                .withZone(office.zone());
        if (city.simulated()) {
            config = config.withSimulation(new SimulationSetup(city.seed(), city.sensors(), true, true));
        }
        return TwinNode.start(config, engine);
    }
}
