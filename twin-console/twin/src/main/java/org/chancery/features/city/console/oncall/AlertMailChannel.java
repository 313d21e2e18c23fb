package org.chancery.features.city.console.oncall;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.AccountStore;
import org.chancery.console.delivery.MailSender;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.features.alerts.OnCallService.Notice;

/** Sends an operator one e-mail with all due alerts. The address is the user name, as for invitations. */
record AlertMailChannel(MailSender mail, AccountStore accounts, AlertNoticeFormatter formatter, Clock clock)
        implements AlertChannel {

    static List<UserAccount> findOperators(AccountStore accounts) {
        return accounts.staff().stream()
                .filter(account -> account.enabled() && account.actor().hasRole(Actor.Role.CITY_OPERATOR))
                .toList();
    }

    @Override
    public Set<String> recipients() {
        return findOperators(accounts).stream()
                .filter(account -> mail.accepts(account.username()))
                .map(UserAccount::personId)
                .collect(Collectors.toSet());
    }

    @Override
    public List<Notice> send(String recipient, List<Notice> notices) {
        List<Locale> languages = AlertNoticeFormatter.LANGUAGES;
        String subject = languages.stream()
                .map(locale -> formatter.summary(notices.getFirst(), locale))
                .collect(Collectors.joining(" / ", "", notices.size() > 1 ? " (+" + (notices.size() - 1) + ")" : ""));
        String text = Stream.concat(
                        notices.stream().map(formatter::describe),
                        languages.stream().map(locale -> formatter.texts().getTranslation("on-call.mail.why", locale)))
                .collect(Collectors.joining("\n\n"));
        return accounts.findByPersonId(recipient)
                .map(account -> mail.sendText(account.username(), languages.getFirst(), subject, text, clock.instant()))
                .filter(NotificationChannel.Outcome.SENT::equals)
                .map(sent -> notices)
                .orElse(List.of());
    }
}
