package org.chancery.engine;

import java.time.Instant;
import java.util.Map;

/**
 * A way by which {@linkplain Notices notices} leave the house: e-mail, text messages, a messenger. All nodes of a cluster
 * should be {@linkplain EngineConfig#notifying given} the same ones; whoever leads sends.
 *
 * <p>A notice is handed over <b>at most once</b>, unless the channel says that it certainly did not take it. That it is
 * about to be handed over is committed first, so a leader that dies then leaves it unconfirmed, and no other repeats it.
 * Several are sent at once, on threads of their own and outside any transaction. A channel must bound its own waiting;
 * while it waits it holds up only itself. It must not log addresses.
 */
public interface NoticeChannel {

    /** Lower-case letters, at most 32, e.g. {@code mail}. Contacts are kept under it, so it never changes. */
    String name();

    /** Whether this looks like an address of the channel; asks nobody. */
    boolean accepts(String address);

    /** An exception counts as {@link Outcome#UNKNOWN}. */
    Outcome send(Letter letter);

    /**
     * Sends the code by which somebody shows that an address is theirs; it is tried once. A stranger may get it, so
     * nothing is said of a person or a case.
     *
     * @param code digits, which must not be logged
     * @param at when it was drawn
     */
    Outcome sendCode(Notices.Contact to, String code, Instant at);

    /** @param texts those of the case's model in the contact's language, see {@link Models#texts} */
    record Letter(Notices.Contact to, Notices.Notice notice, Map<String, String> texts) {}

    enum Outcome {
        /** The other side has taken it. */
        SENT,
        /** It certainly has not, and may later: tried again after 10 seconds, twice as long each time, for a day. */
        NOT_NOW,
        /** It never will. */
        REFUSED,
        /** It may have. */
        UNKNOWN
    }
}
