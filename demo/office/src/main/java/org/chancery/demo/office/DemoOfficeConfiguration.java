package org.chancery.demo.office;

import java.util.List;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.Engine;
import org.chancery.startup.InitialAccountProvider;
import org.chancery.startup.MessageBundleName;
import org.chancery.startup.StartupNotice;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Adds the personas, the example cases and the tour to a demo node that has a console. */
@AutoConfiguration
@Profile("demo")
@ConditionalOnBean(Engine.class)
@Import({
    DemoConsoleModule.class,
    DemoProgress.class,
    DemoClockConfiguration.class,
    DemoCaseGenerator.class,
    DemoConsortium.class,
    DemoExampleProvider.class,
    DemoOutboxConfiguration.class
})
class DemoOfficeConfiguration {

    @Bean
    InitialAccountProvider demoAccounts(PasswordEncoder encoder) {
        return () -> DemoAccounts.accounts(encoder);
    }

    @Bean
    StartupNotice demoAccountsNotice() {
        String names =
                DemoAccounts.ALL.stream().map(DemoAccounts.DemoUser::username).collect(Collectors.joining(", "));
        return new StartupNotice(List.of(
                "Demo accounts, all with the password " + DemoAccounts.PASSWORD + ":",
                names + ", " + DemoAccounts.WORKER));
    }

    @Bean
    MessageBundleName demoMessages() {
        return new MessageBundleName("org.chancery.demo.office.messages");
    }
}
