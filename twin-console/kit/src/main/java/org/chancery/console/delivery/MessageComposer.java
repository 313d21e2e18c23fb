package org.chancery.console.delivery;

import java.util.Optional;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.Contact;

/**
 * Writes the messages of one {@link NotificationChannel}, whatever transports them. There is a bean for each built-in
 * channel, even if its server is not configured. Thread-safe.
 */
public interface MessageComposer {

    String MAIL = "mail";
    String SMS = "sms";

    /**
     * @param subject empty for an SMS
     * @param text plain text, in which a link is on a line of its own
     */
    record Message(String subject, String text) {}

    /** Returns whether the address is syntactically valid for the channel. */
    boolean accepts(String address);

    /** @param console the console's public URL; if empty, the message has no link */
    Message notification(NotificationChannel.Envelope envelope, String console);

    /** Writes a message that mentions no person or case, because a third party may receive it. */
    Message code(Contact to, String code);

    /** Returns empty if the channel does not carry security notices. */
    default Optional<Message> securityNotice(SecurityNotice notice, String console) {
        return Optional.empty();
    }

    /** Returns the URL of the page that a notification is about, or empty if the console's URL is not known. */
    static Optional<String> link(String console, CaseNotification notification) {
        String tab = notification.kind() == NotificationService.Kind.MESSAGE ? "?tab=messages" : "";
        return link(console, "case/" + notification.caseNumber() + tab);
    }

    /** Returns the URL of a console page, or empty if the console's URL is not known. */
    static Optional<String> link(String console, String path) {
        return console.isEmpty() ? Optional.empty() : Optional.of(console.replaceAll("/$", "") + "/" + path);
    }
}
