package org.chancery.features.exchange;

import java.time.Duration;
import org.chancery.engine.api.node.Engine;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Deploys the shipped services that exchange data, and starts their calls. */
@Configuration(proxyBeanMethods = false)
class ExchangeConfiguration {

    @Bean
    ServiceBundleProvider exchangeServices() {
        return clock -> ShippedPacks.bundlesFor("exchange", clock);
    }

    @Bean
    HttpTransport httpTransport(ExchangeProperties settings, DataDirectory data, Environment environment) {
        boolean demo = DataDirectoryMode.of(environment) == DataDirectoryMode.DEMO;
        return new HttpTransport(settings.secretsIn(data.path()), demo, Duration.ofSeconds(1));
    }

    @Bean
    CallScheduler callScheduler(Engine engine, HttpTransport transport) {
        return new CallScheduler(engine.service(ConnectorService.class), transport);
    }
}
