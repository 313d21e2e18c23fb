package org.chancery.console.delivery;

import java.time.Instant;
import java.util.Locale;
import org.chancery.engine.api.notification.NotificationChannel;

/** Sends mail that is not about a case. The bean exists only if a mail server is configured. Thread-safe. */
public interface MailSender {

    /** Returns whether mail can be sent to this address. */
    boolean accepts(String address);

    /** Sends a message once, without retries. */
    NotificationChannel.Outcome sendText(String address, Locale locale, String subject, String text, Instant at);
}
