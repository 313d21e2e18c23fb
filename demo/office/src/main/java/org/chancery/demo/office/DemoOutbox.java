package org.chancery.demo.office;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.chancery.console.delivery.MessageComposer;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService.Contact;

/** Takes the place of the mail server and the SMS gateway, and keeps the latest messages in memory. Thread-safe. */
final class DemoOutbox {

    /** The start of the messages' links. The outbox page points them at the address under which it was opened. */
    static final String CONSOLE = "https://demo.example/";

    private static final int CAPACITY = 1_000;

    /** @param sequence increases with each message */
    record SentMessage(long sequence, String channel, String address, Instant at, MessageComposer.Message message) {}

    private final Deque<SentMessage> sent = new ArrayDeque<>();
    private long sequence;

    /** Returns the messages, newest first. */
    synchronized List<SentMessage> messages() {
        return List.copyOf(sent);
    }

    private synchronized NotificationChannel.Outcome add(
            String channel, String address, Instant at, MessageComposer.Message message) {
        sent.addFirst(new SentMessage(++sequence, channel, address, at, message));
        if (sent.size() > CAPACITY) {
            sent.removeLast();
        }
        return NotificationChannel.Outcome.SENT;
    }

    /** Returns a channel that delivers to this outbox. */
    NotificationChannel channel(String name, MessageComposer composer) {
        return new NotificationChannel() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public boolean accepts(String address) {
                return composer.accepts(address);
            }

            @Override
            public Outcome send(Envelope envelope) {
                Instant at = envelope.notification().at();
                return add(name, envelope.to().address(), at, composer.notification(envelope, CONSOLE));
            }

            @Override
            public Outcome sendCode(Contact to, String code, Instant at) {
                return add(name, to.address(), at, composer.code(to, code));
            }

            @Override
            public Outcome sendSecurityNotice(String address, SecurityNotice notice) {
                return composer.securityNotice(notice, CONSOLE)
                        .map(message -> add(name, address, notice.at(), message))
                        .orElse(Outcome.REFUSED);
            }
        };
    }
}
