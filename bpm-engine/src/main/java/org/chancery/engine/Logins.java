package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What all nodes must know of how people come in: who signed in and who failed to, their passkeys, and what an identity
 * provider said of them. Passwords are checked by the console, which is why some methods have no actor: they are for the
 * node itself, before anybody is signed in, and no way in offers them. Networks, names and passkeys are sealed under the
 * key of their person. Any thread; errors: see {@link EngineException}.
 */
public interface Logins {

    /** Most entries of one record. */
    int MOST_AT_ONCE = 500;

    /** Most passkeys of one person. */
    int MOST_PASSKEYS = 10;

    /** Most characters in the name of a passkey. */
    int LONGEST_NAME = 60;

    /** How somebody came. */
    enum Way {
        PASSWORD,
        PASSKEY,
        /** OpenID Connect. */
        PROVIDER,
        /** HTTP Basic. */
        PROGRAM
    }

    /** What happened. */
    enum Outcome {
        SIGNED_IN,
        REFUSED,
        /** Not even checked: too many attempts had failed. */
        BLOCKED,
        SIGNED_OUT,
        /** By its person, from another session. */
        ENDED,
        /** By a newer session of its person. */
        DISPLACED;

        /** Whether anybody can cause it, without an account. */
        public boolean isFailure() {
            return this == REFUSED || this == BLOCKED;
        }
    }

    /**
     * One line of the audit.
     *
     * @param person pseudonym; empty if no account was meant
     * @param network empty if it was not kept, or can no longer be read
     * @param login names the session; empty if there is none
     * @param times how often it happened from {@code at} on: failures are counted together
     */
    record Entry(Instant at, Way way, Outcome outcome, String person, String network, String login, long times) {}

    /** @param count the signature counter that the passkey told */
    record Use(String passkey, Instant at, long count) {}

    /** @param account of somebody whom an identity provider vouches for, as the console writes it */
    record Guest(String person, String account) {}

    /**
     * What a node has seen since it last told.
     *
     * @param id up to 36 characters, by which it is recorded once however often it is told
     */
    record Report(String id, String node, List<Entry> entries, List<Use> uses, List<Guest> guests) {}

    /** An entry and the node that saw it. */
    record Seen(String node, Entry entry) {}

    /**
     * @param id up to 64 characters, unique among all
     * @param credential what proves it, as the console writes it
     */
    record Passkey(String id, String person, String name, String credential, Instant added, Optional<Use> lastUse) {}

    /** Records a node's report, as one transition {@code logins} that names nobody. */
    @Changes
    void note(Report report);

    /**
     * The audit, newest first. Auditors and administrators read all of it, others their own entries.
     *
     * @param person whose; empty for everybody's
     * @param count at most 200 are given
     */
    List<Seen> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count);

    /** Whether a node has told that this session is over. */
    boolean hasEnded(String login);

    /** What was last told of this person as a {@link Guest}; empty too once they are erased. */
    Optional<String> guest(String person);

    /** Gives the actor one more passkey. */
    @Changes
    void addPasskey(Actor actor, String id, String name, String credential);

    /** @throws EngineException.NotFound unless it is the actor's own */
    @Changes
    void removePasskey(Actor actor, String id);

    /** The actor's own, oldest first. */
    List<Passkey> passkeys(Actor actor);

    /** For checking whoever shows it; empty if there is none, or its row is not what its person made. */
    Optional<Passkey> passkey(String id);
}
