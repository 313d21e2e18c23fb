package org.chancery.features.city;

import java.nio.file.Path;
import java.time.Clock;
import org.chancery.ChanceryProperties;
import org.chancery.DataDirectory;
import org.chancery.StartupReporter;
import org.chancery.console.account.AccountStore;
import org.chancery.console.erasures.ErasureFormatter;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.console.households.HouseholdErasureSource;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.SimulationSetup;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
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
            ChanceryProperties nodeProperties,
            DataDirectory dataDirectory,
            Engine engine,
            AccountStore accounts,
            Clock clock) {
        CitySettingsStore.save(dataDirectory.path(), city);
        TwinConfig config = new TwinConfig(dataDirectory.path().resolve("twin"), clock)
                .withIngest(broker.toIngestConfig())
                .withNotificationPolicy(new NgsiService.NotificationPolicy(
                        city.notifyHosts(),
                        person -> accounts.findByPersonId(person).map(UserAccount::actor)))
                .withRetention(city.retention())
                .withZone(nodeProperties.zone());
        if (city.simulated()) {
            config = config.withSimulation(new SimulationSetup(
                    city.seed(),
                    city.sensors(),
                    true,
                    true,
                    city.scenario().stream().map(Path::of).toList()));
        }
        return TwinNode.start(config, engine);
    }

    @Bean
    static ServiceBundleProvider cityServices() {
        return clock -> ShippedPacks.bundlesFor("city", clock);
    }

    @Bean
    StartupReporter.Link cityLink() {
        return new StartupReporter.Link("City", "city");
    }

    @Bean
    HouseholdErasureSource householdErasures(
            Engine engine, DigitalTwin twin, DateTimeFormats time, ErrorMessages errors, ErasureFormatter formatter) {
        return new HouseholdErasureSource(CityServices.of(engine), twin, time, errors, formatter);
    }
}
