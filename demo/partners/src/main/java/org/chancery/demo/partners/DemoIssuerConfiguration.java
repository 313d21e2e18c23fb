package org.chancery.demo.partners;

import java.util.List;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;

/** Lets the deployments of {@code demo federation} accept each other's credentials. */
@AutoConfiguration
@Profile("demo")
@ConditionalOnBean(OfficeService.Settings.class)
class DemoIssuerConfiguration {

    @Bean
    DemoIssuerRegistrar demoIssuerRegistrar(Engine engine, Environment environment) {
        String peers = environment.getProperty("chancery.exchange.demo-peers", "");
        return new DemoIssuerRegistrar(engine, List.copyOf(TrustedIssuer.split(peers)));
    }
}
