package org.chancery.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.PasskeySigner;
import org.chancery.console.security.LoginSessionRegistry.ActiveLogin;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.Passkey;
import org.chancery.engine.api.account.LoginService.PasskeyUse;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.ledger.Sha256;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manages the passkeys of local accounts, which the engine replicates to all nodes. A passkey is valid only for the
 * host where it was created, and only until the password changes, since an attacker with the old password could have
 * added it. Federated users register passkeys at their provider, which must be able to lock them out. Thread-safe.
 */
public final class PasskeyService implements PasskeySigner {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final LoginService logins;
    private final AccountStore accounts;
    private final LoginTicketService tickets;
    private final LoginSessionRegistry sessions;
    private final List<Blocklist> blocklists;
    private final Clock clock;

    /** Created lazily, so that the console starts faster. */
    private final SingletonSupplier<WebAuthnVerifier> verifier = SingletonSupplier.of(WebAuthnVerifier::new);

    /** @param basis see {@link LoginTicketService#credentialStamp} */
    private record Credential(String site, String basis, WebAuthnVerifier.Registration made) {}

    /**
     * The result of a passkey login attempt.
     *
     * @param owner the account that the passkey claims to belong to, if any
     * @param use empty unless authentication succeeded
     */
    record Attempt(Optional<UserAccount> owner, Optional<PasskeyUse> use) {
        static final Attempt UNKNOWN = new Attempt(Optional.empty(), Optional.empty());
    }

    PasskeyService(
            LoginService logins,
            AccountStore accounts,
            LoginTicketService tickets,
            LoginSessionRegistry sessions,
            List<Blocklist> blocklists,
            Clock clock) {
        this.logins = logins;
        this.accounts = accounts;
        this.tickets = tickets;
        this.sessions = sessions;
        this.blocklists = blocklists;
        this.clock = clock;
    }

    PasskeyChallenge newChallenge(HttpServletRequest request) {
        return PasskeyChallenge.create(request, clock.instant());
    }

    /** Returns the {@code PublicKeyCredentialCreationOptionsJSON}. */
    String creationOptions(PasskeyChallenge challenge, UserAccount account, String product, String name) {

        List<Map<String, Object>> algorithms = WebAuthnVerifier.ALGORITHMS.stream()
                .map(number -> Map.<String, Object>of("type", "public-key", "alg", number))
                .toList();
        String handle = WebAuthnVerifier.base64Url(userHandle(account));
        return JSON.writeValueAsString(Map.of(
                "rp", Map.of("id", challenge.site(), "name", product),
                "user", Map.of("id", handle, "name", account.username(), "displayName", name),
                "challenge", challenge.value(),
                "pubKeyCredParams", algorithms,
                "excludeCredentials", describeValid(account),
                "authenticatorSelection",
                        Map.of("residentKey", "required", "requireResidentKey", true, "userVerification", "required"),
                "attestation", "none",
                "timeout", PasskeyChallenge.TIMEOUT.toMillis()));
    }

    /**
     * Returns the {@code PublicKeyCredentialRequestOptionsJSON}. It lists no credentials, so it reveals no accounts.
     */
    String requestOptions(PasskeyChallenge challenge) {
        return JSON.writeValueAsString(Map.of(
                "rpId", challenge.site(),
                "challenge", challenge.value(),
                "userVerification", "required",
                "timeout", PasskeyChallenge.TIMEOUT.toMillis()));
    }

    /** Returns the command that stores the passkey; empty if the response is not valid. */
    Optional<Runnable> verifyRegistration(
            UserAccount account, String name, PasskeyChallenge challenge, String response) {
        Optional<WebAuthnVerifier.Registration> made =
                isUnexpired(challenge) ? verifier.obtain().verifyRegistration(challenge, response) : Optional.empty();
        return made.map(one -> () -> logins.addPasskey(
                account.actor(),
                Sha256.base64Url(one.id()),
                name,
                JSON.writeValueAsString(new Credential(challenge.site(), tickets.credentialStamp(account), one))));
    }

    /** @throws EngineException if this node cannot read passkeys at present */
    Attempt authenticate(PasskeyChallenge challenge, String response) {
        Optional<WebAuthnVerifier.Assertion> assertion =
                isUnexpired(challenge) ? verifier.obtain().parseAssertion(response) : Optional.empty();
        return assertion
                .flatMap(one -> logins.findPasskey(Sha256.base64Url(one.id())))
                .flatMap(passkey -> accounts.findLocal(passkey.person())
                        .filter(accounts::signsInHere)
                        .map(owner -> new Attempt(
                                Optional.of(owner),
                                verify(challenge, assertion.get(), passkey, owner)
                                        .filter(_ -> !isBlocked(passkey)))))
                .orElse(Attempt.UNKNOWN);
    }

    private Optional<PasskeyUse> verify(
            PasskeyChallenge challenge, WebAuthnVerifier.Assertion assertion, Passkey passkey, UserAccount owner) {
        Credential known = parseCredential(passkey);
        // the client supplies the host: without this check, an assertion for another host would pass
        if (!known.site().equals(challenge.site()) || !isValid(passkey, owner)) {
            return Optional.empty();
        }
        long count = passkey.lastUse().map(PasskeyUse::count).orElse(0L);
        return verifier.obtain()
                .verifyAssertion(challenge, assertion, known.made(), userHandle(owner), count)
                .map(newCount -> new PasskeyUse(passkey.id(), clock.instant(), newCount));
    }

    @Override
    public SigningRequest requestSignature(UserAccount account, HttpServletRequest request, String value) {
        PasskeyChallenge site = newChallenge(request);
        PasskeyChallenge challenge = new PasskeyChallenge(value, site.origin(), site.site(), site.until());
        String options = JSON.writeValueAsString(Map.of(
                "rpId",
                challenge.site(),
                "challenge",
                value,
                "allowCredentials",
                describeValid(account),
                "userVerification",
                "required",
                "timeout",
                PasskeyChallenge.TIMEOUT.toMillis()));
        return new SigningRequest(
                options,
                response -> verifier.obtain()
                        .parseAssertion(response)
                        .flatMap(assertion -> findByAccount(account).stream()
                                .filter(passkey -> passkey.id().equals(Sha256.base64Url(assertion.id()))
                                        && verify(challenge, assertion, passkey, account)
                                                .isPresent())
                                .findFirst()
                                .map(passkey -> accept(passkey, assertion))));
    }

    /** A passkey verifies its user, so each valid signature is also a second factor. */
    private Signature accept(Passkey passkey, WebAuthnVerifier.Assertion assertion) {
        CurrentUser.find()
                .filter(user -> user.account().personId().equals(passkey.person()) && !isBlocked(passkey))
                .ifPresent(user -> user.confirmSecondFactor(clock.instant()));
        return new Signature(
                verifier.obtain().publicKey(parseCredential(passkey).made()),
                assertion.data().getAuthenticatorDataBytes(),
                assertion.data().getCollectedClientDataBytes(),
                assertion.data().getSignature());
    }

    private List<Map<String, String>> describeValid(UserAccount account) {
        return findByAccount(account).stream()
                .filter(passkey -> isValid(passkey, account))
                .map(passkey -> Map.of(
                        "type",
                        "public-key",
                        "id",
                        parseCredential(passkey).made().id()))
                .toList();
    }

    List<Passkey> findByAccount(UserAccount account) {
        return logins.passkeys(account.actor());
    }

    @Override
    public boolean hasValidPasskey(UserAccount account) {
        return findByAccount(account).stream().anyMatch(passkey -> isValid(passkey, account));
    }

    /**
     * Removes a passkey and ends the sessions started with it. A session on an unreachable node ends when its ticket is
     * next checked.
     *
     * @return the ended sessions
     */
    List<ActiveLogin> remove(UserAccount account, Passkey passkey) {
        logins.removePasskey(account.actor(), passkey.id());
        List<ActiveLogin> affected = sessions.findByUser(account.personId()).stream()
                .filter(session -> session.passkey().equals(passkey.id()))
                .toList();
        affected.forEach(session -> sessions.end(session, Outcome.ENDED));
        return affected;
    }

    /** Returns whether the passkey is still valid for the account. */
    boolean isValid(Passkey passkey, UserAccount account) {
        // Anyone knows the stamp of an account without a password, such as one that waits for its invitation.
        return (account.access().organisation().equals(Actor.PUBLIC)
                                && account.access().isCitizen()
                        || !account.passwordHash().isEmpty())
                && tickets.matchesStamp(account, parseCredential(passkey).basis());
    }

    private boolean isBlocked(Passkey passkey) {
        byte[] publicKey = verifier.obtain().publicKey(parseCredential(passkey).made());
        return blocklists.stream().anyMatch(list -> list.contains(publicKey));
    }

    private boolean isUnexpired(PasskeyChallenge challenge) {
        return clock.instant().isBefore(challenge.until());
    }

    private static Credential parseCredential(Passkey passkey) {
        return JSON.readValue(passkey.credential(), Credential.class);
    }

    private static byte[] userHandle(UserAccount account) {
        return Sha256.of("passkeys of " + account.personId());
    }
}
