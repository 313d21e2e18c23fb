package org.chancery.console.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Limits failed login attempts within {@link #WINDOW}, to slow down guessing without letting attackers lock users out:
 *
 * <ul>
 *   <li>a name may fail {@link #TRIES} times from one network and {@link #NAME_TRIES} times in total;
 *   <li>a network may fail {@link #NETWORK_TRIES} times across all names.
 * </ul>
 * On a network from which a user has signed in before, only the first limit applies, so failures elsewhere or under
 * other names do not affect them. Unknown names are counted in the same way, so responses do not reveal which names
 * exist. Thread-safe.
 */
public final class LoginThrottle {

    static final int TRIES = 8;
    static final int NAME_TRIES = 100;
    static final int NETWORK_TRIES = 40;
    static final Duration WINDOW = Duration.ofMinutes(5);

    /** Bounds the memory that invented names and addresses can consume. */
    private static final int KEYS = 10_000;

    private final Clock clock;
    private final int keys;
    private final Tally here;
    private final Tally names;
    private final Tally networks;

    /** Name and network pairs with a successful login, most recent last. */
    private final Map<String, Boolean> known = new LinkedHashMap<>();

    public LoginThrottle(Clock clock) {
        this(clock, KEYS);
    }

    /** @param keys maximum number of tracked names, networks and pairs, each */
    LoginThrottle(Clock clock, int keys) {
        this.clock = clock;
        this.keys = keys;
        this.here = new Tally(TRIES, WINDOW, keys);
        this.names = new Tally(NAME_TRIES, WINDOW, keys);
        this.networks = new Tally(NETWORK_TRIES, WINDOW, keys);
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

    /** @param left time until the next attempt is allowed */
    record Block(Scope scope, Duration left) {

        /** Rounds up to whole minutes, at least one. */
        long minutes() {
            return Math.max(1, left.plusMinutes(1).minusNanos(1).toMinutes());
        }

        /** Rounds up to whole seconds, at least one. */
        long seconds() {
            return Math.max(1, left.plusSeconds(1).minusNanos(1).toSeconds());
        }
    }

    /** Returns the block that would reject an attempt, without counting one. */
    synchronized Optional<Block> block(String username, String network) {
        Instant now = clock.instant();
        String name = name(username);
        Optional<Block> own = here.wait(pair(name, network), now).map(left -> new Block(Scope.HERE, left));
        if (own.isPresent() || knows(username, network)) {
            return own;
        }
        return names.wait(name, now)
                .map(left -> new Block(Scope.NAME, left))
                .or(() -> networks.wait(network, now).map(left -> new Block(Scope.NETWORK, left)));
    }

    /** Counts an attempt before it is made, or returns the block that rejects it. */
    synchronized Optional<Block> admit(String username, String network) {
        Optional<Block> refused = block(username, network);
        if (refused.isEmpty()) {
            Instant now = clock.instant();
            String name = name(username);
            here.count(pair(name, network), now);
            names.count(name, now);
            networks.count(network, now);
        }
        return refused;
    }

    /**
     * Removes the successful attempt from the counts. Earlier failures still count for the name and the network;
     * otherwise an attacker could reset the limits by signing in to their own account.
     */
    synchronized void succeeded(String username, String network) {
        String name = name(username);
        String pair = pair(name, network);
        here.forget(pair);
        names.takeBack(name);
        networks.takeBack(network);
        known.remove(pair); // move to the end
        known.put(pair, true);
        if (known.size() > keys) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /** Returns whether this name has signed in from this network since start-up. */
    synchronized boolean knows(String username, String network) {
        return known.containsKey(pair(name(username), network));
    }

    private static String pair(String name, String network) {
        return network + ' ' + name; // a network never contains a space
    }

    private static String name(String username) {
        String name = username.strip().toLowerCase(Locale.ROOT);
        return name.length() > 100 ? name.substring(0, 100) : name;
    }
}
