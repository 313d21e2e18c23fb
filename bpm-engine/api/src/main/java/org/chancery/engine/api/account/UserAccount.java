package org.chancery.engine.api.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.TypedText;

/**
 * A person or program that may sign in. It contains secrets, so never send it to a client.
 *
 * @param personId the user's permanent pseudonym in the engine and the ledger
 * @param username the sign-in name in lower case; the e-mail address or mobile number of a citizen who registered
 * @param generation increases with each change by an administrator, which ends the user's sessions
 * @param pendingChange a change that waits for a second administrator
 */
public record UserAccount(
        String personId,
        String username,
        Profile profile,
        Access access,
        Credentials credentials,
        boolean enabled,
        int generation,
        Optional<ChangeRequest> pendingChange) {

    /** How well the user's identity was checked. The names follow Article 8 of eIDAS; no certification is implied. */
    public enum AssuranceLevel {
        /** The identity was not checked. */
        LOW,
        /** The identity provider supplied the identifier. */
        SUBSTANTIAL,
        /** Two clerks checked an identity document. */
        HIGH
    }

    /**
     * The personal data of an account.
     *
     * @param names display names by language tag; {@code und} applies to all languages. Verifying an identity replaces
     *     them by the proven name.
     * @param verifiedIdentifier for example an identity number; empty at the lowest level
     * @param binding empty if the account has no number, or if it was provisioned or verified under release 1.0.0
     * @param providerEmail an address that the identity provider has confirmed; otherwise empty
     */
    public record Profile(
            Map<String, String> names,
            AssuranceLevel assurance,
            String verifiedIdentifier,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<IdentityBinding> binding,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String providerEmail,
            ContactDetails contacts) {

        public Profile {
            names = Map.copyOf(names);
            binding = Objects.requireNonNullElse(binding, Optional.empty());
            providerEmail = Objects.requireNonNullElse(providerEmail, "");
            contacts = Objects.requireNonNullElse(contacts, ContactDetails.NONE);
        }

        public Profile(
                Map<String, String> names,
                AssuranceLevel assurance,
                String verifiedIdentifier,
                Optional<IdentityBinding> binding,
                String providerEmail) {
            this(names, assurance, verifiedIdentifier, binding, providerEmail, ContactDetails.NONE);
        }

        public Profile(Map<String, String> names, AssuranceLevel assurance, String verifiedIdentifier) {
            this(names, assurance, verifiedIdentifier, Optional.empty(), "");
        }

        public static Profile unverified(Map<String, String> names) {
            return new Profile(names, AssuranceLevel.LOW, "");
        }

        /** Returns the number that no other account can get, whether or not it is verified at present; or empty. */
        public String reservedIdentifier() {
            return binding.map(IdentityBinding::identifier).orElse(verifiedIdentifier);
        }

        /** Returns whether this is the verified number. A check character may be in either case. */
        public boolean hasIdentifier(String identifier) {
            return !verifiedIdentifier.isEmpty() && verifiedIdentifier.equalsIgnoreCase(identifier.strip());
        }

        /** Returns whether this is the name in some language. Case and spaces are ignored. */
        public boolean hasName(String name) {
            return names.values().stream()
                    .anyMatch(known -> known.replace(" ", "").equalsIgnoreCase(name.replace(" ", "")));
        }

        /** Returns the profile at the lowest level. Its number stays reserved, so that its owner can prove it again. */
        public Profile lowered() {
            return new Profile(
                    names, AssuranceLevel.LOW, "", withBinding(same -> same).binding, providerEmail, contacts);
        }

        /** Returns {@link IdentityBinding#verifiedSince}, or the epoch without a binding. */
        public Instant verifiedSince() {
            return binding.map(IdentityBinding::verifiedSince).orElse(Instant.EPOCH);
        }

        /** Returns whether the profile was {@link #lowered}, and has not been verified since. */
        public boolean wasLowered() {
            return verifiedIdentifier.isEmpty() && binding.isPresent();
        }

        /**
         * @throws EngineException.NotPermitted if the profile is {@link #lowered}, since its user may not be its owner
         */
        public void requireNotLowered() {
            if (wasLowered()) {
                throw new EngineException.NotPermitted("identity.lowered", Map.of());
            }
        }

        /** Changes the binding, unless the account has no number. */
        public Profile withBinding(UnaryOperator<IdentityBinding> change) {
            Optional<IdentityBinding> changed = binding.or(() -> Optional.of(verifiedIdentifier)
                            .filter(identifier -> !identifier.isEmpty())
                            .map(identifier ->
                                    new IdentityBinding(identifier, Instant.EPOCH, Optional.empty(), Instant.EPOCH)))
                    .map(change);
            return new Profile(names, assurance, verifiedIdentifier, changed, providerEmail, contacts);
        }

        public Profile with(ContactDetails changed) {
            return new Profile(names, assurance, verifiedIdentifier, binding, providerEmail, changed);
        }

        public Optional<PendingMove> pendingMove() {
            return binding.flatMap(IdentityBinding::pendingMove);
        }
    }

    /** A way to reach a user, which they confirm with a code. */
    public enum ContactType {
        EMAIL,
        PHONE
    }

    /**
     * What a citizen has saved for messages and forms. Each member may be empty. Several accounts may share them.
     *
     * @param email confirmed; see {@link UserAccount#email} for the address that applies
     * @param phone a confirmed mobile number, in the form of {@link TypedText#toMobileNumber}
     */
    public record ContactDetails(String email, String phone, String postalAddress) {

        public static final ContactDetails NONE = new ContactDetails("", "", "");

        public ContactDetails with(ContactType type, String address) {
            return type == ContactType.EMAIL
                    ? new ContactDetails(address, phone, postalAddress)
                    : new ContactDetails(email, address, postalAddress);
        }
    }

    /**
     * An account's hold on an identity number.
     *
     * @param payoutsFrom until then, the user cannot ask for money to be paid out
     * @param verifiedSince when the account last went from unverified to verified with this number
     */
    public record IdentityBinding(
            String identifier, Instant payoutsFrom, Optional<PendingMove> pendingMove, Instant verifiedSince) {

        public IdentityBinding {
            verifiedSince = Objects.requireNonNullElse(verifiedSince, Instant.EPOCH);
        }

        public IdentityBinding withPendingMove(Optional<PendingMove> move) {
            return new IdentityBinding(identifier, payoutsFrom, move, verifiedSince);
        }
    }

    /** A case that will take the account's number away, unless the user objects before this time. */
    public record PendingMove(String caseNumber, Instant notBefore) {}

    /**
     * What an administrator assigns.
     *
     * @param organisation the code of the user's department; {@code public} for citizens
     * @param roles empty for an external task worker
     * @param groups candidate groups whose tasks the user may claim
     * @param providerSubject the user's {@code sub} at the identity provider; empty unless the user has linked it
     * @param employeeIdentifier the numbers of an employee's own identity documents, separated by commas. They keep
     *     the employee out of the cases of each account that is verified with one. May be empty.
     */
    public record Access(
            String organisation,
            Set<Role> roles,
            Set<String> groups,
            String providerSubject,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String employeeIdentifier) {

        public static final Access CITIZEN = new Access("public", Set.of(Role.APPLICANT), Set.of(), "");

        public Access {
            roles = Set.copyOf(roles);
            groups = Set.copyOf(groups);
            employeeIdentifier = Objects.requireNonNullElse(employeeIdentifier, "");
        }

        public Access(String organisation, Set<Role> roles, Set<String> groups, String providerSubject) {
            this(organisation, roles, groups, providerSubject, "");
        }

        /** Returns each number in {@link #employeeIdentifier}. */
        public List<String> listEmployeeIdentifiers() {
            return Stream.of(employeeIdentifier.split("[,，、]"))
                    .map(String::strip)
                    .filter(number -> !number.isEmpty())
                    .toList();
        }

        public Access withEmployeeIdentifier(String identifier) {
            return new Access(organisation, roles, groups, providerSubject, identifier);
        }

        public Access withProviderSubject(String subject) {
            return new Access(organisation, roles, groups, subject, employeeIdentifier);
        }

        public boolean isCitizen() {
            return groups.isEmpty() && roles.equals(CITIZEN.roles);
        }

        /** Returns whether the account belongs to a program, which has tokens instead of a password. */
        public boolean isWorker() {
            return roles.isEmpty();
        }

        /** Returns whether a role other than applicant or clerk is included. */
        public boolean isPrivileged() {
            return !Set.of(Role.APPLICANT, Role.CLERK).containsAll(roles);
        }
    }

    /**
     * What the user signs in with, apart from passkeys.
     *
     * @param passwordHash Argon2id in the PHC string format; empty if no password is set
     * @param totpSecret the RFC 6238 key in Base32; empty if no authenticator app is set up
     */
    public record Credentials(
            String passwordHash, String totpSecret, List<ApiToken> tokens, Optional<Invitation> invitation) {

        public Credentials {
            tokens = List.copyOf(tokens);
        }

        public static Credentials ofPassword(String hash) {
            return new Credentials(hash, "", List.of(), Optional.empty());
        }

        public Credentials withTokens(List<ApiToken> changed) {
            return new Credentials(passwordHash, totpSecret, changed, invitation);
        }

        public Credentials withTotpSecret(String secret) {
            return new Credentials(passwordHash, secret, tokens, invitation);
        }

        @Override
        public String toString() {
            return "Credentials[hidden]";
        }
    }

    /**
     * A single-use link with which the user chooses a password.
     *
     * @param hash the SHA-256 hash of the link's secret, followed by that of the code if the invitation has two halves
     */
    public record Invitation(String hash, Instant expiresAt) {}

    /** The requests that a token may make. The account's own permissions always apply as well. */
    public enum TokenScope {
        /** Read cases, tasks and other data. */
        READ,
        /** Read and change them. */
        WRITE,
        /** Work on external tasks and send messages to cases. */
        WORKER,
        /** Manage users, nodes and shards. */
        ADMIN,
        /** Fetch the openings of confidential records, as a checking witness. Only for a worker, and in a token alone. */
        WITNESS
    }

    /**
     * A credential for the HTTP APIs.
     *
     * @param name unique within the account
     * @param hash the SHA-256 hash of the token; for a worker, those of its two halves
     */
    public record ApiToken(String name, String hash, Set<TokenScope> scopes, Instant expiresAt) {

        public ApiToken {
            scopes = Set.copyOf(scopes);
        }
    }

    /** A change that needs a second administrator. */
    public enum ChangeType {
        CREATE,
        TOKEN,
        ENABLE,
        ASSIGN,
        RESET,
        ERASE
    }

    /**
     * A change and the user who asked for it.
     *
     * @param id the same for all accounts that were created together
     * @param access the account's access after the change
     * @param invitationHash the hash of the requester's half of the invitation; empty if the invitation will be mailed
     * @param token the token to add
     */
    public record ChangeRequest(
            String id,
            ChangeType type,
            Access access,
            String invitationHash,
            String requestedBy,
            Instant expiresAt,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ApiToken> token) {

        public ChangeRequest {
            token = Objects.requireNonNullElse(token, Optional.empty());
        }

        /** Returns whether the approver adds the second half of a token, so that the requester cannot use it. */
        public boolean completesToken() {
            return type == ChangeType.TOKEN && access.isWorker();
        }

        /** Returns whether approving the change issues an invitation. */
        public boolean invites() {
            return (type == ChangeType.CREATE || type == ChangeType.RESET) && !access.isWorker();
        }
    }

    public UserAccount {
        username = normalize(username);
    }

    /** Creates an enabled account. */
    public UserAccount(String personId, String username, Profile profile, Access access, Credentials credentials) {
        this(personId, username, profile, access, credentials, true, 0, Optional.empty());
    }

    /** Returns an enabled account with a password, for this actor. */
    public static UserAccount of(Actor actor, String username, Map<String, String> names, String passwordHash) {
        return new UserAccount(
                actor.personId(),
                username,
                Profile.unverified(names),
                new Access(actor.organisation(), actor.roles(), actor.groups(), ""),
                Credentials.ofPassword(passwordHash));
    }

    /** Returns a user name in the form in which it is stored and compared. */
    public static String normalize(String username) {
        return TypedText.toMobileNumber(username)
                .orElseGet(() -> TypedText.fold(username).toLowerCase(Locale.ROOT));
    }

    /** Returns the user's identity in the engine. */
    public Actor actor() {
        return new Actor(personId, access.organisation(), access.roles(), access.groups());
    }

    /** Returns whether counter staff may apply on this user's behalf. */
    public boolean isEnabledCitizen() {
        return enabled && access.isCitizen();
    }

    /** Returns whether the user may choose a new password by proving control of the address that they sign in with. */
    public boolean isRecoverable() {
        return isEnabledCitizen()
                && access.providerSubject().isEmpty()
                && (signsInWith(ContactType.EMAIL) || signsInWith(ContactType.PHONE));
    }

    /** Returns whether a code sent by SMS may replace the password. It never opens a verified account on its own (I11). */
    public boolean allowsCodeSignIn() {
        return isRecoverable()
                && signsInWith(ContactType.PHONE)
                && (profile.verifiedIdentifier().isEmpty()
                        || !credentials.totpSecret().isEmpty());
    }

    /** Returns whether the user name is the confirmed address of this type. */
    public boolean signsInWith(ContactType type) {
        return contact(type).equals(Optional.of(username));
    }

    /** Returns the confirmed address of this type. */
    public Optional<String> contact(ContactType type) {
        return type == ContactType.EMAIL
                ? email()
                : Optional.of(profile.contacts().phone()).filter(phone -> !phone.isEmpty());
    }

    /**
     * Returns whether the account only holds an identity: that of an identity provider's user, or of a fictitious one.
     */
    public boolean hasNoUsername() {
        return username.equals(personId);
    }

    /** Returns the confirmed e-mail address, to which security notices go. */
    public Optional<String> email() {
        return Stream.of(username, profile.contacts().email(), profile.providerEmail())
                .filter(address -> address.contains("@"))
                .findFirst();
    }

    public String passwordHash() {
        return credentials.passwordHash();
    }

    /** Returns whether the link with this hash can be used at the given time. */
    public boolean acceptsInvitation(String hash, Instant now) {
        return enabled
                && credentials
                        .invitation()
                        .filter(link -> link.hash().equals(hash) && now.isBefore(link.expiresAt()))
                        .isPresent();
    }

    public UserAccount with(Profile changed) {
        return new UserAccount(personId, username, changed, access, credentials, enabled, generation, pendingChange);
    }

    /** Returns the account under another user name: without tokens or sessions, which contain the old one. */
    public UserAccount withUsername(String changed) {
        return new UserAccount(
                personId,
                changed,
                profile,
                access,
                credentials.withTokens(List.of()),
                enabled,
                generation + 1,
                pendingChange);
    }

    public UserAccount with(Access changed) {
        return new UserAccount(personId, username, profile, changed, credentials, enabled, generation, pendingChange);
    }

    public UserAccount with(Credentials changed) {
        return new UserAccount(personId, username, profile, access, changed, enabled, generation, pendingChange);
    }

    public UserAccount withPendingChange(Optional<ChangeRequest> request) {
        return new UserAccount(personId, username, profile, access, credentials, enabled, generation, request);
    }

    /** Returns the account after an administrator's change: without tokens, sessions or a pending change. */
    public UserAccount nextGeneration(Access newAccess, boolean nowEnabled) {
        return new UserAccount(
                personId,
                username,
                profile,
                newAccess,
                credentials.withTokens(List.of()),
                nowEnabled,
                generation + 1,
                Optional.empty());
    }

    @Override
    public String toString() {
        return "UserAccount[" + personId + "]";
    }
}
