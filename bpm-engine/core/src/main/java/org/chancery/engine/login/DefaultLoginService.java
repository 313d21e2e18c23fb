package org.chancery.engine.login;

import java.sql.Connection;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Stores logins and passkeys. Its transitions have no case: {@code logins}, {@code passkey-added} and
 * {@code passkey-removed}.
 */
public final class DefaultLoginService implements LoginService {

    private static final int MAX_PAGE_SIZE = 200;

    private final TransactionRunner transactions;
    private final SubjectKeyStore keys;
    private final Supplier<MemberScope> scope;
    private final Clock clock;
    private final WriteRateLimiter newPasskeys;

    public DefaultLoginService(
            TransactionRunner transactions, SubjectKeyStore keys, Supplier<MemberScope> scope, Clock clock) {
        this.scope = scope;
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
        this.newPasskeys = new WriteRateLimiter(clock, 3 * MAX_PASSKEYS, "user.rate-limited");
    }

    @Override
    public void record(Report report) {
        if (report.entries().isEmpty() || report.entries().size() > MAX_BATCH_SIZE) {
            throw new IllegalArgumentException("a report must have 1 to " + MAX_BATCH_SIZE + " entries");
        }
        LoginCipher cipher = LoginCipher.withKeysFor(
                keys,
                Stream.concat(
                        report.entries().stream().map(Entry::person),
                        report.federatedAccounts().stream().map(FederatedAccount::person)));
        transactions.run(connection -> {
            LoginRepository logins = new LoginRepository(connection, cipher);
            if (logins.containsReport(report.id())) {
                return false;
            }
            logins.add(report);
            report.uses().forEach(new PasskeyRepository(connection, cipher)::recordUse);
            recordTransition(
                    connection,
                    transition("logins")
                            .with("node", report.node())
                            .with("entries", report.entries().size()));
            return true;
        });
    }

    @Override
    public List<NodeEntry> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count) {
        boolean own = person.filter(actor.personId()::equals).isPresent();
        if (!own && !actor.hasRole(Actor.Role.AUDITOR) && !actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("logins.auditors-only", Map.of());
        }
        return transactions.run(connection -> new LoginRepository(connection, new LoginCipher(keys))
                .page(person, failuresOnly, Math.max(0, first), Math.clamp(count, 0, MAX_PAGE_SIZE)));
    }

    @Override
    public boolean hasStarted(String login) {
        return transactions.run(
                connection -> new LoginRepository(connection, new LoginCipher(keys)).hasStarted(login, scope.get()));
    }

    @Override
    public boolean hasEnded(String login) {
        return transactions.run(
                connection -> new LoginRepository(connection, new LoginCipher(keys)).hasEnded(login, scope.get()));
    }

    @Override
    public Optional<String> findFederatedAccount(String person) {
        return transactions.run(
                connection -> new LoginRepository(connection, new LoginCipher(keys)).findFederatedAccount(person));
    }

    @Override
    public void addPasskey(Actor actor, String id, String name, String credential) {
        if (name.isBlank() || name.length() > MAX_NAME_LENGTH || name.chars().anyMatch(Character::isISOControl)) {
            throw new EngineException.NotPermitted("passkey.name", Map.of("most", MAX_NAME_LENGTH));
        }
        newPasskeys.acquire(actor.personId(), 1);
        new CaseKeyProvider(keys).requireNotErased(actor.personId());
        LoginCipher cipher = LoginCipher.withKeysFor(keys, Stream.of(actor.personId()));
        Passkey passkey = new Passkey(id, actor.personId(), name, credential, clock.instant(), Optional.empty());
        transactions.execute(actor, connection -> {
            PasskeyRepository passkeys = new PasskeyRepository(connection, cipher);
            if (passkeys.exists(id)) {
                throw new EngineException.AlreadyDone("passkey.known", Map.of());
            }
            if (passkeys.findByPerson(actor.personId()).size() >= MAX_PASSKEYS) {
                throw new EngineException.NotPermitted("passkey.too-many", Map.of("most", MAX_PASSKEYS));
            }
            passkeys.add(passkey);
            recordTransition(connection, transition("passkey-added"));
        });
    }

    @Override
    public void removePasskey(Actor actor, String id) {
        transactions.execute(actor, connection -> {
            if (!new PasskeyRepository(connection, new LoginCipher(keys)).remove(actor.personId(), id)) {
                throw new EngineException.NotFound("passkey", id);
            }
            recordTransition(connection, transition("passkey-removed"));
        });
    }

    @Override
    public List<Passkey> passkeys(Actor actor) {
        return transactions.run(
                connection -> new PasskeyRepository(connection, new LoginCipher(keys)).findByPerson(actor.personId()));
    }

    @Override
    public Optional<Passkey> findPasskey(String id) {
        return transactions.run(connection -> new PasskeyRepository(connection, new LoginCipher(keys)).findById(id));
    }

    private BusinessTransition transition(String type) {
        return new BusinessTransition(type, clock.instant());
    }

    private static void recordTransition(Connection connection, BusinessTransition transition) {
        CaseEventRecorder.annotate(connection, transition);
    }
}
