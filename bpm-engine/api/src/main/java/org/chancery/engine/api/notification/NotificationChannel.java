package org.chancery.engine.api.notification;

import java.time.Instant;
import java.util.Map;
import org.chancery.engine.api.account.SecurityNotice;

/**
 * A delivery channel for {@linkplain NotificationService notifications}, such as e-mail, SMS or a messenger. All nodes
 * of a cluster should be {@linkplain EngineConfig#withChannels configured} with the same channels; only the leader
 * sends.
 *
 * <p>Delivery is <b>at most once</b>: a notification is retried only if the channel reports that it definitely was not
 * accepted. The intent to send is committed first, so if the leader crashes, the notification stays unconfirmed and is
 * not resent.
 *
 * <p>Sends run concurrently on dedicated threads, outside any transaction. A channel must enforce its own timeouts, and
 * a slow channel blocks no other. It must not log addresses.
 */
public interface NotificationChannel {

    /**
     * Returns up to 32 lower-case letters, e.g. {@code mail}. Contacts are stored under this name, so it must never
     * change.
     */
    String name();

    /** Returns whether the address is syntactically valid for this channel. Makes no remote calls. */
    boolean accepts(String address);

    /** Sends a notification. An exception counts as {@link Outcome#UNKNOWN}. */
    Outcome send(Envelope envelope);

    /**
     * Sends an address verification code, without retries. The message must not mention a person or case, because a
     * third party may receive it.
     *
     * @param code digits; must not be logged
     * @param at when the code was generated
     */
    Outcome sendCode(NotificationService.Contact to, String code, Instant at);

    /** Sends a security notice, possibly more than once, to an e-mail address or mobile number that it {@link #accepts}. */
    default Outcome sendSecurityNotice(String address, SecurityNotice notice) {
        return Outcome.REFUSED;
    }

    /** @param texts the texts of the case's model, by each of the contact's languages; see {@link ModelService#texts} */
    record Envelope(
            NotificationService.Contact to,
            NotificationService.CaseNotification notification,
            Map<String, Map<String, String>> texts) {}

    enum Outcome {
        /** The remote system accepted the message. */
        SENT,
        /** Definitely not accepted, but may be later. Retried for a day, with a delay that doubles from 10 seconds. */
        RETRY_LATER,
        /** Permanently rejected. */
        REFUSED,
        /** The message may or may not have been accepted. */
        UNKNOWN
    }
}
