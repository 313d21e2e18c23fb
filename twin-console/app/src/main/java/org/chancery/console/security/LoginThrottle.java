package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.account.UserAccount;

/**
 * Limits failed login attempts within {@link #WINDOW}, to slow down guessing without letting attackers lock users out:
 *
 * <ul>
 *   <li>a name may fail {@link #MAX_PER_PAIR} times from one network and {@link #MAX_PER_NAME} times in total;
 *   <li>a network may fail {@link #MAX_PER_NETWORK} times across all names.
 * </ul>
 * On a network from which a user has signed in before, only the first limit applies, so failures elsewhere or under
 * other names do not affect them. Unknown names are counted in the same way, so responses do not reveal which names
 * exist. Thread-safe.
 */
public final class LoginThrottle {

    static final int MAX_PER_PAIR = 8;
    static final int MAX_PER_NAME = 100;
    static final int MAX_PER_NETWORK = 40;
    static final Duration WINDOW = Duration.ofMinutes(5);

    /** Used instead of a network for a browser with the user's {@link DeviceCookie}. No address contains a tab. */
    static final String OWN_DEVICE = "\tdevice";

    /** Used instead of a network when a signed-in user enters their password again. */
    static final String OWN_SESSION = "\tsession";

    /** Bounds the memory that invented names and addresses can consume. */
    private static final int DEFAULT_MAX_KEYS = 10_000;

    private final Clock clock;
    private final int maxKeys;
    private final SlidingWindowCounter pairs;
    private final SlidingWindowCounter names;
    private final SlidingWindowCounter networks;

    /** Name and network pairs with a successful login, most recent last. */
    private final Map<String, Boolean> known = new LinkedHashMap<>();

    public LoginThrottle(Clock clock) {
        this(clock, DEFAULT_MAX_KEYS);
    }

    /** @param maxKeys maximum number of tracked names, networks and pairs, each */
    LoginThrottle(Clock clock, int maxKeys) {
        this.clock = clock;
        this.maxKeys = maxKeys;
        this.pairs = new SlidingWindowCounter(MAX_PER_PAIR, WINDOW, maxKeys);
        this.names = new SlidingWindowCounter(MAX_PER_NAME, WINDOW, maxKeys);
        this.networks = new SlidingWindowCounter(MAX_PER_NETWORK, WINDOW, maxKeys);
    }

    /** The limit that was exceeded. */
    enum Scope {
        /** This name from this network. */
        HERE,
        /** This name, from many networks. */
        NAME,
        /** This network, with many names. */
        NETWORK
    }

    /** @param remaining time until the next attempt is allowed */
    record Block(Scope scope, Duration remaining) {

        /** Rounds up to whole minutes, at least one. */
        long minutes() {
            return Math.max(1, remaining.plusMinutes(1).minusNanos(1).toMinutes());
        }

        /** Rounds up to whole seconds, at least one. */
        long seconds() {
            return Math.max(1, remaining.plusSeconds(1).minusNanos(1).toSeconds());
        }
    }

    /** Returns the block that would reject an attempt, without counting one. */
    synchronized Optional<Block> findBlock(String username, String network) {
        Instant now = clock.instant();
        String name = normalize(username);
        Optional<Block> pairBlock =
                pairs.retryAfter(pairKey(name, network), now).map(remaining -> new Block(Scope.HERE, remaining));
        if (pairBlock.isPresent() || isKnown(username, network)) {
            return pairBlock;
        }
        return names.retryAfter(name, now)
                .map(remaining -> new Block(Scope.NAME, remaining))
                .or(() -> networks.retryAfter(network, now).map(remaining -> new Block(Scope.NETWORK, remaining)));
    }

    /** Counts an attempt before it is made, or returns the block that rejects it. */
    synchronized Optional<Block> registerAttempt(String username, String network) {
        Optional<Block> block = findBlock(username, network);
        if (block.isEmpty()) {
            Instant now = clock.instant();
            String name = normalize(username);
            pairs.increment(pairKey(name, network), now);
            names.increment(name, now);
            networks.increment(network, now);
        }
        return block;
    }

    /**
     * Removes the successful attempt from the counts. Earlier failures still count for the name and the network;
     * otherwise an attacker could reset the limits by signing in to their own account.
     */
    synchronized void recordSuccess(String username, String network) {
        String name = normalize(username);
        String pair = pairKey(name, network);
        pairs.reset(pair);
        names.decrement(name);
        networks.decrement(network);
        known.remove(pair); // move to the end
        known.put(pair, true);
        if (known.size() > maxKeys) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /** Returns whether this name has signed in from this network since start-up. */
    synchronized boolean isKnown(String username, String network) {
        return network.equals(OWN_DEVICE)
                || network.equals(OWN_SESSION)
                || known.containsKey(pairKey(normalize(username), network));
    }

    private static String pairKey(String name, String network) {
        return network + ' ' + name; // a network never contains a space
    }

    private static String normalize(String username) {
        String name = UserAccount.normalize(username);
        return name.length() > 100 ? name.substring(0, 100) : name;
    }
}
