package org.chancery.engine.account;

import java.sql.Connection;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Serialises all changes to accounts. Each is an {@code account-changed} transition, whose public part names the action
 * but not the account.
 */
public final class AccountTransactions {

    private static final int OWN_CHANGES_PER_HOUR = 60;

    final AccountRepository accounts;
    final WriteRateLimiter ownChanges;
    final Clock clock;
    private final TransactionRunner transactions;

    public AccountTransactions(TransactionRunner transactions, SubjectKeyStore keys, Ledger ledger, Clock clock) {
        this.transactions = transactions;
        this.accounts = new AccountRepository(keys, ledger);
        this.clock = clock;
        this.ownChanges = new WriteRateLimiter(clock, OWN_CHANGES_PER_HOUR, "user.rate-limited");
    }

    <T> T read(Function<Connection, T> query) {
        return transactions.run(query::apply);
    }

    Optional<UserAccount> find(String personId) {
        return read(connection -> accounts.find(connection, personId));
    }

    UserAccount get(String personId) {
        return find(personId).orElseThrow(() -> new EngineException.NotFound("account", personId));
    }

    /** Also checks that the actor's own account has not changed since the node authenticated them. */
    void exclusively(Actor actor, Consumer<Connection> command) {
        transactions.execute(
                actor,
                outer -> exclusively(connection -> {
                    permit(
                            find(actor.personId()).stream()
                                    .allMatch(own -> own.enabled()
                                            && (own.hasNoUsername()
                                                    || own.actor().equals(actor.withoutSecondFactor()))),
                            "user.disabled");
                    command.accept(connection);
                }));
    }

    void exclusively(Consumer<Connection> command) {
        transactions.run(connection -> {
            new StaffRepository(connection).lock();
            command.accept(connection);
            return null;
        });
    }

    /** Saves an account, and adds these notices for its user. */
    void save(Connection connection, UserAccount account, SecurityNotice.Type... notices) {
        save(connection, account, Stream.of(notices).map(type -> new SecurityNotice(type, clock.instant(), false)));
    }

    void save(Connection connection, UserAccount account, Stream<SecurityNotice> notices) {
        accounts.save(
                connection,
                account,
                Stream.concat(notices, accounts.findNotices(connection, account.personId()).stream())
                        .toList());
    }

    void record(Connection connection, String action) {
        CaseEventRecorder.annotate(
                connection,
                new BusinessTransition("account-changed", clock.instant())
                        .with("action", action.toLowerCase(Locale.ROOT)));
    }

    static void permit(boolean condition, String code) {
        if (!condition) {
            throw new EngineException.NotPermitted(code, Map.of());
        }
    }
}
