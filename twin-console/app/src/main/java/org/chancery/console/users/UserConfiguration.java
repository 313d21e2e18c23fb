package org.chancery.console.users;

import java.time.Clock;
import java.util.Optional;
import org.chancery.console.invitations.InvitationService;
import org.chancery.console.notifications.MailChannel;
import org.chancery.console.notifications.SmtpProperties;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for user administration. */
@Configuration(proxyBeanMethods = false)
class UserConfiguration {

    @Bean
    InvitationService invitationService(
            Engine engine, Optional<MailChannel> mail, SmtpProperties settings, MessageBundles texts, Clock clock) {
        return new InvitationService(engine.accounts(), mail, settings.console(), texts, clock);
    }
}
