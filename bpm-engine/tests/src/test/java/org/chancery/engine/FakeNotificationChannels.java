package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationChannel.Envelope;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.Contact;

/** Fake channels whose outcome depends on the address. Sending to "stuck" blocks until this is closed. */
final class FakeNotificationChannels implements AutoCloseable {

    private final List<Envelope> sent = new CopyOnWriteArrayList<>();
    private final Map<Contact, CompletableFuture<String>> codes = new ConcurrentHashMap<>();
    private final CompletableFuture<NotificationChannel.Outcome> stuck = new CompletableFuture<>();

    NotificationChannel channel(String name) {
        return new NotificationChannel() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public boolean accepts(String address) {
                return address.contains("@");
            }

            @Override
            public Outcome send(Envelope message) {
                sent.add(message);
                return switch (message.to().address().split("@")[0]) {
                    case "busy" ->
                        sentMessages(message.notification().caseNumber()).size() < 2
                                ? Outcome.RETRY_LATER
                                : Outcome.SENT;
                    case "nobody" -> Outcome.REFUSED;
                    case "broken" ->
                        throw new IllegalStateException(message.to().address());
                    case "stuck" -> stuck.join();
                    default -> Outcome.SENT;
                };
            }

            @Override
            public Outcome sendCode(Contact to, String code, Instant at) {
                codeFuture(to).complete(code);
                return to.address().startsWith("unknown@") ? Outcome.REFUSED : Outcome.SENT;
            }
        };
    }

    List<Envelope> sentMessages(String caseNumber) {
        return sent.stream()
                .filter(message -> message.notification().caseNumber().equals(caseNumber))
                .toList();
    }

    /** Waits for a verification code and removes it. */
    String takeCode(Contact to) {
        String code = codeFuture(to).orTimeout(60, TimeUnit.SECONDS).join();
        codes.remove(to);
        return code;
    }

    private CompletableFuture<String> codeFuture(Contact to) {
        return codes.computeIfAbsent(to, first -> new CompletableFuture<>());
    }

    /** Adds an address and confirms it. */
    void registerContact(NotificationService notifications, Actor applicant, Contact to) {
        codes.remove(to); // may be left over from an attempt with an unknown outcome
        notifications.requestVerification(applicant, to);
        notifications.confirmContact(applicant, to.channel(), takeCode(to));
    }

    @Override
    public void close() {
        stuck.complete(NotificationChannel.Outcome.RETRY_LATER);
    }
}
