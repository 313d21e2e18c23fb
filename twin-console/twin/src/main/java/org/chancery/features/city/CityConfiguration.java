package org.chancery.features.city;

import java.time.Clock;
import org.chancery.console.account.AccountStore;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.console.households.HouseholdErasureSource;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.CitySimulator;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.StartupLink;
import org.springframework.beans.factory.ObjectProvider;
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
            TrafficModelProperties traffic,
            ObjectProvider<TrafficForecaster.Factory> forecasters,
            DateTimeFormats time,
            DataDirectory dataDirectory,
            Engine engine,
            AccountStore accounts,
            ObjectProvider<CitySimulator.Factory> simulator,
            Clock clock) {
        if (!EngineModules.isEnabled("city")) {
            throw new StartupException("The cluster has not enabled the feature city yet. Start without --city"
                    + " (chancery.city.enabled), have two administrators enable the feature, and then start the twin.");
        }
        CitySettingsStore.save(dataDirectory.path(), city);
        TwinConfig config = new TwinConfig(dataDirectory.path().resolve("twin"), clock)
                .withIngest(broker.toIngestConfig())
                .withNotificationPolicy(new NgsiService.NotificationPolicy(
                        city.notifyHosts(),
                        person -> accounts.findByPersonId(person).map(UserAccount::actor)))
                .withRetention(city.retention())
                .withTrafficModel(traffic.toModel())
                .withZone(time.zone());
        if (city.simulated()) {
            config = config.withSimulation(simulator.getObject());
        }
        return TwinNode.start(config, engine, forecasters.getIfAvailable(() -> TrafficForecaster.SUMO));
    }

    @Bean(destroyMethod = "")
    TrafficForecastService trafficForecasts(TwinNode twin) {
        return twin.forecasts();
    }

    @Bean
    static ServiceBundleProvider cityServices() {
        return clock -> ShippedPacks.bundlesFor("city", clock);
    }

    @Bean
    StartupLink cityLink() {
        return new StartupLink("City", "city");
    }

    @Bean
    HouseholdErasureSource householdErasures(
            Engine engine, DigitalTwin twin, DateTimeFormats time, ErrorMessages errors, ErasureFormatter formatter) {
        return new HouseholdErasureSource(CityServices.of(engine), twin, time, errors, formatter);
    }
}
