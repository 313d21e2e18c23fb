package org.chancery.demo.partners;

import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.ExchangeProperties;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.startup.DataDirectory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;

/** Lets the deployments of {@code demo federation} call each other. */
@AutoConfiguration
@Profile("demo")
@ConditionalOnBean(HttpTransport.class)
class DemoPeerConfiguration {

    @Bean
    DemoPeerRegistrar demoPeerRegistrar(Engine engine, ExchangeProperties settings, DataDirectory data) {
        return new DemoPeerRegistrar(engine, settings.secretsIn(data.path()), settings.demoPeers());
    }
}
