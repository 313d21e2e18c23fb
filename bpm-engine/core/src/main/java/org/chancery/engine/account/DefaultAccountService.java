package org.chancery.engine.account;

import static org.chancery.engine.account.AccountTransactions.permit;
import static org.chancery.engine.api.account.SecurityNotice.Type.ACCESS_CHANGED;
import static org.chancery.engine.api.account.SecurityNotice.Type.PASSWORD_CHANGED;
import static org.chancery.engine.api.account.SecurityNotice.Type.PASSWORD_RECOVERED;
import static org.chancery.engine.api.account.SecurityNotice.Type.RESET_REQUESTED;
import static org.chancery.engine.api.account.SecurityNotice.Type.SECOND_FACTOR_REMOVED;
import static org.chancery.engine.api.account.SecurityNotice.Type.SIGN_IN_RESET;
import static org.chancery.engine.api.account.SecurityNotice.Type.TOKEN_ADDED;

import java.sql.Connection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.account.AccountRepository.RowState;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.SecurityNotice.Type;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.account.UserAccount.ChangeRequest;
import org.chancery.engine.api.account.UserAccount.ChangeType;
import org.chancery.engine.api.account.UserAccount.ContactDetails;
import org.chancery.engine.api.account.UserAccount.ContactType;
import org.chancery.engine.api.account.UserAccount.Credentials;
import org.chancery.engine.api.account.UserAccount.Invitation;
import org.chancery.engine.api.account.UserAccount.Profile;
import org.chancery.engine.api.account.UserAccount.TokenScope;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.module.WriteRateLimiter;

/** Applies the rules for changing accounts, and updates the staff list in the same transaction. */
public final class DefaultAccountService implements AccountService {

    private static final int REGISTRATIONS_PER_HOUR = 2_000;
    private final AccountTransactions transactions;
    private final AccountRepository accounts;
    private final OrganisationService organisation;
    private final Clock clock;
    private final WriteRateLimiter registrations;

    public DefaultAccountService(AccountTransactions transactions, OrganisationService organisation) {
        this.transactions = transactions;
        this.accounts = transactions.accounts;
        this.organisation = organisation;
        this.clock = transactions.clock;
        this.registrations = new WriteRateLimiter(clock, REGISTRATIONS_PER_HOUR, "user.rate-limited");
    }

    @Override
    public Optional<UserAccount> findByPersonId(String personId) {
        return transactions.find(personId);
    }

    @Override
    public Optional<UserAccount> findByUsername(String username) {
        return transactions.read(connection -> accounts.findByUsername(connection, username));
    }

    @Override
    public Optional<UserAccount> findByProviderSubject(String subject) {
        return transactions.read(connection -> accounts.findBySubject(connection, subject));
    }

    @Override
    public Optional<UserAccount> findByIdentifier(String identifier) {
        return transactions
                .read(connection -> accounts.findByIdentifier(connection, identifier))
                .filter(account -> account.profile().hasIdentifier(identifier));
    }

    @Override
    public List<String> findPrivateAccounts(String employee) {
        return transactions.read(connection -> accounts.find(connection, employee).stream()
                .flatMap(account -> account.access().listEmployeeIdentifiers().stream())
                .flatMap(identifier -> accounts.findByIdentifier(connection, identifier).stream())
                .map(UserAccount::personId)
                .toList());
    }

    @Override
    public List<UserAccount> findManaged() {
        return findManagedByAnyMember().stream().filter(accounts::isOwn).toList();
    }

    @Override
    public List<UserAccount> findManagedByAnyMember() {
        return transactions.read(accounts::findManaged);
    }

    @Override
    public void provision(List<UserAccount> provided) {
        provided.forEach(AccountValidator::validate);
        accounts.createKeys(provided.stream().map(UserAccount::personId).toList());
        transactions.exclusively(connection -> {
            List<UserAccount> missing = provided.stream()
                    .filter(accounts::isOwn)
                    .filter(account -> findByUsername(account.username()).isEmpty())
                    .filter(account -> findByPersonId(account.personId()).isEmpty())
                    .filter(account -> !accounts.isErased(connection, account.personId()))
                    .toList();
            if (!missing.isEmpty()) {
                missing.forEach(account -> transactions.save(connection, account));
                transactions.record(connection, "provision");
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
        String department = accounts.memberScope().member().stream()
                .flatMap(own -> own.departments().stream())
                .filter(code -> !code.equals(Actor.PUBLIC))
                .min(Comparator.naturalOrder())
                .orElse("office");
        UserAccount account = newAccount(
                username, username, new Access(department, Set.of(Role.ADMINISTRATOR), Set.of(), ""), invited);
        accounts.createKeys(List.of(account.personId()));
        transactions.exclusively(connection -> {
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
    public void register(String address, String name, String passwordHash) {
        registrations.acquire("everyone", 1);
        UserAccount created = newAccount(address, name, Access.CITIZEN, Credentials.ofPassword(passwordHash));
        String phone = TypedText.toMobileNumber(address).orElse("");
        UserAccount account = created.with(created.profile().with(new ContactDetails("", phone, "")));
        accounts.createKeys(List.of(account.personId()));
        transactions.exclusively(connection -> insert(connection, account, "register"));
    }

    @Override
    public void recover(String address, String passwordHash) {
        update(
                personIdOf(address),
                "recover",
                account -> {
                    permit(account.isRecoverable(), "user.not-recoverable");
                    boolean codeSuffices = account.credentials().totpSecret().isEmpty();
                    return withPassword(
                            codeSuffices ? account.with(account.profile().lowered()) : account, passwordHash);
                },
                PASSWORD_RECOVERED);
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
        updateOwn(user, "change-password", account -> withPassword(account, passwordHash), PASSWORD_CHANGED);
    }

    /** Also drops the tokens, and a request for one, since whoever had the old password may have made them. */
    private static UserAccount withPassword(UserAccount account, String hash) {
        return account.with(Credentials.ofPassword(hash)
                        .withTotpSecret(account.credentials().totpSecret()))
                .withPendingChange(account.pendingChange().filter(request -> request.type() != ChangeType.TOKEN));
    }

    @Override
    public void changeName(Actor citizen, String name) {
        updateOwn(
                citizen,
                "change-name",
                account -> {
                    Profile old = requireOwnDetails(account).profile();
                    permit(old.reservedIdentifier().isEmpty(), "user.verified-name");
                    UserAccount changed = account.with(new Profile(
                            Map.of("und", name.strip()),
                            old.assurance(),
                            "",
                            old.binding(),
                            old.providerEmail(),
                            old.contacts()));
                    AccountValidator.validate(changed);
                    return changed;
                },
                Type.NAME_CHANGED);
    }

    @Override
    public void changeContact(Actor citizen, ContactType type, String typed, boolean signIn) {
        String address = UserAccount.normalize(typed);
        transactions.ownChanges.acquire(citizen.personId(), 1);
        transactions.exclusively(citizen, connection -> {
            UserAccount account = requireOwnDetails(transactions.get(citizen.personId()));
            permit(!account.passwordHash().isEmpty(), "user.disabled");
            boolean becomesUsername = signIn || account.signsInWith(type);
            if (becomesUsername || !address.isEmpty()) {
                AccountValidator.validate(type, address);
            }
            ContactDetails contacts = account.profile().contacts();
            if (account.signsInWith(ContactType.EMAIL)) { // it stays a contact if the number becomes the user name
                contacts = contacts.with(ContactType.EMAIL, account.username());
            }
            UserAccount changed = account.with(account.profile().with(contacts.with(type, address)));
            if (becomesUsername && !address.equals(account.username())) {
                changed = changed.withUsername(address);
                requireUnusedName(changed);
            }
            String former = account.contact(type).orElse("");
            transactions.save(
                    connection,
                    changed,
                    Stream.of(new SecurityNotice(Type.CONTACT_CHANGED, clock.instant(), false, former)));
            transactions.record(connection, "change-contact");
        });
    }

    @Override
    public void changePostalAddress(Actor citizen, String postalAddress) {
        update(citizen, citizen.personId(), "change-postal-address", account -> {
            ContactDetails old = requireOwnDetails(account).profile().contacts();
            UserAccount changed = account.with(
                    account.profile().with(new ContactDetails(old.email(), old.phone(), postalAddress.strip())));
            AccountValidator.validate(changed);
            return changed;
        });
    }

    /** Colleagues rely on an employee's name and address, and the user of a lowered account may not be its owner. */
    private static UserAccount requireOwnDetails(UserAccount account) {
        permit(account.access().isCitizen(), "user.citizens-only");
        permit(!account.profile().names().isEmpty(), "person.erased");
        account.profile().requireNotLowered();
        return account;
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
                account -> account.with(account.credentials().withTotpSecret("")),
                SECOND_FACTOR_REMOVED);
    }

    @Override
    public void addToken(Actor actor, String personId, ApiToken token) {
        update(
                actor,
                personId,
                "add-token",
                account -> {
                    permit(
                            actor.personId().equals(personId)
                                    || actor.hasRole(Role.ADMINISTRATOR)
                                            && account.access().isWorker(),
                            "token.not-yours");
                    permit(account.enabled() && !account.hasNoUsername(), "user.disabled");
                    UserAccount changed = withToken(account, token);
                    return account.access().isCitizen()
                            ? changed
                            : withRequest(
                                    account,
                                    newRequest(
                                            actor,
                                            newRequestId(),
                                            ChangeType.TOKEN,
                                            account.access(),
                                            "",
                                            Optional.of(token)));
                },
                TOKEN_ADDED);
    }

    private UserAccount withToken(UserAccount account, ApiToken token) {
        List<ApiToken> tokens = new ArrayList<>(account.credentials().tokens());
        tokens.removeIf(old -> old.expiresAt().isBefore(clock.instant()));
        AccountValidator.validate(token, tokens, clock.instant());
        AccountValidator.require(
                !token.scopes().contains(TokenScope.WITNESS)
                        || account.access().isWorker() && token.scopes().size() == 1,
                "scopes",
                "token.witness-only");
        tokens.add(token);
        return account.with(account.credentials().withTokens(tokens));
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
    public String identifyCitizen(Actor clerk, String username, String name) {
        clerk.requireCounter();
        return findByUsername(username)
                .filter(UserAccount::isEnabledCitizen)
                .filter(account -> account.profile().hasName(name))
                .orElseThrow(() -> new EngineException.InvalidInput("username", "user.no-match", Map.of()))
                .personId();
    }

    @Override
    public void create(Actor administrator, List<NewAccount> requested) {
        AccountValidator.require(!requested.isEmpty() && requested.size() <= MAX_NEW_ACCOUNTS, "file", "user.how-many");
        String requestId = newRequestId();
        Set<String> names = new HashSet<>();
        List<UserAccount> created = new ArrayList<>();
        for (NewAccount one : requested) {
            try {
                Access access = keepLink(one.access(), "");
                UserAccount account = newAccount(one.username(), one.name(), access, Credentials.ofPassword(""));
                AccountValidator.require(names.add(account.username()), "username", "user.username-taken");

                created.add(withRequest(
                        account.nextGeneration(access, false),
                        newRequest(
                                administrator,
                                requestId,
                                ChangeType.CREATE,
                                access,
                                one.invitationHash(),
                                Optional.empty())));
            } catch (InvalidInput invalid) {
                throw requested.size() == 1 ? invalid : AccountValidator.ofUser(created.size() + 1, invalid);
            }
        }
        accounts.createKeys(created.stream().map(UserAccount::personId).toList());
        transactions.exclusively(administrator, connection -> {
            created.forEach(this::requireUnusedName);
            created.forEach(account -> transactions.save(connection, account));
            transactions.record(connection, "request-create");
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
        if (actor.personId().equals(personId) && actor.roles().equals(Access.CITIZEN.roles())) {
            transactions.exclusively(actor, connection -> {
                UserAccount own = transactions.get(personId);
                own.profile().requireNotLowered();
                String identifier = own.profile().reservedIdentifier();
                permit( // or they could decide its cases
                        identifier.isEmpty()
                                || findManagedByAnyMember().stream()
                                        .noneMatch(staff -> staff.enabled()
                                                && staff.access().listEmployeeIdentifiers().stream()
                                                        .anyMatch(identifier::equalsIgnoreCase)),
                        "user.employee");
                erase(connection, own);
                transactions.record(connection, "erase");
            });
        } else {
            permit(actor.hasRole(Role.ADMINISTRATOR), "user.administrators-only");
            request(actor, personId, ChangeType.ERASE, Optional.empty(), "");
        }
    }

    private void erase(Connection connection, UserAccount account) {
        Access had = account.access();
        Access withoutGroups =
                new Access(had.organisation(), had.roles(), Set.of(), had.providerSubject(), had.employeeIdentifier());
        save(connection, account, account.nextGeneration(withoutGroups, false));
        accounts.clear(connection, account.personId(), RowState.ERASING);
    }

    /** Stores a change for a second administrator. */
    private void request(
            Actor actor, String personId, ChangeType type, Optional<Access> newAccess, String invitationHash) {
        transactions.exclusively(actor, connection -> {
            UserAccount account = transactions.get(personId);
            // Only its row keeps an employee of the identity provider disabled.
            permit(
                    !account.hasNoUsername()
                            || type == ChangeType.ENABLE
                            || type == ChangeType.ERASE && account.access().isCitizen(),
                    "user.at-provider");
            Access access = keepLink(
                    newAccess.orElse(account.access()), account.access().providerSubject());
            UserAccount pending = withRequest(
                    account, newRequest(actor, newRequestId(), type, access, invitationHash, Optional.empty()));
            if (type == ChangeType.RESET) {
                transactions.save(connection, pending, RESET_REQUESTED);
            } else {
                transactions.save(connection, pending);
            }
            transactions.record(connection, "request-" + type);
        });
    }

    /** An approver cannot tell whose subject it is, so administrators never set one. */
    private static Access keepLink(Access requested, String subject) {
        AccountValidator.require(
                requested.providerSubject().isEmpty()
                        || requested.providerSubject().equals(subject),
                "subject",
                "user.link-by-user");
        return requested.withProviderSubject(subject);
    }

    private static UserAccount withRequest(UserAccount account, ChangeRequest request) {
        permit(
                account.pendingChange().stream()
                        .allMatch(old -> old.type() == ChangeType.TOKEN && request.type() != ChangeType.TOKEN),
                "user.change-pending");
        return account.withPendingChange(Optional.of(request));
    }

    private ChangeRequest newRequest(
            Actor actor, String id, ChangeType type, Access access, String invitationHash, Optional<ApiToken> token) {
        return new ChangeRequest(
                id,
                type,
                access,
                invitationHash,
                actor.personId(),
                clock.instant().plus(VALIDITY),
                token);
    }

    private static String newRequestId() {
        return HexFormat.of().formatHex(AesGcm.randomBytes(6));
    }

    @Override
    public void approve(Actor administrator, String requestId, Map<String, String> invitationHashes) {
        transactions.exclusively(administrator, connection -> {
            List<UserAccount> pending = requirePending(requestId);
            ChangeRequest request = requestOf(pending.getFirst());
            permit(!request.requestedBy().equals(administrator.personId()), "user.second-administrator");
            permit(
                    isStillEntitled(connection, request, pending.getFirst())
                            && clock.instant().isBefore(request.expiresAt()),
                    "user.request-expired");

            pending.forEach(
                    account -> apply(connection, account, invitationHashes.getOrDefault(account.personId(), "")));
            transactions.record(connection, "approve-" + request.type());
        });
    }

    /** An administrator from the identity provider has no account here that tells their roles. */
    private boolean isStillEntitled(Connection connection, ChangeRequest request, UserAccount account) {
        return request.type() == ChangeType.TOKEN && request.requestedBy().equals(account.personId())
                || findByPersonId(request.requestedBy())
                        .map(requester -> requester.hasNoUsername() ? requester.enabled() : isAdministrator(requester))
                        .orElseGet(() -> !accounts.isErased(connection, request.requestedBy()));
    }

    @Override
    public void reject(Actor administrator, String requestId) {
        transactions.exclusively(administrator, connection -> {
            for (UserAccount account : requirePending(requestId)) {
                if (requestOf(account).type() == ChangeType.CREATE) {
                    accounts.clear(connection, account.personId(), RowState.ERASING);
                } else {
                    transactions.save(connection, account.withPendingChange(Optional.empty()));
                }
            }
            transactions.record(connection, "reject");
        });
    }

    private List<UserAccount> requirePending(String requestId) {
        List<UserAccount> pending = findByRequest(requestId);
        if (pending.isEmpty()) {
            throw new EngineException.AlreadyDone("user.request-changed", Map.of());
        }
        return pending;
    }

    private static ChangeRequest requestOf(UserAccount account) {
        return account.pendingChange().orElseThrow();
    }

    private void apply(Connection connection, UserAccount account, String approversHash) {
        ChangeRequest request = requestOf(account);
        Access access = request.access().withProviderSubject(account.access().providerSubject());
        switch (request.type()) {
            case CREATE ->
                save(connection, account, account.nextGeneration(access, true).with(invite(request, approversHash)));
            case TOKEN ->
                save(
                        connection,
                        account,
                        withToken(account, completeToken(request, approversHash))
                                .withPendingChange(Optional.empty()));
            case ENABLE -> save(connection, account, account.nextGeneration(access, true));
            case ASSIGN -> save(connection, account, account.nextGeneration(access, account.enabled()), ACCESS_CHANGED);
            case RESET ->
                save(
                        connection,
                        account,
                        withoutCredentials(account, account.enabled(), invite(request, approversHash)),
                        SIGN_IN_RESET);
            case ERASE -> erase(connection, account);
        }
    }

    /** The invitation needs a secret from the approval, so the requester's half never opens the account. */
    private Credentials invite(ChangeRequest request, String approversHash) {
        if (!request.invites()) {
            return Credentials.ofPassword("");
        }
        Invitation invitation = new Invitation(
                request.invitationHash() + requireHalf(approversHash),
                clock.instant().plus(VALIDITY));
        return new Credentials("", "", List.of(), Optional.of(invitation));
    }

    private static ApiToken completeToken(ChangeRequest request, String approversHash) {
        ApiToken token = request.token().orElseThrow();
        return request.completesToken()
                ? new ApiToken(
                        token.name(), token.hash() + requireHalf(approversHash), token.scopes(), token.expiresAt())
                : token;
    }

    private static String requireHalf(String approversHash) {
        if (approversHash.isEmpty()) {
            throw new EngineException.AlreadyDone("user.request-changed", Map.of());
        }
        return approversHash;
    }

    /** Also drops the provider link, which is a way to sign in, and the identity check, since the holder may change. */
    private static UserAccount withoutCredentials(UserAccount account, boolean enabled, Credentials invited) {
        return account.nextGeneration(account.access().withProviderSubject(""), enabled)
                .with(account.profile().lowered())
                .with(invited);
    }

    /** Destroys the keys of erased accounts. A leader task, so that a crash cannot leave a key behind. */
    public void destroyErasedKeys() {
        for (String personId : transactions.read(accounts::findErasing)) {
            accounts.eraseKey(personId);
            transactions.exclusively(connection -> {
                accounts.clear(connection, personId, RowState.ERASED);
                transactions.record(connection, "destroy-key");
            });
        }
    }

    /** Adds their departments to the rows that release 1.0.0 has written. A leader task. */
    public void addDepartments() {
        if (!transactions.read(accounts::findWithoutDepartment).isEmpty()) {
            transactions.exclusively(connection -> {
                accounts.findWithoutDepartment(connection).forEach(account -> transactions.save(connection, account));
                transactions.record(connection, "upgrade");
            });
        }
    }

    private UserAccount newAccount(String username, String name, Access access, Credentials credentials) {
        UserAccount account = new UserAccount(
                accounts.memberScope().personId(UUID.randomUUID()),
                username,
                Profile.unverified(Map.of("und", name.strip())),
                access,
                credentials);
        AccountValidator.validate(account);
        requireUnusedName(account);
        return account;
    }

    private void insert(Connection connection, UserAccount account, String action) {
        requireUnusedName(account);
        transactions.record(connection, action);
        save(connection, account, account);
    }

    private void requireUnusedName(UserAccount account) {
        AccountValidator.require(findByUsername(account.username()).isEmpty(), "username", "user.username-taken");
    }

    /** Refuses an account that was reset after the caller checked its password. */
    private void updateOwn(Actor user, String action, UnaryOperator<UserAccount> change, Type... notices) {
        update(
                user,
                user.personId(),
                action,
                account -> {
                    permit(!account.passwordHash().isEmpty(), "user.disabled");
                    return change.apply(account);
                },
                notices);
    }

    private void update(
            Actor actor, String personId, String action, UnaryOperator<UserAccount> change, Type... notices) {
        if (actor.personId().equals(personId)) {
            transactions.ownChanges.acquire(personId, 1);
        }
        transactions.exclusively(actor, connection -> update(personId, action, change, notices));
    }

    private void update(String personId, String action, UnaryOperator<UserAccount> change, Type... notices) {
        transactions.exclusively(connection -> {
            UserAccount account = transactions.get(personId);
            transactions.record(connection, action);
            save(connection, account, change.apply(account), notices);
        });
    }

    private void save(Connection connection, UserAccount before, UserAccount after, Type... notices) {
        transactions.save(connection, after, notices);
        if (!before.access().isCitizen() || !after.access().isCitizen()) {
            // Groups give no tasks without a role, but keep a disabled person in draws by lot.
            Actor withoutTasks = new Actor(
                    after.personId(),
                    after.access().organisation(),
                    Set.of(),
                    after.access().groups());
            organisation.enrol(List.of(after.enabled() ? after.actor() : withoutTasks));
        }
    }

    private String personIdOf(String username) {
        return findByUsername(username)
                .orElseThrow(() -> new EngineException.InvalidInput("username", "user.unknown", Map.of()))
                .personId();
    }

    private static boolean isAdministrator(UserAccount account) {
        return account.enabled() && !account.hasNoUsername() && account.actor().hasRole(Role.ADMINISTRATOR);
    }
}
