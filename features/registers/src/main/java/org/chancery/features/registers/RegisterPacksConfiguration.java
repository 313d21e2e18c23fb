package org.chancery.features.registers;

import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Deploys the shipped services that keep registers. */
@Configuration(proxyBeanMethods = false)
class RegisterPacksConfiguration {

    @Bean
    ServiceBundleProvider registerServices() {
        return clock -> ShippedPacks.bundlesFor("registers", clock);
    }
}
