package org.chancery.engine.account;

import java.sql.Connection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.chancery.engine.account.AccountRepository.RowState;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.account.UserAccount.AssuranceLevel;
import org.chancery.engine.api.account.UserAccount.ChangeRequest;
import org.chancery.engine.api.account.UserAccount.ChangeType;
import org.chancery.engine.api.account.UserAccount.Credentials;
import org.chancery.engine.api.account.UserAccount.Invitation;
import org.chancery.engine.api.account.UserAccount.Profile;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Applies the rules for changing accounts, and updates the staff list in the same transaction. Each change is an
 * {@code account-changed} transition, whose public part names the action but not the account.
 */
public final class DefaultAccountService implements AccountService {

    private static final int REGISTRATIONS_PER_HOUR = 2_000;
    private static final int OWN_CHANGES_PER_HOUR = 60;

    private final TransactionRunner transactions;
    private final AccountRepository accounts;
    private final OrganisationService organisation;
    private final Clock clock;
    private final WriteRateLimiter registrations;
    private final WriteRateLimiter ownChanges;

    public DefaultAccountService(
            TransactionRunner transactions, SubjectKeyStore keys, OrganisationService organisation, Clock clock) {
        this.transactions = transactions;
        this.accounts = new AccountRepository(keys);
        this.organisation = organisation;
        this.clock = clock;
        this.registrations = new WriteRateLimiter(clock, REGISTRATIONS_PER_HOUR, "user.rate-limited");
        this.ownChanges = new WriteRateLimiter(clock, OWN_CHANGES_PER_HOUR, "user.rate-limited");
    }

    @Override
    public Optional<UserAccount> findByPersonId(String personId) {
        return transactions.run(connection -> accounts.find(connection, personId));
    }

    @Override
    public Optional<UserAccount> findByUsername(String username) {
        return transactions.run(connection -> accounts.findByUsername(connection, username));
    }

    @Override
    public Optional<UserAccount> findByProviderSubject(String subject) {
        return transactions.run(connection -> accounts.findBySubject(connection, subject));
    }

    @Override
    public Optional<UserAccount> findByIdentifier(String identifier) {
        return transactions.run(connection -> accounts.findByIdentifier(connection, identifier));
    }

    @Override
    public List<UserAccount> findManaged() {
        return transactions.run(accounts::findManaged);
    }

    @Override
    public void provision(List<UserAccount> provided) {
        provided.forEach(AccountValidator::validate);
        accounts.createKeys(provided.stream().map(UserAccount::personId).toList());
        exclusively(connection -> {
            List<UserAccount> missing = provided.stream()
                    .filter(account -> findByUsername(account.username()).isEmpty())
                    .filter(account -> findByPersonId(account.personId()).isEmpty())
                    .filter(account -> !accounts.isErased(connection, account.personId()))
                    .toList();
            if (!missing.isEmpty()) {
                missing.forEach(account -> accounts.save(connection, account));
                record(connection, "provision");
                organisation.enrol(missing.stream().map(UserAccount::actor).toList());
            }
        });
    }

    @Override
    public void bootstrapAdministrator(String username, Invitation invitation) {
        Credentials invited = new Credentials("", "", List.of(), Optional.of(invitation));
        Optional<UserAccount> existing = findByUsername(username);
        if (existing.isPresent()) {
            update(existing.get().personId(), "bootstrap", account -> {
                permit(account.actor().hasRole(Role.ADMINISTRATOR), "user.not-an-administrator");
                return withoutCredentials(account, true, invited);
            });
            return;
        }
        UserAccount account =
                prepare(username, username, new Access("office", Set.of(Role.ADMINISTRATOR), Set.of(), ""), invited);
        exclusively(connection -> {
            permit(
                    findManaged().stream()
                                    .filter(DefaultAccountService::isAdministrator)
                                    .count()
                            < 2,
                    "user.already-bootstrapped");
            insert(connection, account, "bootstrap");
        });
    }

    @Override
    public void register(String email, String name, String passwordHash) {
        registrations.acquire("everyone", 1);
        UserAccount account = prepare(email, name, Access.CITIZEN, Credentials.ofPassword(passwordHash));
        exclusively(connection -> insert(connection, account, "register"));
    }

    @Override
    public void recover(String email, String passwordHash) {
        update(personIdOf(email), "recover", account -> {
            permit(account.enabled() && account.access().isCitizen(), "user.not-recoverable");
            return withPassword(account, passwordHash);
        });
    }

    @Override
    public void acceptInvitation(String username, String invitationHash, String passwordHash) {
        update(personIdOf(username), "accept-invitation", account -> {
            permit(account.acceptsInvitation(invitationHash, clock.instant()), "user.invalid-invitation");
            return withPassword(account, passwordHash);
        });
    }

    @Override
    public void changePassword(Actor user, String passwordHash) {
        updateOwn(user, "change-password", account -> withPassword(account, passwordHash));
    }

    private static UserAccount withPassword(UserAccount account, String hash) {
        return account.with(Credentials.ofPassword(hash)
                .withTotpSecret(account.credentials().totpSecret()));
    }

    @Override
    public void addAuthenticator(Actor user, String totpSecret) {
        updateOwn(user, "add-authenticator", account -> {
            if (!account.credentials().totpSecret().isEmpty()) {
                throw new EngineException.AlreadyDone("user.has-authenticator", Map.of());
            }
            return account.with(account.credentials().withTotpSecret(totpSecret));
        });
    }

    @Override
    public void removeAuthenticator(Actor user) {
        updateOwn(
                user,
                "remove-authenticator",
                account -> account.with(account.credentials().withTotpSecret("")));
    }

    @Override
    public void addToken(Actor actor, String personId, ApiToken token) {
        update(actor, personId, "add-token", account -> {
            permit(
                    actor.personId().equals(personId)
                            || actor.hasRole(Role.ADMINISTRATOR)
                                    && account.access().isWorker(),
                    "token.not-yours");
            permit(account.enabled(), "user.disabled");
            List<ApiToken> tokens = new ArrayList<>(account.credentials().tokens());
            tokens.removeIf(old -> old.expiresAt().isBefore(clock.instant()));
            AccountValidator.validate(token, tokens, clock.instant());
            tokens.add(token);
            return account.with(account.credentials().withTokens(tokens));
        });
    }

    @Override
    public void revokeToken(Actor actor, String personId, String name) {
        permit(actor.personId().equals(personId) || actor.hasRole(Role.ADMINISTRATOR), "token.not-yours");
        update(actor, personId, "revoke-token", account -> {
            List<ApiToken> tokens = new ArrayList<>(account.credentials().tokens());
            AccountValidator.require(tokens.removeIf(token -> token.name().equals(name)), "name", "token.unknown");
            return account.with(account.credentials().withTokens(tokens));
        });
    }

    @Override
    public void verifyIdentity(Actor clerk, String username, String identifier) {
        AccountValidator.validateIdentifier(identifier);
        update(clerk, personIdOf(username), "verify-identity", account -> {
            AccountValidator.require(account.access().isCitizen(), "username", "user.unknown");
            permit(!account.profile().names().isEmpty(), "person.erased");
            AccountValidator.require(
                    findByIdentifier(identifier).stream()
                            .allMatch(owner -> owner.personId().equals(account.personId())),
                    "identifier",
                    "user.identifier-taken");
            return account.with(new Profile(account.profile().names(), AssuranceLevel.HIGH, identifier));
        });
    }

    @Override
    public String identifyCitizen(Actor clerk, String username, String name) {
        clerk.requireCounter();
        return findByUsername(username)
                .filter(UserAccount::isEnabledCitizen)
                .filter(account -> account.profile().names().values().stream()
                        .anyMatch(known -> known.replace(" ", "").equalsIgnoreCase(name.replace(" ", ""))))
                .orElseThrow(() -> new EngineException.InvalidInput("username", "user.no-match", Map.of()))
                .personId();
    }

    @Override
    public void create(Actor administrator, String username, String name, Access access, String invitationHash) {
        UserAccount account = prepare(username, name, access, invited(access, invitationHash));
        exclusively(administrator, connection -> {
            ChangeRequest enable = newRequest(administrator, ChangeType.ENABLE, access, "");
            insert(
                    connection,
                    access.isPrivileged()
                            ? account.nextGeneration(access, false).withPendingChange(Optional.of(enable))
                            : account,
                    "create");
        });
    }

    @Override
    public void assign(Actor administrator, String personId, Access access) {
        AccountValidator.validate(access);
        request(administrator, personId, ChangeType.ASSIGN, Optional.of(access), "");
    }

    @Override
    public void reset(Actor administrator, String personId, String invitationHash) {
        request(administrator, personId, ChangeType.RESET, Optional.empty(), invitationHash);
    }

    @Override
    public void enable(Actor administrator, String personId) {
        request(administrator, personId, ChangeType.ENABLE, Optional.empty(), "");
    }

    @Override
    public void disable(Actor administrator, String personId) {
        permit(!administrator.personId().equals(personId), "user.not-yourself");
        update(administrator, personId, "disable", account -> account.nextGeneration(account.access(), false));
    }

    @Override
    public void erase(Actor actor, String personId) {
        boolean ownAsCitizen =
                actor.personId().equals(personId) && actor.roles().equals(Access.CITIZEN.roles());
        permit(ownAsCitizen || actor.hasRole(Role.ADMINISTRATOR), "user.administrators-only");
        request(actor, personId, ChangeType.ERASE, Optional.empty(), "");
    }

    /** Applies a change at once, or stores it for a second administrator. */
    private void request(
            Actor actor, String personId, ChangeType type, Optional<Access> newAccess, String invitationHash) {
        exclusively(actor, connection -> {
            UserAccount account = get(personId);
            Access access = account.access();
            ChangeRequest request = newRequest(actor, type, newAccess.orElse(access), invitationHash);
            permit(account.pendingChange().isEmpty(), "user.change-pending");
            requireUnusedSubject(personId, request.access());
            // Otherwise one administrator could erase a clerk's name, by first making the clerk a citizen.
            boolean removesStaff = !access.isCitizen()
                    && (type == ChangeType.ERASE || request.access().isCitizen());
            boolean relinks = !access.providerSubject().equals(request.access().providerSubject());
            if (access.isPrivileged() || request.access().isPrivileged() || removesStaff || relinks) {
                accounts.save(connection, account.withPendingChange(Optional.of(request)));
                record(connection, "request-" + type);
            } else {
                apply(connection, account, request);
                record(connection, type.name());
            }
        });
    }

    private ChangeRequest newRequest(Actor actor, ChangeType type, Access access, String invitationHash) {
        String id = HexFormat.of().formatHex(AesGcm.randomBytes(6));
        return new ChangeRequest(
                id,
                type,
                access,
                invitationHash,
                actor.personId(),
                clock.instant().plus(VALIDITY));
    }

    @Override
    public void approve(Actor administrator, String personId, String requestId) {
        exclusively(administrator, connection -> {
            UserAccount account = get(personId);
            ChangeRequest request = requirePending(account, requestId);
            permit(!request.requestedBy().equals(administrator.personId()), "user.second-administrator");
            // An administrator from the identity provider has no account here.
            boolean stillAdministrator = findByPersonId(request.requestedBy())
                    .map(DefaultAccountService::isAdministrator)
                    .orElseGet(() -> !accounts.isErased(connection, request.requestedBy()));
            permit(stillAdministrator && clock.instant().isBefore(request.expiresAt()), "user.request-expired");
            requireUnusedSubject(personId, request.access());
            apply(connection, account, request);
            record(connection, "approve-" + request.type());
        });
    }

    @Override
    public void reject(Actor administrator, String personId, String requestId) {
        update(administrator, personId, "reject", account -> {
            requirePending(account, requestId);
            return account.withPendingChange(Optional.empty());
        });
    }

    private static ChangeRequest requirePending(UserAccount account, String requestId) {
        return account.pendingChange()
                .filter(request -> request.id().equals(requestId))
                .orElseThrow(() -> new EngineException.AlreadyDone("user.request-changed", Map.of()));
    }

    private void apply(Connection connection, UserAccount account, ChangeRequest request) {
        Access access = request.access();
        UserAccount changed = switch (request.type()) {
            case ENABLE -> account.nextGeneration(access, true);
            case ASSIGN -> account.nextGeneration(access, account.enabled());
            case RESET -> withoutCredentials(account, account.enabled(), invited(access, request.invitationHash()));
            case ERASE -> account.nextGeneration(access, false);
        };
        save(connection, account, changed);
        if (request.type() == ChangeType.ERASE) {
            accounts.clear(connection, account.personId(), RowState.ERASING);
        }
    }

    /** Also drops the provider link, which is a way to sign in, and the identity check, since the holder may change. */
    private static UserAccount withoutCredentials(UserAccount account, boolean enabled, Credentials invited) {
        Access old = account.access();
        return account.nextGeneration(new Access(old.organisation(), old.roles(), old.groups(), ""), enabled)
                .with(Profile.unverified(account.profile().names()))
                .with(invited);
    }

    /** Destroys the keys of erased accounts. A leader task, so that a crash cannot leave a key behind. */
    public void destroyErasedKeys() {
        for (String personId : transactions.run(accounts::findErasing)) {
            accounts.eraseKey(personId);
            exclusively(connection -> {
                accounts.clear(connection, personId, RowState.ERASED);
                record(connection, "destroy-key");
            });
        }
    }

    private Credentials invited(Access access, String invitationHash) {
        Invitation invitation = new Invitation(invitationHash, clock.instant().plus(VALIDITY));
        return new Credentials("", "", List.of(), access.isWorker() ? Optional.empty() : Optional.of(invitation));
    }

    /** Validates a new account and creates its keys. */
    private UserAccount prepare(String username, String name, Access access, Credentials credentials) {
        UserAccount account = new UserAccount(
                "p-" + UUID.randomUUID(),
                username,
                Profile.unverified(Map.of("und", name.strip())),
                access,
                credentials);
        AccountValidator.validate(account);
        requireUnusedNames(account);
        accounts.createKeys(List.of(account.personId()));
        return account;
    }

    private void insert(Connection connection, UserAccount account, String action) {
        requireUnusedNames(account);
        record(connection, action);
        save(connection, account, account);
    }

    private void requireUnusedNames(UserAccount account) {
        AccountValidator.require(findByUsername(account.username()).isEmpty(), "username", "user.username-taken");
        requireUnusedSubject(account.personId(), account.access());
    }

    private void requireUnusedSubject(String personId, Access access) {
        AccountValidator.require(
                findByProviderSubject(access.providerSubject()).stream()
                        .allMatch(owner -> owner.personId().equals(personId)),
                "subject",
                "user.subject-taken");
    }

    /** Refuses an account that was reset after the caller checked its password. */
    private void updateOwn(Actor user, String action, UnaryOperator<UserAccount> change) {
        update(user, user.personId(), action, account -> {
            permit(!account.passwordHash().isEmpty(), "user.disabled");
            return change.apply(account);
        });
    }

    private void update(Actor actor, String personId, String action, UnaryOperator<UserAccount> change) {
        if (actor.personId().equals(personId)) {
            ownChanges.acquire(personId, 1);
        }
        exclusively(actor, connection -> update(personId, action, change));
    }

    private void update(String personId, String action, UnaryOperator<UserAccount> change) {
        exclusively(connection -> {
            UserAccount account = get(personId);
            record(connection, action);
            save(connection, account, change.apply(account));
        });
    }

    private void save(Connection connection, UserAccount before, UserAccount after) {
        accounts.save(connection, after);
        if (!before.access().isCitizen() || !after.access().isCitizen()) {
            Actor withoutTasks = new Actor(after.personId(), after.access().organisation(), Set.of(), Set.of());
            organisation.enrol(List.of(after.enabled() ? after.actor() : withoutTasks));
        }
    }

    /** Also checks that the actor's own account has not changed since the node authenticated them. */
    private void exclusively(Actor actor, Consumer<Connection> command) {
        transactions.execute(
                actor,
                outer -> exclusively(connection -> {
                    permit(
                            findByPersonId(actor.personId()).stream()
                                    .allMatch(
                                            own -> own.enabled() && own.actor().equals(actor)),
                            "user.disabled");
                    command.accept(connection);
                }));
    }

    private void exclusively(Consumer<Connection> command) {
        transactions.run(connection -> {
            new StaffRepository(connection).lock();
            command.accept(connection);
            return null;
        });
    }

    private void record(Connection connection, String action) {
        CaseEventRecorder.annotate(
                connection,
                new BusinessTransition("account-changed", clock.instant())
                        .with("action", action.toLowerCase(Locale.ROOT)));
    }

    private UserAccount get(String personId) {
        return findByPersonId(personId).orElseThrow(() -> new EngineException.NotFound("account", personId));
    }

    private String personIdOf(String username) {
        return findByUsername(username)
                .orElseThrow(() -> new EngineException.InvalidInput("username", "user.unknown", Map.of()))
                .personId();
    }

    private static boolean isAdministrator(UserAccount account) {
        return account.enabled() && account.actor().hasRole(Role.ADMINISTRATOR);
    }

    private static void permit(boolean condition, String code) {
        if (!condition) {
            throw new EngineException.NotPermitted(code, Map.of());
        }
    }
}
