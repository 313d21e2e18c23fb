package org.chancery.features.appointments;

import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Deploys the shipped services that have offices. */
@Configuration(proxyBeanMethods = false)
class AppointmentPacksConfiguration {

    @Bean
    ServiceBundleProvider appointmentServices() {
        return clock -> ShippedPacks.bundlesFor("appointments", clock);
    }
}
