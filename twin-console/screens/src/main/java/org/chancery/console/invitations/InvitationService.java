package org.chancery.console.invitations;

import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.AccountSecret;
import org.chancery.console.notifications.MailChannel;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.notification.NotificationChannel;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Creates and resets accounts, and delivers their invitation links. If the user name is an e-mail address, the link is sent
 * there.
 *
 * @param consoleUrl the console's public URL; if empty, no mail is sent
 */
public record InvitationService(
        AccountService accounts, Optional<MailChannel> mail, String consoleUrl, MessageBundles texts, Clock clock) {

    /** @param link what the administrator must pass on; empty if it was mailed, and for a worker */
    public record InvitationResult(UserSummary user, String link, boolean mailed) {}

    public InvitationResult create(Actor administrator, String username, String name, Access access, Locale locale) {
        AccountSecret secret = AccountSecret.generate(username);
        accounts.create(administrator, username, name, access, secret.hash());
        return deliver(secret, true, locale);
    }

    /** @param byMail false if the user has lost their mailbox */
    public InvitationResult reset(Actor administrator, UserAccount account, boolean byMail, Locale locale) {
        AccountSecret secret = AccountSecret.generate(account.username());
        accounts.reset(administrator, account.personId(), secret.hash());
        return deliver(secret, byMail, locale);
    }

    /** Returns the URL with which links start: the configured one, or else that of the current request. */
    public String baseUrl() {
        return consoleUrl.isEmpty()
                ? ServletUriComponentsBuilder.fromCurrentContextPath().toUriString()
                : consoleUrl;
    }

    private InvitationResult deliver(AccountSecret secret, boolean byMail, Locale locale) {
        UserAccount account =
                accounts.findByUsername(secret.username()).orElseThrow(() -> new EngineException.NotCurrent(null));
        if (account.access().isWorker()) {
            return new InvitationResult(UserSummary.of(account), "", false);
        }
        String link = secret.invitationLink(baseUrl());
        boolean mailed = mail.filter(channel -> byMail && !consoleUrl.isEmpty() && channel.accepts(account.username()))
                .map(channel -> channel.sendText(
                        account.username(),
                        locale,
                        texts.getTranslation("invitation.title", locale),
                        texts.getTranslation("invitation.mail", locale, link),
                        clock.instant()))
                .equals(Optional.of(NotificationChannel.Outcome.SENT));
        return new InvitationResult(UserSummary.of(account), mailed ? "" : link, mailed);
    }
}
