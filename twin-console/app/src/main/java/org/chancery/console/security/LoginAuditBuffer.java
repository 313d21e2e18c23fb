package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Entry;
import org.chancery.engine.api.account.LoginService.FederatedAccount;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.PasskeyUse;
import org.chancery.engine.api.account.LoginService.Report;
import org.chancery.engine.api.account.UserAccount;

/**
 * Buffers this node's login events and records them in batches. Logins therefore never wait for a quorum, and failed
 * logins add at most one record of bounded size to the ledger every five flushes. Events that do not fit are only
 * counted, without user or network. Thread-safe.
 */
public final class LoginAuditBuffer {

    static final int FLUSHES_PER_FAILURE_REPORT = 5;

    /** A separate limit, so that invented names cannot displace the accounts under attack. */
    static final int MAX_ACCOUNT_GROUPS = 50;

    static final int MAX_UNKNOWN_USER_GROUPS = 10;
    static final int MAX_PENDING = 10_000;

    /** Prevents one account that signs in and out repeatedly from filling the queue. */
    private static final int MAX_PENDING_PER_USER = 100;

    /** API clients authenticate on every request, so they are recorded only once per interval. */
    private static final Duration API_LOGIN_INTERVAL = Duration.ofHours(1);

    private final Consumer<Report> recorder;
    private final String node;
    private final Clock clock;
    private final Deque<PendingEntry> pending = new ArrayDeque<>();
    private final Map<String, Integer> pendingByUser = new HashMap<>();
    private final Map<GroupKey, Entry> aggregated = new LinkedHashMap<>();
    private final SlidingWindowCounter apiClients = new SlidingWindowCounter(1, API_LOGIN_INTERVAL, MAX_PENDING);

    /** A report that was sent but is not known to be recorded; it is resent unchanged. */
    private Optional<Report> unconfirmed = Optional.empty();

    private int flushCount;

    private record PendingEntry(Entry entry, Optional<PasskeyUse> use, Optional<FederatedAccount> federatedAccount) {}

    private record GroupKey(AuthMethod method, Outcome outcome, String person, String network) {}

    /** @param recorder see {@link LoginService#record} */
    LoginAuditBuffer(Consumer<Report> recorder, String node, Clock clock) {
        this.recorder = recorder;
        this.node = node;
        this.clock = clock;
    }

    /** @param use the passkey use, if any */
    void recordLogin(CurrentUser person, String network, UUID login, Optional<PasskeyUse> use) {
        UserAccount account = person.account();
        Entry entry = new Entry(
                clock.instant(),
                person.loginMethod(),
                Outcome.SIGNED_IN,
                account.personId(),
                network,
                login.toString(),
                1);
        Optional<FederatedAccount> federated = FederatedAccounts.isFederated(person)
                ? Optional.of(new FederatedAccount(account.personId(), FederatedAccounts.toJson(account)))
                : Optional.empty();
        add(new PendingEntry(entry, use, federated));
    }

    /** Records an API login, at most once an hour per account and network. */
    synchronized void recordApiCall(String person, String network) {
        Instant now = clock.instant();
        String caller = person + " " + network;
        if (apiClients.retryAfter(caller, now).isEmpty()) {
            apiClients.increment(caller, now);
            add(new Entry(now, AuthMethod.PROGRAM, Outcome.SIGNED_IN, person, network, "", 1));
        }
    }

    void recordLogout(LoginSessionRegistry.ActiveLogin session, Outcome outcome) {
        add(new Entry(
                clock.instant(),
                session.way(),
                outcome,
                session.person(),
                session.network(),
                session.login().toString(),
                1));
    }

    /**
     * @param person the targeted account's pseudonym, or empty; the typed name is never stored, as it may be a password
     */
    synchronized void recordFailure(AuthMethod method, Outcome outcome, String person, String network) {
        countWithinBounds(new GroupKey(method, outcome, person, network));
    }

    private void countWithinBounds(GroupKey key) {
        String person = key.person();
        long lines = aggregated.keySet().stream()
                .filter(other -> other.person().isEmpty() == person.isEmpty())
                .count();
        boolean fits = aggregated.containsKey(key)
                || lines < (person.isEmpty() ? MAX_UNKNOWN_USER_GROUPS : MAX_ACCOUNT_GROUPS);
        count(fits ? key : new GroupKey(key.method(), key.outcome(), "", ""));
    }

    private void add(Entry entry) {
        add(new PendingEntry(entry, Optional.empty(), Optional.empty()));
    }

    private synchronized void add(PendingEntry line) {
        Entry entry = line.entry();
        if (pendingByUser.getOrDefault(entry.person(), 0) >= MAX_PENDING_PER_USER) {
            countWithinBounds(new GroupKey(entry.method(), entry.outcome(), entry.person(), ""));
        } else if (pending.size() < MAX_PENDING) {
            pending.add(line);
            pendingByUser.merge(entry.person(), 1, Integer::sum);
        } else {
            count(new GroupKey(entry.method(), entry.outcome(), "", ""));
        }
    }

    private void count(GroupKey key) {
        Optional<Entry> before = Optional.ofNullable(aggregated.get(key));
        Instant first = before.map(Entry::at).orElseGet(clock::instant);
        long times = before.map(Entry::times).orElse(0L) + 1;
        aggregated.put(key, new Entry(first, key.method(), key.outcome(), key.person(), key.network(), "", times));
    }

    /** Returns the number of entries not yet known to be recorded. */
    public synchronized int pendingCount() {
        return pending.size()
                + aggregated.size()
                + unconfirmed.map(report -> report.entries().size()).orElse(0);
    }

    /** Returns the federated account of a user whose login is still pending on this node. */
    synchronized Optional<String> findFederatedAccount(String person) {
        return pending.reversed().stream()
                .flatMap(line -> line.federatedAccount().stream())
                .filter(federated -> federated.person().equals(person))
                .map(FederatedAccount::account)
                .findFirst();
    }

    /**
     * Writes one record if any entries are due. Must not be called concurrently.
     *
     * @param stopping whether the node is stopping, in which case failures are also due
     * @throws EngineException if recording fails; nothing is lost, and the next flush retries
     */
    void flush(boolean stopping) {
        nextReport(stopping).ifPresent(report -> {
            recorder.accept(report);
            synchronized (this) {
                unconfirmed = Optional.empty();
            }
        });
    }

    private synchronized Optional<Report> nextReport(boolean stopping) {
        if (unconfirmed.isPresent()) {
            return unconfirmed;
        }
        List<Entry> entries = new ArrayList<>();
        flushCount = (flushCount + 1) % FLUSHES_PER_FAILURE_REPORT;
        if (stopping || flushCount == 0) {
            entries.addAll(aggregated.values());
            aggregated.clear();
        }
        List<PasskeyUse> uses = new ArrayList<>();
        List<FederatedAccount> federatedAccounts = new ArrayList<>();
        while (!pending.isEmpty() && entries.size() < LoginService.MAX_BATCH_SIZE) {
            PendingEntry line = pending.remove();
            pendingByUser.computeIfPresent(line.entry().person(), (person, lines) -> lines == 1 ? null : lines - 1);
            entries.add(line.entry());
            line.use().ifPresent(uses::add);
            line.federatedAccount().ifPresent(federatedAccounts::add);
        }
        if (!entries.isEmpty()) {
            unconfirmed = Optional.of(new Report(UUID.randomUUID().toString(), node, entries, uses, federatedAccounts));
        }
        return unconfirmed;
    }
}
