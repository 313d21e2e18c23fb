package org.chancery.features.voting;

import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Deploys the shipped services that hold elections. */
@Configuration(proxyBeanMethods = false)
class VotingPacksConfiguration {

    @Bean
    ServiceBundleProvider votingServices() {
        return clock -> ShippedPacks.bundlesFor("voting", clock);
    }
}
