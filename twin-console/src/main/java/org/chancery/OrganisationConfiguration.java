package org.chancery;

import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.account.UserAccount;
import org.chancery.console.organisation.OrganisationViewContext;
import org.chancery.console.organisation.StaffSynchronizer;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/** Beans for the organisation views and for synchronising the staff list with the accounts. */
@Configuration(proxyBeanMethods = false)
class OrganisationConfiguration {

    @Bean
    OrganisationViewContext organisationViewContext(
            Engine engine, ErrorMessages errorMessages, DisplayNameResolver displayNames, MessageBundles texts) {
        return new OrganisationViewContext(engine.organisation(), errorMessages, displayNames, texts);
    }

    /** Excludes accounts that cannot sign in, so that no tasks are assigned to them. */
    @Bean
    StaffSynchronizer staffSynchronizer(AccountStore accounts, Engine engine, Environment environment) {
        boolean demo = environment.acceptsProfiles(Profiles.of("demo"));
        return new StaffSynchronizer(
                        () -> accounts.all().stream()
                                .filter(account -> demo || !account.demo())
                                .map(UserAccount::actor)
                                .toList(),
                        engine.organisation()::enrol)
                .start();
    }
}
