package org.chancery.console.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.GroupCipher;

/**
 * Issues and validates login tickets. A ticket is valid only while the original credentials would still work. It
 * becomes invalid when its account, password or passkey changes or is removed, on logout, after the idle timeout and
 * after the maximum lifetime. The ticket of a {@linkplain Guests federated user} contains the account and becomes
 * invalid when the provider settings change.
 */
final class LoginTickets {

    /** The renewal interval, which is also the precision of the last activity time. */
    static final Duration RENEWAL = Duration.ofMinutes(1);

    /** Tolerance for clock differences between nodes. */
    private static final Duration AHEAD = Duration.ofMinutes(1);

    private final GroupCipher cipher;
    private final Accounts accounts;
    private final Identities identities;
    private final EndedLogins ended;
    private final Clock clock;
    private final Limits limits;
    private final boolean demo;

    /**
     * @param idle the idle timeout
     * @param longest the maximum lifetime of an active session
     */
    record Limits(Duration idle, Duration longest) {}

    /** @param demo whether the demo profile is active */
    LoginTickets(
            GroupCipher cipher,
            Accounts accounts,
            Guests guests,
            EndedLogins ended,
            Clock clock,
            Limits limits,
            boolean demo) {
        this.cipher = cipher;
        this.accounts = accounts;
        this.identities = new Identities(guests, accounts, demo);
        this.ended = ended;
        this.clock = clock;
        this.limits = limits;
        this.demo = demo;
    }

    Limits limits() {
        return limits;
    }

    Identities identities() {
        return identities;
    }

    /**
     * Issues a ticket for a user who has just signed in.
     *
     * @param passkey the id of the passkey used, if any
     */
    LoginTicket issue(SignedIn person, Optional<String> passkey) {
        Account account = person.account();
        Instant now = clock.instant();
        String guest = person.isGuest() ? Guests.written(account) : "";
        String basis = basis(account) + passkey.map(id -> " " + id).orElse("");
        return new LoginTicket(UUID.randomUUID(), account.username(), basis, now, now, person.way(), guest);
    }

    /** Returns a copy whose last activity time is now. */
    LoginTicket renewed(LoginTicket last) {
        return new LoginTicket(
                last.login(), last.username(), last.account(), clock.instant(), last.began(), last.way(), last.guest());
    }

    String sealed(LoginTicket ticket) {
        return ticket.sealed(cipher);
    }

    Optional<LoginTicket> open(String sealed) {
        return LoginTicket.open(cipher, sealed);
    }

    /** Decrypts a ticket for authentication. Older keys are rejected, since a removed node may hold them. */
    Optional<LoginTicket> openNewest(String sealed) {
        return LoginTicket.isNewest(cipher, sealed) ? open(sealed) : Optional.empty();
    }

    /** @return whether the login was not already revoked on this node */
    boolean end(UUID login) {
        return ended.end(login);
    }

    boolean ended(UUID login) {
        return ended.has(login);
    }

    /** Returns whether the ticket's session must be closed, even if page heartbeats have kept it alive. */
    boolean isOver(LoginTicket ticket) {
        return ended(ticket.login()) || isOld(ticket, limits.idle().plus(RENEWAL));
    }

    /** Checks the ledger for a revocation that this node missed, but only when a renewal is due. */
    boolean endedUnheard(LoginTicket ticket) {
        return ticket.active().plus(RENEWAL).isBefore(clock.instant()) && ended.hasOnRecord(ticket);
    }

    private boolean isOld(LoginTicket ticket, Duration idle) {
        Instant now = clock.instant();
        return !ticket.active().isAfter(now.minus(idle)) || !ticket.began().isAfter(now.minus(limits.longest()));
    }

    /** Returns the ticket's account if the ticket is currently valid. */
    Optional<Account> account(LoginTicket ticket) {
        boolean timely = !isOld(ticket, limits.idle())
                && ticket.active().isBefore(clock.instant().plus(AHEAD));
        return timely && !ended.hasOnRecord(ticket)
                ? named(ticket).filter(account -> restsOn(account, ticket.basis()))
                : Optional.empty();
    }

    /** Returns the ticket's account regardless of validity, or empty if it no longer exists. */
    Optional<Account> named(LoginTicket ticket) {
        return ticket.guest().isEmpty()
                ? accounts.byName(ticket.username())
                : Optional.of(Guests.read(ticket.guest())).filter(identities::holds);
    }

    /** Returns whether a ticket or passkey issued with this stamp is still valid for the account. */
    boolean restsOn(Account account, String basis) {
        return (demo || !account.demo()) && basis(account).equals(basis);
    }

    /** Includes the demo flag, so that logins with the public demo password are invalid outside demo mode. */
    String basis(Account account) {
        return Fingerprint.of((demo ? "demo " : "") + account.passwordHash());
    }
}
