package org.chancery.console.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks which logins have started and ended. Other nodes are notified immediately; a node that is down finds out from
 * the login audit. Thread-safe.
 */
final class LoginStatusTracker {

    private static final String STARTED = "signed-in";
    private static final String ENDED = "signed-out";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Cache<UUID, Boolean> started = Caffeine.newBuilder()
            .maximumSize(100_000)
            .expireAfterWrite(Duration.ofDays(1))
            .executor(Runnable::run)
            .build();
    private final Map<UUID, Instant> revoked = new ConcurrentHashMap<>();
    private final PeerBroadcaster peers;
    private final Predicate<LoginTicket> startRecorded;
    private final Predicate<LoginTicket> endRecorded;
    private final Clock clock;
    private final Duration lifetime;

    /**
     * @param startRecorded tests whether the audit records the login
     * @param endRecorded tests whether the audit records the login's end, or its passkey was removed
     * @param lifetime the idle timeout of a ticket
     */
    LoginStatusTracker(
            PeerBroadcaster peers,
            Predicate<LoginTicket> startRecorded,
            Predicate<LoginTicket> endRecorded,
            Clock clock,
            Duration lifetime) {
        this.peers = peers;
        this.startRecorded = startRecorded;
        this.endRecorded = endRecorded;
        this.clock = clock;
        this.lifetime = lifetime;
        listen(STARTED, login -> started.put(login, true));
        listen(ENDED, this::addRevoked);
    }

    /** Makes a login known to all reachable nodes, without waiting for them. */
    void announce(UUID login) {
        started.put(login, true);
        broadcast(STARTED, login);
    }

    boolean hasStarted(LoginTicket ticket) {
        return started.getIfPresent(ticket.login()) != null || startRecorded.test(ticket);
    }

    /** Checks only the revocations that this node has received. */
    boolean isRevoked(UUID login) {
        return revoked.containsKey(login);
    }

    /** Also checks the database. */
    boolean isRevoked(LoginTicket ticket) {
        return isRevoked(ticket.login()) || endRecorded.test(ticket);
    }

    /** @return whether the login was not already revoked on this node */
    boolean revoke(UUID login) {
        boolean added = addRevoked(login);
        broadcast(ENDED, login);
        return added;
    }

    private boolean addRevoked(UUID login) {
        Instant now = clock.instant();
        revoked.values().removeIf(since -> since.isBefore(now.minus(lifetime.multipliedBy(2))));
        return revoked.put(login, now) == null;
    }

    private void broadcast(String topic, UUID login) {
        peers.broadcast(topic, login.toString().getBytes(StandardCharsets.US_ASCII), TIMEOUT);
    }

    private void listen(String topic, Consumer<UUID> listener) {
        peers.registerHandler(topic, payload -> {
            listener.accept(UUID.fromString(new String(payload, StandardCharsets.US_ASCII)));
            return new byte[0];
        });
    }
}
