package org.chancery.engine.login;

import java.sql.Connection;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.PersonKeys;

/**
 * Stores logins and passkeys. Its transitions have no case: {@code logins}, {@code passkey-added} and
 * {@code passkey-removed}.
 */
public final class LoginDesk implements Logins {

    private static final int LONGEST_PAGE = 200;

    private final Transactions transactions;
    private final PersonKeys keys;
    private final Clock clock;

    public LoginDesk(Transactions transactions, PersonKeys keys, Clock clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public void note(Report report) {
        if (report.entries().isEmpty() || report.entries().size() > MOST_AT_ONCE) {
            throw new IllegalArgumentException("a report must have 1 to " + MOST_AT_ONCE + " entries");
        }
        LoginSeals seals = LoginSeals.making(
                keys,
                Stream.concat(
                        report.entries().stream().map(Entry::person),
                        report.guests().stream().map(Guest::person)));
        transactions.run(connection -> {
            LoginTable logins = new LoginTable(connection, seals);
            if (logins.has(report.id())) {
                return false;
            }
            logins.add(report);
            report.uses().forEach(new PasskeyTable(connection, seals)::used);
            tell(
                    connection,
                    transition("logins")
                            .with("node", report.node())
                            .with("entries", report.entries().size()));
            return true;
        });
    }

    @Override
    public List<Seen> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count) {
        boolean own = person.filter(actor.personId()::equals).isPresent();
        if (!own && !actor.is(Actor.Role.AUDITOR) && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("logins.auditors-only", Map.of());
        }
        return transactions.run(connection -> new LoginTable(connection, new LoginSeals(keys))
                .page(person, failuresOnly, Math.max(0, first), Math.clamp(count, 0, LONGEST_PAGE)));
    }

    @Override
    public boolean hasEnded(String login) {
        return transactions.run(connection -> new LoginTable(connection, new LoginSeals(keys)).hasEnded(login));
    }

    @Override
    public Optional<String> guest(String person) {
        return transactions.run(connection -> new LoginTable(connection, new LoginSeals(keys)).guest(person));
    }

    @Override
    public void addPasskey(Actor actor, String id, String name, String credential) {
        if (name.isBlank() || name.length() > LONGEST_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw new EngineException.NotPermitted("passkey.name", Map.of("most", LONGEST_NAME));
        }
        new CaseKeys(keys).refuseErased(actor.personId());
        LoginSeals seals = LoginSeals.making(keys, Stream.of(actor.personId()));
        Passkey passkey = new Passkey(id, actor.personId(), name, credential, clock.instant(), Optional.empty());
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    PasskeyTable passkeys = new PasskeyTable(connection, seals);
                    if (passkeys.has(id)) {
                        throw new EngineException.AlreadyDone("passkey.known", Map.of());
                    }
                    if (passkeys.of(actor.personId()).size() >= MOST_PASSKEYS) {
                        throw new EngineException.NotPermitted("passkey.too-many", Map.of("most", MOST_PASSKEYS));
                    }
                    passkeys.add(passkey);
                    tell(connection, transition("passkey-added"));
                    return true;
                }));
    }

    @Override
    public void removePasskey(Actor actor, String id) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    if (!new PasskeyTable(connection, new LoginSeals(keys)).remove(actor.personId(), id)) {
                        throw new EngineException.NotFound("passkey", id);
                    }
                    tell(connection, transition("passkey-removed"));
                    return true;
                }));
    }

    @Override
    public List<Passkey> passkeys(Actor actor) {
        return transactions.run(connection -> new PasskeyTable(connection, new LoginSeals(keys)).of(actor.personId()));
    }

    @Override
    public Optional<Passkey> passkey(String id) {
        return transactions.run(connection -> new PasskeyTable(connection, new LoginSeals(keys)).byId(id));
    }

    private Transition transition(String type) {
        return new Transition(type, clock.instant());
    }

    private static void tell(Connection connection, Transition transition) {
        CaseTransitions.annotate(connection, transition);
    }
}
