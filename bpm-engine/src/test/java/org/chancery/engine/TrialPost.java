package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.NoticeChannel.Letter;
import org.chancery.engine.Notices.Contact;

/** Fake channels whose outcome depends on the address. Sending to "stuck" blocks until this is closed. */
final class TrialPost implements AutoCloseable {

    private final List<Letter> handed = new CopyOnWriteArrayList<>();
    private final Map<Contact, CompletableFuture<String>> codes = new ConcurrentHashMap<>();
    private final CompletableFuture<NoticeChannel.Outcome> stuck = new CompletableFuture<>();

    NoticeChannel channel(String name) {
        return new NoticeChannel() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public boolean accepts(String address) {
                return address.contains("@");
            }

            @Override
            public Outcome send(Letter letter) {
                handed.add(letter);
                return switch (letter.to().address().split("@")[0]) {
                    case "busy" -> handed(letter.notice().caseNumber()).size() < 2 ? Outcome.NOT_NOW : Outcome.SENT;
                    case "nobody" -> Outcome.REFUSED;
                    case "broken" -> throw new IllegalStateException(letter.to().address());
                    case "stuck" -> stuck.join();
                    default -> Outcome.SENT;
                };
            }

            @Override
            public Outcome sendCode(Contact to, String code, Instant at) {
                box(to).complete(code);
                return to.address().startsWith("unknown@") ? Outcome.REFUSED : Outcome.SENT;
            }
        };
    }

    List<Letter> handed(String caseNumber) {
        return handed.stream()
                .filter(letter -> letter.notice().caseNumber().equals(caseNumber))
                .toList();
    }

    /** Waits for a verification code and removes it. */
    String code(Contact to) {
        String code = box(to).orTimeout(60, TimeUnit.SECONDS).join();
        codes.remove(to);
        return code;
    }

    private CompletableFuture<String> box(Contact to) {
        return codes.computeIfAbsent(to, first -> new CompletableFuture<>());
    }

    /** Adds an address and confirms it. */
    void reach(Notices notices, Actor applicant, Contact to) {
        codes.remove(to); // may be left over from an attempt with an unknown outcome
        notices.offer(applicant, to);
        notices.confirm(applicant, to.channel(), code(to));
    }

    @Override
    public void close() {
        stuck.complete(NoticeChannel.Outcome.NOT_NOW);
    }
}
