package org.chancery.console.access;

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
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.Logins.Entry;
import org.chancery.engine.Logins.Guest;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.Logins.Use;
import org.chancery.engine.Logins.Way;

/**
 * Buffers this node's login events and records them in batches. Logins therefore never wait for a quorum, and failed
 * logins add at most one record of bounded size to the ledger every five flushes. Events that do not fit are only
 * counted, without user or network. Thread-safe.
 */
public final class LoginJournal {

    static final int ROUNDS_OF_FAILURES = 5;

    /** A separate limit, so that invented names cannot displace the accounts under attack. */
    static final int LINES_OF_ACCOUNTS = 50;

    static final int LINES_OF_STRANGERS = 10;
    static final int MOST_WAITING = 10_000;

    /** Prevents one account that signs in and out repeatedly from filling the queue. */
    private static final int MOST_OF_ONE = 100;

    /** API clients authenticate on every request, so they are recorded only once per interval. */
    private static final Duration PROGRAMS_VISIT = Duration.ofHours(1);

    private final Consumer<Report> recorder;
    private final String node;
    private final Clock clock;
    private final Deque<Line> waiting = new ArrayDeque<>();
    private final Map<String, Integer> waitingOf = new HashMap<>();
    private final Map<Alike, Entry> counted = new LinkedHashMap<>();
    private final Tally programs = new Tally(1, PROGRAMS_VISIT, MOST_WAITING);

    /** A report that was sent but is not known to be recorded; it is resent unchanged. */
    private Optional<Report> doubtful = Optional.empty();

    private int rounds;

    private record Line(Entry entry, Optional<Use> use, Optional<Guest> guest) {}

    private record Alike(Way way, Outcome outcome, String person, String network) {}

    /** @param recorder see {@link Logins#note} */
    LoginJournal(Consumer<Report> recorder, String node, Clock clock) {
        this.recorder = recorder;
        this.node = node;
        this.clock = clock;
    }

    /** @param use the passkey use, if any */
    void came(SignedIn person, String network, UUID login, Optional<Use> use) {
        Account account = person.account();
        Entry entry = new Entry(
                clock.instant(), person.way(), Outcome.SIGNED_IN, account.personId(), network, login.toString(), 1);
        Optional<Guest> guest = person.isGuest()
                ? Optional.of(new Guest(account.personId(), Guests.written(account)))
                : Optional.empty();
        add(new Line(entry, use, guest));
    }

    /** Records an API login, at most once an hour per account and network. */
    synchronized void called(String person, String network) {
        Instant now = clock.instant();
        String caller = person + " " + network;
        if (programs.wait(caller, now).isEmpty()) {
            programs.count(caller, now);
            add(new Entry(now, Way.PROGRAM, Outcome.SIGNED_IN, person, network, "", 1));
        }
    }

    void ended(OpenLogins.Open session, Outcome how) {
        add(new Entry(
                clock.instant(),
                session.way(),
                how,
                session.person(),
                session.network(),
                session.login().toString(),
                1));
    }

    /**
     * @param person the targeted account's pseudonym, or empty; the typed name is never stored, as it may be a password
     */
    synchronized void failed(Way way, Outcome how, String person, String network) {
        countWithinBounds(new Alike(way, how, person, network));
    }

    private void countWithinBounds(Alike alike) {
        String person = alike.person();
        long lines = counted.keySet().stream()
                .filter(other -> other.person().isEmpty() == person.isEmpty())
                .count();
        boolean fits =
                counted.containsKey(alike) || lines < (person.isEmpty() ? LINES_OF_STRANGERS : LINES_OF_ACCOUNTS);
        count(fits ? alike : new Alike(alike.way(), alike.outcome(), "", ""));
    }

    private void add(Entry entry) {
        add(new Line(entry, Optional.empty(), Optional.empty()));
    }

    private synchronized void add(Line line) {
        Entry entry = line.entry();
        if (waitingOf.getOrDefault(entry.person(), 0) >= MOST_OF_ONE) {
            countWithinBounds(new Alike(entry.way(), entry.outcome(), entry.person(), ""));
        } else if (waiting.size() < MOST_WAITING) {
            waiting.add(line);
            waitingOf.merge(entry.person(), 1, Integer::sum);
        } else {
            count(new Alike(entry.way(), entry.outcome(), "", ""));
        }
    }

    private void count(Alike alike) {
        Optional<Entry> before = Optional.ofNullable(counted.get(alike));
        Instant first = before.map(Entry::at).orElseGet(clock::instant);
        long times = before.map(Entry::times).orElse(0L) + 1;
        counted.put(alike, new Entry(first, alike.way(), alike.outcome(), alike.person(), alike.network(), "", times));
    }

    /** Returns the number of entries not yet known to be recorded. */
    public synchronized int waiting() {
        return waiting.size()
                + counted.size()
                + doubtful.map(report -> report.entries().size()).orElse(0);
    }

    /** Returns the federated account of a user whose login is still pending on this node. */
    synchronized Optional<String> guest(String person) {
        return waiting.reversed().stream()
                .flatMap(line -> line.guest().stream())
                .filter(guest -> guest.person().equals(person))
                .map(Guest::account)
                .findFirst();
    }

    /**
     * Writes one record if any entries are due. Must not be called concurrently.
     *
     * @param last whether the node is stopping, in which case failures are also due
     * @throws EngineException if recording fails; nothing is lost, and the next flush retries
     */
    void round(boolean last) {
        due(last).ifPresent(report -> {
            recorder.accept(report);
            synchronized (this) {
                doubtful = Optional.empty();
            }
        });
    }

    private synchronized Optional<Report> due(boolean last) {
        if (doubtful.isPresent()) {
            return doubtful;
        }
        List<Entry> entries = new ArrayList<>();
        rounds = (rounds + 1) % ROUNDS_OF_FAILURES;
        if (last || rounds == 0) {
            entries.addAll(counted.values());
            counted.clear();
        }
        List<Use> uses = new ArrayList<>();
        List<Guest> guests = new ArrayList<>();
        while (!waiting.isEmpty() && entries.size() < Logins.MOST_AT_ONCE) {
            Line line = waiting.remove();
            waitingOf.computeIfPresent(line.entry().person(), (person, lines) -> lines == 1 ? null : lines - 1);
            entries.add(line.entry());
            line.use().ifPresent(uses::add);
            line.guest().ifPresent(guests::add);
        }
        if (!entries.isEmpty()) {
            doubtful = Optional.of(new Report(UUID.randomUUID().toString(), node, entries, uses, guests));
        }
        return doubtful;
    }
}
