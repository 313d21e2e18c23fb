package org.chancery.console.security;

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
final class LoginRevocationList {

    private static final String TOPIC = "signed-out";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Map<UUID, Instant> revoked = new ConcurrentHashMap<>();
    private final PeerBroadcaster peers;
    private final Predicate<LoginTicket> recorded;
    private final Clock clock;
    private final Duration lifetime;

    /**
     * @param recorded tests whether the audit records the login's end, or its passkey was removed
     * @param lifetime the idle timeout of a ticket
     */
    LoginRevocationList(PeerBroadcaster peers, Predicate<LoginTicket> recorded, Clock clock, Duration lifetime) {
        this.peers = peers;
        this.recorded = recorded;
        this.clock = clock;
        this.lifetime = lifetime;
        peers.registerHandler(TOPIC, payload -> {
            ByteBuffer login = ByteBuffer.wrap(payload);
            add(new UUID(login.getLong(), login.getLong()));
            return new byte[0];
        });
    }

    /** Checks only the revocations that this node has received. */
    boolean contains(UUID login) {
        return revoked.containsKey(login);
    }

    /** Also checks the database. */
    boolean isRevoked(LoginTicket ticket) {
        return contains(ticket.login()) || recorded.test(ticket);
    }

    /** @return whether the login was not already revoked on this node */
    boolean revoke(UUID login) {
        boolean added = add(login);
        byte[] payload = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(login.getMostSignificantBits())
                .putLong(login.getLeastSignificantBits())
                .array();
        peers.broadcast(TOPIC, payload, TIMEOUT);
        return added;
    }

    private boolean add(UUID login) {
        Instant now = clock.instant();
        revoked.values().removeIf(since -> since.isBefore(now.minus(lifetime.multipliedBy(2))));
        return revoked.put(login, now) == null;
    }
}
