package org.chancery.console.access;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.access.OpenLogins.Open;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Passkey;
import org.chancery.engine.Logins.Use;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Manages the passkeys of local accounts, which the engine replicates to all nodes. A passkey is valid only for the
 * host where it was created, and only until the password changes, since an attacker with the old password could have
 * added it. Federated users register passkeys at their provider, which must be able to lock them out. Thread-safe.
 */
public final class Passkeys {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Logins logins;
    private final Accounts accounts;
    private final LoginTickets tickets;
    private final OpenLogins open;
    private final Clock clock;

    /** Created lazily, so that the console starts faster. */
    private final SingletonSupplier<PasskeyChecks> checks = SingletonSupplier.of(PasskeyChecks::new);

    /** @param basis see {@link LoginTickets#basis} */
    private record Credential(String site, String basis, PasskeyChecks.Made made) {}

    /**
     * The result of a passkey login attempt.
     *
     * @param owner the account that the passkey claims to belong to, if any
     * @param use empty unless authentication succeeded
     */
    record Attempt(Optional<Account> owner, Optional<Use> use) {
        static final Attempt NOBODYS = new Attempt(Optional.empty(), Optional.empty());
    }

    Passkeys(Logins logins, Accounts accounts, LoginTickets tickets, OpenLogins open, Clock clock) {
        this.logins = logins;
        this.accounts = accounts;
        this.tickets = tickets;
        this.open = open;
        this.clock = clock;
    }

    PasskeyChallenge challenge(HttpServletRequest request) {
        return PasskeyChallenge.at(request, clock.instant());
    }

    /** Returns the {@code PublicKeyCredentialCreationOptionsJSON}. */
    String creation(PasskeyChallenge asked, Account person, String product, String name) {
        List<Map<String, String>> known = of(person).stream()
                .filter(passkey -> holds(passkey, person))
                .map(passkey -> Map.of(
                        "type", "public-key", "id", credential(passkey).made().id()))
                .toList();
        List<Map<String, Object>> kinds = PasskeyChecks.ALGORITHMS.stream()
                .map(number -> Map.<String, Object>of("type", "public-key", "alg", number))
                .toList();
        String handle = PasskeyChecks.text(handle(person));
        return JSON.writeValueAsString(Map.of(
                "rp", Map.of("id", asked.site(), "name", product),
                "user", Map.of("id", handle, "name", person.username(), "displayName", name),
                "challenge", asked.value(),
                "pubKeyCredParams", kinds,
                "excludeCredentials", known,
                "authenticatorSelection",
                        Map.of("residentKey", "required", "requireResidentKey", true, "userVerification", "required"),
                "attestation", "none",
                "timeout", PasskeyChallenge.PATIENCE.toMillis()));
    }

    /**
     * Returns the {@code PublicKeyCredentialRequestOptionsJSON}. It lists no credentials, so it reveals no accounts.
     */
    String request(PasskeyChallenge asked) {
        return JSON.writeValueAsString(Map.of(
                "rpId", asked.site(),
                "challenge", asked.value(),
                "userVerification", "required",
                "timeout", PasskeyChallenge.PATIENCE.toMillis()));
    }

    /**
     * @return whether the response was valid and the passkey was stored
     * @throws EngineException if the passkey could not be stored
     */
    boolean add(Account person, String name, PasskeyChallenge asked, String answer) {
        Optional<PasskeyChecks.Made> made = isTimely(asked) ? checks.obtain().made(asked, answer) : Optional.empty();
        made.ifPresent(one -> logins.addPasskey(
                person.actor(),
                Fingerprint.of(one.id()),
                name,
                JSON.writeValueAsString(new Credential(asked.site(), tickets.basis(person), one))));
        return made.isPresent();
    }

    /** @throws EngineException if this node cannot read passkeys at present */
    Attempt check(PasskeyChallenge asked, String answer) {
        Optional<PasskeyChecks.Shown> shown = isTimely(asked) ? checks.obtain().shown(answer) : Optional.empty();
        return shown.flatMap(one -> logins.passkey(Fingerprint.of(one.id())))
                .flatMap(passkey -> accounts.ofFile(passkey.person())
                        .map(owner -> new Attempt(Optional.of(owner), use(asked, shown.get(), passkey, owner))))
                .orElse(Attempt.NOBODYS);
    }

    private Optional<Use> use(PasskeyChallenge asked, PasskeyChecks.Shown shown, Passkey passkey, Account owner) {
        Credential known = credential(passkey);
        // the client supplies the host: without this check, an assertion for another host would pass
        if (!known.site().equals(asked.site()) || !holds(passkey, owner)) {
            return Optional.empty();
        }
        long count = passkey.lastUse().map(Use::count).orElse(0L);
        return checks.obtain()
                .proven(asked, shown, known.made(), handle(owner), count)
                .map(now -> new Use(passkey.id(), clock.instant(), now));
    }

    List<Passkey> of(Account person) {
        return logins.passkeys(person.actor());
    }

    /**
     * Removes a passkey and ends the sessions started with it. A session on an unreachable node ends when its ticket is
     * next checked.
     *
     * @return the ended sessions
     */
    List<Open> remove(Account person, Passkey passkey) {
        logins.removePasskey(person.actor(), passkey.id());
        List<Open> its = open.of(person.personId()).stream()
                .filter(session -> session.passkey().equals(passkey.id()))
                .toList();
        its.forEach(session -> open.end(session, Outcome.ENDED));
        return its;
    }

    /** Returns whether the passkey is still valid for the account. */
    boolean holds(Passkey passkey, Account person) {
        return tickets.restsOn(person, credential(passkey).basis());
    }

    private boolean isTimely(PasskeyChallenge asked) {
        return clock.instant().isBefore(asked.until());
    }

    private static Credential credential(Passkey passkey) {
        return JSON.readValue(passkey.credential(), Credential.class);
    }

    private static byte[] handle(Account person) {
        return Fingerprint.bytes("passkeys of " + person.personId());
    }
}
