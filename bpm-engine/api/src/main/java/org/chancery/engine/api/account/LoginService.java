package org.chancery.engine.api.account;

import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Stores the authentication data that all nodes share: successful and failed sign-ins, passkeys and accounts from
 * identity providers. The console checks passwords, so some methods take no actor: the node calls them before sign-in,
 * and no endpoint exposes them. Networks, names and passkeys are encrypted with the user's subject key. Thread-safe;
 * see {@link EngineException} for errors.
 */
public interface LoginService {

    /** Maximum number of entries per record. */
    int MAX_BATCH_SIZE = 500;

    /** Maximum number of passkeys per user. */
    int MAX_PASSKEYS = 10;

    /** Maximum length of a passkey name, in characters. */
    int MAX_NAME_LENGTH = 60;

    /** The authentication method. */
    enum AuthMethod {
        PASSWORD,
        PASSKEY,
        /** OpenID Connect. */
        PROVIDER,
        /** An API token or HTTP Basic. */
        PROGRAM,
        /** A one-time code sent to the mobile number that is the user name. */
        SMS_CODE
    }

    /** The outcome of a sign-in or session event. */
    enum Outcome {
        SIGNED_IN,
        REFUSED,
        /** Rejected without checking credentials, after too many failed attempts. */
        BLOCKED,
        SIGNED_OUT,
        /** Ended by the user from another session. */
        ENDED,
        /** Replaced by a newer session of the same user. */
        DISPLACED;

        /** Returns whether this is a failure, which a client without an account can cause. */
        public boolean isFailure() {
            return this == REFUSED || this == BLOCKED;
        }
    }

    /**
     * An audit log entry.
     *
     * @param person pseudonym; empty if no account matched
     * @param network empty if not stored or no longer readable
     * @param login the session id; empty if there is no session
     * @param times the number of occurrences since {@code at}; failures are aggregated
     */
    record Entry(
            Instant at, AuthMethod method, Outcome outcome, String person, String network, String login, long times) {}

    /** @param count the signature counter reported by the passkey */
    record PasskeyUse(String passkey, Instant at, long count) {}

    /** @param account the account of a user authenticated by an identity provider, as serialised by the console */
    record FederatedAccount(String person, String account) {}

    /**
     * The events on a node since its last report.
     *
     * @param id idempotency key of up to 36 characters
     */
    record Report(
            String id,
            String node,
            List<Entry> entries,
            List<PasskeyUse> uses,
            List<FederatedAccount> federatedAccounts) {}

    /** An entry and the node that reported it. */
    record NodeEntry(String node, Entry entry) {}

    /**
     * @param id globally unique, up to 64 characters
     * @param credential the verification data, as serialised by the console
     */
    record Passkey(
            String id, String person, String name, String credential, Instant added, Optional<PasskeyUse> lastUse) {}

    /** Records a node's report as one {@code logins} transition that identifies no user. */
    @Permission(NODE)
    @Command("logins.record")
    void record(Report report);

    /**
     * Returns the audit log, newest first. Auditors and administrators can read all entries, others only their own.
     *
     * @param person the user to filter by; empty for all
     * @param count capped at 200
     */
    @Permission(OBJECT)
    List<NodeEntry> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count);

    /** Returns whether any node has reported the sign-in with this session id. */
    @Permission(Permission.Check.NODE)
    boolean hasStarted(String login);

    /** Returns whether any node has reported that the session ended. */
    @Permission(NODE)
    boolean hasEnded(String login);

    /**
     * Returns the user's last reported {@link FederatedAccount} data; empty if there is none or the user was erased.
     */
    @Permission(NODE)
    Optional<String> findFederatedAccount(String person);

    /** Adds a passkey for the actor. */
    @Permission(SELF)
    @Command("logins.add-passkey")
    void addPasskey(Actor actor, String id, String name, String credential);

    /** @throws EngineException.NotFound unless the passkey belongs to the actor */
    @Permission(SELF)
    @Command("logins.remove-passkey")
    void removePasskey(Actor actor, String id);

    /** Returns the actor's passkeys, oldest first. */
    @Permission(SELF)
    List<Passkey> passkeys(Actor actor);

    /** Finds a passkey for authentication; empty if it does not exist or its row was tampered with. */
    @Permission(NODE)
    Optional<Passkey> findPasskey(String id);
}
