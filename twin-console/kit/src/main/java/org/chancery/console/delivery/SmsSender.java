package org.chancery.console.delivery;

import java.util.Locale;
import org.chancery.engine.api.notification.NotificationChannel;

/** Sends text messages that are not about a case. The bean exists only if a gateway is configured. Thread-safe. */
public interface SmsSender {

    /** Sends a message once, without retries, under the office's name. */
    NotificationChannel.Outcome sendText(String number, Locale locale, String text);
}
