package org.chancery.console.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/**
 * Reads accounts from this node's database, so that a change applies to the next request. While the database is
 * unavailable, recently used accounts are served from memory: their users stay signed in and can be told what is wrong.
 */
public final class ReplicatedAccountStore implements AccountStore {

    private static final Duration BRIEFLY = Duration.ofSeconds(6);
    private static final Duration DURING_OUTAGE = Duration.ofMinutes(15);

    private final Engine engine;
    private final Function<String, Optional<UserAccount>> federatedLookup;
    private final Cache<String, CachedAccount> recent = Caffeine.newBuilder()
            .maximumSize(10_000)
            .expireAfterWrite(DURING_OUTAGE)
            .executor(Runnable::run)
            .build();

    private record CachedAccount(UserAccount account, long readAtNanos) {}

    /** @param federatedLookup finds federated accounts by pseudonym */
    public ReplicatedAccountStore(Engine engine, Function<String, Optional<UserAccount>> federatedLookup) {
        this.engine = engine;
        this.federatedLookup = federatedLookup;
    }

    @Override
    public Optional<UserAccount> findByUsername(String username) {
        return read(
                "user " + UserAccount.normalize(username),
                () -> engine.accounts().findByUsername(username).filter(this::signsInHere));
    }

    @Override
    public Optional<UserAccount> findBySubject(String subject) {
        return engine.accounts().findByProviderSubject(subject).filter(this::signsInHere);
    }

    @Override
    public boolean signsInHere(UserAccount account) {
        return engine.ledger().memberScope().ownsDepartment(account.access().organisation());
    }

    @Override
    public Optional<UserAccount> findLocal(String personId) {
        return read("person " + personId, () -> engine.accounts().findByPersonId(personId));
    }

    @Override
    public Optional<UserAccount> findByPersonId(String personId) {
        Optional<UserAccount> stored = cached("person " + personId, BRIEFLY).or(() -> findLocal(personId));
        return stored.filter(account -> !account.hasNoUsername())
                .or(() -> federatedLookup.apply(personId))
                .or(() -> stored);
    }

    @Override
    public void recordProviderIdentity(Actor user, UserAccount.Profile claimed) {
        engine.service(IdentityBindingService.class).recordProviderIdentity(user, claimed);
    }

    @Override
    public void linkProvider(String personId, String subject, String pseudonym) {
        engine.service(IdentityBindingService.class).linkProvider(personId, subject, pseudonym);
    }

    @Override
    public List<UserAccount> staff() {
        return engine.accounts().findManagedByAnyMember().stream()
                .filter(account -> account.enabled() && !account.access().isCitizen())
                .toList();
    }

    private Optional<UserAccount> read(String key, Supplier<Optional<UserAccount>> query) {
        Optional<UserAccount> withoutWaiting = switch (engine.availability()) {
            case CATCHING_UP -> cached(key, BRIEFLY);
            case NO_DATABASE -> cached(key, DURING_OUTAGE);
            default -> Optional.empty();
        };
        if (withoutWaiting.isPresent()) {
            return withoutWaiting;
        }
        try {
            Optional<UserAccount> found = query.get();
            found.ifPresentOrElse(
                    account -> recent.put(key, new CachedAccount(account, System.nanoTime())),
                    () -> recent.invalidate(key));
            return found;
        } catch (EngineException unavailable) {
            return Optional.of(cached(key, DURING_OUTAGE).orElseThrow(() -> unavailable));
        }
    }

    private Optional<UserAccount> cached(String key, Duration maxAge) {
        return Optional.ofNullable(recent.getIfPresent(key))
                .filter(entry -> System.nanoTime() - entry.readAtNanos() < maxAge.toNanos())
                .map(CachedAccount::account);
    }
}
