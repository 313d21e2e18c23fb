package org.chancery;

import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.organisation.OrganisationViewContext;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for the organisation views. */
@Configuration(proxyBeanMethods = false)
class OrganisationConfiguration {

    @Bean
    OrganisationViewContext organisationViewContext(
            Engine engine, ErrorMessages errorMessages, DisplayNameResolver displayNames, MessageBundles texts) {
        return new OrganisationViewContext(engine.organisation(), errorMessages, displayNames, texts);
    }
}
