package org.chancery.features.access;

import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Deploys the services for objections and for reviews of emergency reads. */
@Configuration(proxyBeanMethods = false)
class AccessPacksConfiguration {

    @Bean
    ServiceBundleProvider accessServices() {
        return clock -> ShippedPacks.bundlesFor("access", clock);
    }
}
