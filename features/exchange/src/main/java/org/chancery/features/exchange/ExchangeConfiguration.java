package org.chancery.features.exchange;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.chancery.ChanceryProperties;
import org.chancery.DataDirectoryMode;
import org.chancery.engine.api.node.Engine;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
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
    HttpTransport httpTransport(ExchangeProperties settings, ChanceryProperties node, Environment environment) {
        return new HttpTransport(secrets(settings, node), isDemo(environment), Duration.ofSeconds(1));
    }

    @Bean
    CallScheduler callScheduler(Engine engine, HttpTransport transport) {
        return new CallScheduler(engine.service(ConnectorService.class), transport);
    }

    @Bean
    DemoPeerRegistrar demoPeerRegistrar(
            Engine engine, ExchangeProperties settings, ChanceryProperties node, Environment environment) {
        return new DemoPeerRegistrar(
                engine, secrets(settings, node), isDemo(environment) ? settings.demoPeers() : List.of());
    }

    private static boolean isDemo(Environment environment) {
        return DataDirectoryMode.of(environment) == DataDirectoryMode.DEMO;
    }

    private static Path secrets(ExchangeProperties settings, ChanceryProperties node) {
        return settings.secrets().isEmpty() ? node.data().resolve("endpoints") : Path.of(settings.secrets());
    }
}
