package org.chancery.engine.api.account;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.account.UserAccount.ChangeRequest;
import org.chancery.engine.api.account.UserAccount.Invitation;

/**
 * Stores local user accounts in the main shard, encrypted and erasable (ADR 0058).
 *
 * <p>Passwords, tokens and invitation links arrive only as hashes. Methods without an actor are for the node itself,
 * which calls them before anyone has signed in. Whatever an administrator does to an account, except disabling it and
 * revoking tokens, waits until a second administrator {@linkplain #approve approves} it (I11).
 * Thread-safe; see {@link EngineException} for errors.
 */
public interface AccountService {

    /** How long an invitation link or a change request is valid. */
    Duration VALIDITY = Duration.ofDays(7);

    int MAX_TOKEN_DAYS = 366;

    /** Matches a user name in lower case, which may be an e-mail address or a mobile number. */
    String USERNAME_PATTERN = "[a-z0-9][a-z0-9._+'@-]{0,99}|\\+\\d{8,15}";

    /** The most accounts that one request can create. */
    int MAX_NEW_ACCOUNTS = 500;

    /** @param invitationHash see {@link ChangeRequest#invitationHash} */
    record NewAccount(String username, String name, Access access, String invitationHash) {}

    /** Finds an enabled or disabled account; empty if it was erased or its row was tampered with. */
    @Permission(Permission.Check.NODE)
    Optional<UserAccount> findByPersonId(String personId);

    @Permission(Permission.Check.NODE)
    Optional<UserAccount> findByUsername(String username);

    @Permission(Permission.Check.NODE)
    Optional<UserAccount> findByProviderSubject(String subject);

    /** Returns an account whose identity was verified with this number. */
    @Permission(Permission.Check.NODE)
    Optional<UserAccount> findByIdentifier(String identifier);

    /** Returns the person ids of the accounts that have one of an employee's own numbers, even if they are lowered. */
    @Permission(Permission.Check.NODE)
    List<String> findPrivateAccounts(String employee);

    /** Returns the accounts of staff and workers and those with a pending change, ordered by user name. */
    @Permission(Permission.Check.NODE)
    List<UserAccount> findManaged();

    /** Like {@link #findManaged}, but on a shared ledger also those of other organisations, without credentials. */
    @Permission(Permission.Check.NODE)
    List<UserAccount> findManagedByAnyMember();

    /** Returns the accounts that wait for the approval of this request. */
    default List<UserAccount> findByRequest(String requestId) {
        return findManaged().stream()
                .filter(account ->
                        account.pendingChange().map(ChangeRequest::id).equals(Optional.of(requestId)))
                .toList();
    }

    /** Adds demo or benchmark accounts without approval. Skips those that exist or were erased. */
    @Command("accounts.provision")
    @Permission(Permission.Check.NODE)
    void provision(List<UserAccount> accounts);

    /**
     * Invites an administrator on the authority of the node's operator. An existing administrator is enabled and reset.
     *
     * @throws EngineException.NotPermitted if the user name is new and there already are two enabled administrators
     */
    @Command("accounts.bootstrap-administrator")
    @Permission(Permission.Check.NODE)
    void bootstrapAdministrator(String username, Invitation invitation);

    /** Creates the account of a citizen who has proved control of the e-mail address or mobile number. */
    @Command("accounts.register")
    @Permission(Permission.Check.NODE)
    void register(String address, String name, String passwordHash);

    /**
     * Sets the password of a citizen who has proved control of the e-mail address. Their authenticator app stays.
     * Without one, the mailbox or phone alone now opens the account, so its identity is no longer verified.
     */
    @Command("accounts.recover")
    @Permission(Permission.Check.NODE)
    void recover(String address, String passwordHash);

    /** Uses an invitation link to set the password. */
    @Command("accounts.accept-invitation")
    @Permission(Permission.Check.NODE)
    void acceptInvitation(String username, String invitationHash, String passwordHash);

    /** Changes the user's password and revokes their tokens. The caller has checked the old password. */
    @Command("accounts.change-password")
    @Permission(Permission.Check.SELF)
    void changePassword(Actor user, String passwordHash);

    /**
     * Changes the name of a citizen. The caller has checked their password.
     *
     * @throws EngineException.NotPermitted if the account has an identity number, whose name only two clerks can change
     */
    @Command("accounts.change-name")
    @Permission(Permission.Check.SELF)
    void changeName(Actor citizen, String name);

    /**
     * Saves a citizen's e-mail address or mobile number, and tells the previous one. The caller has checked their
     * password, and that they control the new address. A new user name ends their sessions and revokes their tokens.
     *
     * @param address empty to remove the present one, unless it is the user name
     * @param signIn whether it becomes the user name; it always does if it replaces the user name
     * @throws EngineException.NotPermitted if the profile is {@linkplain UserAccount.Profile#lowered lowered}
     */
    @Command("accounts.change-contact")
    @Permission(Permission.Check.SELF)
    void changeContact(Actor citizen, UserAccount.ContactType type, String address, boolean signIn);

    /** @param postalAddress empty to remove it */
    @Command("accounts.change-postal-address")
    @Permission(Permission.Check.SELF)
    void changePostalAddress(Actor citizen, String postalAddress);

    /** @throws EngineException.AlreadyDone if the user has an authenticator app */
    @Command("accounts.add-authenticator")
    @Permission(Permission.Check.SELF)
    void addAuthenticator(Actor user, String totpSecret);

    @Command("accounts.remove-authenticator")
    @Permission(Permission.Check.SELF)
    void removeAuthenticator(Actor user);

    /**
     * Adds a token to the actor's own account or, for an administrator, to a worker's. Only a citizen's token works
     * before another administrator has approved it.
     */
    @Command("accounts.add-token")
    @Permission(Permission.Check.OBJECT)
    void addToken(Actor actor, String personId, ApiToken token);

    /** Revokes one of the actor's own tokens or, for an administrator, anyone's. */
    @Command("accounts.revoke-token")
    @Permission(Permission.Check.OBJECT)
    void revokeToken(Actor actor, String personId, String name);

    /**
     * Returns the person id of a citizen at the counter. Both names must match, so the clerk learns nothing new.
     *
     * @param name the account's name in any language; case and spaces are ignored
     * @throws EngineException.InvalidInput if no enabled citizen's account matches, without saying why
     */
    @Permission(value = Permission.Check.OBJECT, roles = Role.CLERK, denial = "case.counter-only")
    String identifyCitizen(Actor clerk, String username, String name);

    /** Creates disabled accounts without passwords, all or none. One approval enables them all. */
    @Command("accounts.create")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void create(Actor administrator, List<NewAccount> accounts);

    @Command("accounts.assign")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void assign(Actor administrator, String personId, Access access);

    /**
     * Removes all credentials and invites the user again.
     *
     * @param invitationHash see {@link ChangeRequest#invitationHash}
     */
    @Command("accounts.reset")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void reset(Actor administrator, String personId, String invitationHash);

    /** Disables another user's account. This never waits for approval. */
    @Command("accounts.disable")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void disable(Actor administrator, String personId);

    @Command("accounts.enable")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void enable(Actor administrator, String personId);

    /**
     * Erases an account, but not its cases. Citizens erase their own without approval. The key is destroyed within
     * seconds.
     */
    @Command("accounts.erase")
    @Permission(Permission.Check.OBJECT)
    void erase(Actor actor, String personId);

    /**
     * @param requestId the {@link ChangeRequest} that the administrator has reviewed
     * @param invitationHashes by person id, for each account that the request {@linkplain ChangeRequest#invites
     *     invites}: the hash of the approver's half, or of the link that is mailed. Likewise for a worker's token.
     */
    @Command("accounts.approve")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void approve(Actor administrator, String requestId, Map<String, String> invitationHashes);

    /** Rejects a request, and erases any accounts that it would have created. */
    @Command("accounts.reject")
    @Permission(roles = Role.ADMINISTRATOR, denial = "user.administrators-only")
    void reject(Actor administrator, String requestId);
}
