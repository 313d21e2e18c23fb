package org.chancery.console.access;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tracks ended logins for as long as a copy of their ticket could be presented. Other nodes are notified immediately; a
 * node that is down finds out from the login audit. Thread-safe.
 */
final class EndedLogins {

    private static final String TOPIC = "signed-out";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Map<UUID, Instant> ended = new ConcurrentHashMap<>();
    private final OtherNodes others;
    private final Predicate<LoginTicket> recorded;
    private final Clock clock;
    private final Duration lifetime;

    /**
     * @param recorded tests whether the audit records the login's end, or its passkey was removed
     * @param lifetime the idle timeout of a ticket
     */
    EndedLogins(OtherNodes others, Predicate<LoginTicket> recorded, Clock clock, Duration lifetime) {
        this.others = others;
        this.recorded = recorded;
        this.clock = clock;
        this.lifetime = lifetime;
        others.answer(TOPIC, told -> {
            ByteBuffer login = ByteBuffer.wrap(told);
            note(new UUID(login.getLong(), login.getLong()));
            return new byte[0];
        });
    }

    /** Checks only the revocations that this node has received. */
    boolean has(UUID login) {
        return ended.containsKey(login);
    }

    /** Also checks the database. */
    boolean hasOnRecord(LoginTicket ticket) {
        return has(ticket.login()) || recorded.test(ticket);
    }

    /** @return whether the login was not already revoked on this node */
    boolean end(UUID login) {
        boolean news = note(login);
        byte[] told = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(login.getMostSignificantBits())
                .putLong(login.getLeastSignificantBits())
                .array();
        others.ask(TOPIC, told, PATIENCE);
        return news;
    }

    private boolean note(UUID login) {
        Instant now = clock.instant();
        ended.values().removeIf(since -> since.isBefore(now.minus(lifetime.multipliedBy(2))));
        return ended.put(login, now) == null;
    }
}
