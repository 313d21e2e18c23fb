package org.chancery;

import org.chancery.console.access.Account;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.People;
import org.chancery.console.duties.DutyScreens;
import org.chancery.console.duties.StaffRoll;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/** Beans for the organisation views and for synchronising the staff list with the accounts. */
@Configuration(proxyBeanMethods = false)
class DutyParts {

    @Bean
    DutyScreens dutyScreens(Engine engine, Refusals refusals, People people, Texts texts) {
        return new DutyScreens(engine.workplace().duties(), refusals, people, texts);
    }

    /** Excludes accounts that cannot sign in, so that no tasks are assigned to them. */
    @Bean
    StaffRoll staffRoll(Accounts accounts, Engine engine, Environment environment) {
        boolean demo = environment.acceptsProfiles(Profiles.of("demo"));
        return new StaffRoll(
                        () -> accounts.all().stream()
                                .filter(account -> demo || !account.demo())
                                .map(Account::actor)
                                .toList(),
                        engine.workplace().duties()::enrol)
                .started();
    }
}
