package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Sha256;

/**
 * Issues and validates login tickets. A ticket is valid only while the original credentials would still work. It
 * becomes invalid when its account, password or passkey changes or is removed, on logout, after the idle timeout and
 * after the maximum lifetime. The ticket of a {@linkplain FederatedAccounts federated user} contains the account and
 * becomes invalid when the provider settings change.
 */
final class LoginTicketService {

    /** The renewal interval, which is also the precision of the last activity time. */
    static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

    /** Tolerance for clock differences between nodes. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final GroupCipher cipher;
    private final AccountStore accounts;
    private final FederatedIdentityResolver identities;
    private final LoginStatusTracker logins;
    private final Clock clock;
    private final Limits limits;
    private final boolean demo;

    /**
     * @param idle the idle timeout
     * @param maxLifetime the maximum lifetime of an active session
     */
    record Limits(Duration idle, Duration maxLifetime) {}

    /** @param demo whether the demo profile is active */
    LoginTicketService(
            GroupCipher cipher,
            AccountStore accounts,
            FederatedAccounts federatedAccounts,
            LoginStatusTracker logins,
            Clock clock,
            Limits limits,
            boolean demo) {
        this.cipher = cipher;
        this.accounts = accounts;
        this.identities = new FederatedIdentityResolver(federatedAccounts, accounts);
        this.logins = logins;
        this.clock = clock;
        this.limits = limits;
        this.demo = demo;
    }

    Limits limits() {
        return limits;
    }

    FederatedIdentityResolver identities() {
        return identities;
    }

    /**
     * Issues a ticket for a user who has just signed in.
     *
     * @param passkey the id of the passkey used, if any
     */
    LoginTicket issue(CurrentUser person, Optional<String> passkey) {
        UserAccount account = person.account();
        Instant now = clock.instant();
        String federatedAccount = FederatedAccounts.isFederated(person) ? FederatedAccounts.toJson(account) : "";
        String stamp = sessionStamp(account, person.loginMethod())
                + passkey.map(id -> " " + id).orElse("");
        String secret = HexFormat.of().formatHex(AesGcm.randomBytes(16));
        return announce(
                new LoginTicket(secret, account.username(), stamp, now, now, person.loginMethod(), federatedAccount));
    }

    /** Makes the ticket usable on all reachable nodes, including those that have restarted since it was issued. */
    LoginTicket announce(LoginTicket ticket) {
        logins.announce(ticket.login());
        return ticket;
    }

    /** Returns a copy whose last activity time is now. */
    LoginTicket renew(LoginTicket last) {
        return new LoginTicket(
                last.secret(),
                last.username(),
                last.account(),
                clock.instant(),
                last.startedAt(),
                last.method(),
                last.federatedAccount());
    }

    String encrypt(LoginTicket ticket) {
        return ticket.encrypt(cipher);
    }

    Optional<LoginTicket> decrypt(String encrypted) {
        return LoginTicket.decrypt(cipher, encrypted);
    }

    /** Decrypts a ticket for authentication. Older keys are rejected, since a removed node may hold them. */
    Optional<LoginTicket> decryptIfCurrent(String encrypted) {
        return LoginTicket.usesCurrentKey(cipher, encrypted) ? decrypt(encrypted) : Optional.empty();
    }

    /** @return whether the login was not already revoked on this node */
    boolean revoke(UUID login) {
        return logins.revoke(login);
    }

    boolean isRevoked(UUID login) {
        return logins.isRevoked(login);
    }

    /** Returns whether the ticket's session must be closed, even if page heartbeats have kept it alive. */
    boolean isExpired(LoginTicket ticket) {
        return isRevoked(ticket.login())
                || isTimedOut(ticket, limits.idle().plus(RENEWAL_INTERVAL))
                || findUnchangedOwner(ticket).isEmpty();
    }

    /** Checks the ledger for a revocation that this node missed, but only when a renewal is due. */
    boolean hasMissedRevocation(LoginTicket ticket) {
        return ticket.lastActive().plus(RENEWAL_INTERVAL).isBefore(clock.instant()) && logins.isRevoked(ticket);
    }

    private boolean isTimedOut(LoginTicket ticket, Duration idle) {
        Instant now = clock.instant();
        return !ticket.lastActive().isAfter(now.minus(idle))
                || !ticket.startedAt().isAfter(now.minus(limits.maxLifetime()));
    }

    /** Returns the ticket's account if the ticket is currently valid. */
    Optional<UserAccount> authenticate(LoginTicket ticket) {
        boolean unexpired = !isTimedOut(ticket, limits.idle())
                && ticket.lastActive().isBefore(clock.instant().plus(MAX_CLOCK_SKEW));
        return unexpired && logins.hasStarted(ticket) && !logins.isRevoked(ticket)
                ? findUnchangedOwner(ticket)
                : Optional.empty();
    }

    private Optional<UserAccount> findUnchangedOwner(LoginTicket ticket) {
        return findOwner(ticket)
                .filter(account -> account.enabled()
                        && sessionStamp(account, ticket.method()).equals(ticket.credentialStamp()));
    }

    /** Returns the ticket's account regardless of validity, or empty if it no longer exists or cannot be read. */
    Optional<UserAccount> findOwner(LoginTicket ticket) {
        try {
            return ticket.federatedAccount().isEmpty()
                    ? accounts.findByUsername(ticket.username())
                    : Optional.of(FederatedAccounts.fromJson(ticket.federatedAccount()))
                            .filter(identities::isValid);
        } catch (EngineException unavailable) {
            return Optional.empty();
        }
    }

    /** Returns whether a passkey issued with this stamp is still valid for the account. */
    boolean matchesStamp(UserAccount account, String stamp) {
        return account.enabled() && credentialStamp(account).equals(stamp);
    }

    /** Includes the demo flag, so that logins with the public demo password are invalid outside demo mode. */
    String credentialStamp(UserAccount account) {
        return Sha256.base64Url((demo ? "demo " : "") + account.passwordHash());
    }

    private String sessionStamp(UserAccount account, AuthMethod method) {
        // Whoever had the phone of an unverified account must not keep their session once its owner is verified.
        String identity =
                method == AuthMethod.SMS_CODE ? " " + account.profile().verifiedSince() : "";
        return Sha256.base64Url(
                credentialStamp(account) + " " + account.personId() + " " + account.generation() + identity);
    }
}
