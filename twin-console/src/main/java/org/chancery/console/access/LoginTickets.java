package org.chancery.console.access;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.GroupCipher;

/**
 * Issues tickets to who is signed in, and says whom one still lets in: nobody who could not sign in with the password of
 * then. It ends with the account, with its password or passkey, with the log-in, when the person did nothing for as long as a session
 * lasts, and after the longest that one may. Of a {@linkplain Guests guest} it holds the account itself, and ends when the
 * provider's settings change.
 */
final class LoginTickets {

    /** So often a ticket is renewed, and so exactly it tells when its person last did something. */
    static final Duration RENEWAL = Duration.ofMinutes(1);

    /** Clocks of nodes differ a little. */
    private static final Duration AHEAD = Duration.ofMinutes(1);

    private final GroupCipher cipher;
    private final Accounts accounts;
    private final Identities identities;
    private final EndedLogins ended;
    private final Clock clock;
    private final Limits limits;
    private final boolean demo;

    /**
     * @param idle how long a session lasts without an act
     * @param longest how long it lasts with them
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
     * For a person who has just signed in.
     *
     * @param passkey the id of the one with which they did
     */
    LoginTicket issue(SignedIn person, Optional<String> passkey) {
        Account account = person.account();
        Instant now = clock.instant();
        String guest = person.isGuest() ? Guests.written(account) : "";
        String basis = basis(account) + passkey.map(id -> " " + id).orElse("");
        return new LoginTicket(UUID.randomUUID(), account.username(), basis, now, now, person.way(), guest);
    }

    /** For one who has just done something. */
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

    /** One that lets somebody in: a node that was removed since could have made an older one. */
    Optional<LoginTicket> openNewest(String sealed) {
        return LoginTicket.isNewest(cipher, sealed) ? open(sealed) : Optional.empty();
    }

    /** @return whether that is news here */
    boolean end(UUID login) {
        return ended.end(login);
    }

    boolean ended(UUID login) {
        return ended.has(login);
    }

    /** Whether the session that holds it must go, though heartbeats of an open page may have kept it alive. */
    boolean isOver(LoginTicket ticket) {
        return ended(ticket.login()) || isOld(ticket, limits.idle().plus(RENEWAL));
    }

    /** Whether the ledger tells of an end that this node did not hear of. Asked only when a renewal is due. */
    boolean endedUnheard(LoginTicket ticket) {
        return ticket.active().plus(RENEWAL).isBefore(clock.instant()) && ended.hasOnRecord(ticket);
    }

    private boolean isOld(LoginTicket ticket, Duration idle) {
        Instant now = clock.instant();
        return !ticket.active().isAfter(now.minus(idle)) || !ticket.began().isAfter(now.minus(limits.longest()));
    }

    /** Whom the ticket lets in now. */
    Optional<Account> account(LoginTicket ticket) {
        boolean timely = !isOld(ticket, limits.idle())
                && ticket.active().isBefore(clock.instant().plus(AHEAD));
        return timely && !ended.hasOnRecord(ticket)
                ? named(ticket).filter(account -> restsOn(account, ticket.basis()))
                : Optional.empty();
    }

    /** Whose it is, valid or not; empty if there is no such account any more. */
    Optional<Account> named(LoginTicket ticket) {
        return ticket.guest().isEmpty()
                ? accounts.byName(ticket.username())
                : Optional.of(Guests.read(ticket.guest())).filter(identities::holds);
    }

    /** Whether what was given to an account on this basis still lets it in. */
    boolean restsOn(Account account, String basis) {
        return (demo || !account.demo()) && basis(account).equals(basis);
    }

    /** A log-in of the demo, where the published password is let in, is none anywhere else. */
    String basis(Account account) {
        return Fingerprint.of((demo ? "demo " : "") + account.passwordHash());
    }
}
