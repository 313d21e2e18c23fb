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
 * Gathers what happens at this node's doors, and has it recorded round by round. So nobody who signs in waits for a
 * quorum, and nobody who fails to can make the ledger grow faster than by one record of bounded size in five rounds: what
 * does not fit is counted, without who and from where. Safe for use by many threads.
 */
public final class LoginJournal {

    static final int ROUNDS_OF_FAILURES = 5;

    /** Apart, so that made-up names do not crowd out the accounts that are attacked. */
    static final int LINES_OF_ACCOUNTS = 50;

    static final int LINES_OF_STRANGERS = 10;
    static final int MOST_WAITING = 10_000;

    /** So that one account which comes and goes without end does not fill the queue for all. */
    private static final int MOST_OF_ONE = 100;

    /** A program says its password with each call. */
    private static final Duration PROGRAMS_VISIT = Duration.ofHours(1);

    private final Consumer<Report> recorder;
    private final String node;
    private final Clock clock;
    private final Deque<Line> waiting = new ArrayDeque<>();
    private final Map<String, Integer> waitingOf = new HashMap<>();
    private final Map<Alike, Entry> counted = new LinkedHashMap<>();
    private final Tally programs = new Tally(1, PROGRAMS_VISIT, MOST_WAITING);

    /** Told and not known to be recorded: it is told again as it is. */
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

    /** @param use of the passkey with which they came */
    void came(SignedIn person, String network, UUID login, Optional<Use> use) {
        Account account = person.account();
        Entry entry = new Entry(
                clock.instant(), person.way(), Outcome.SIGNED_IN, account.personId(), network, login.toString(), 1);
        Optional<Guest> guest = person.isGuest()
                ? Optional.of(new Guest(account.personId(), Guests.written(account)))
                : Optional.empty();
        add(new Line(entry, use, guest));
    }

    /** Once an hour for each account and network. */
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

    /** @param person whose account was meant, empty if none: what was typed is never kept, it may be a password */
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

    /** Lines that this node has yet to see recorded. */
    public synchronized int waiting() {
        return waiting.size()
                + counted.size()
                + doubtful.map(report -> report.entries().size()).orElse(0);
    }

    /** What the provider said of somebody who signed in here a moment ago. */
    synchronized Optional<String> guest(String person) {
        return waiting.reversed().stream()
                .flatMap(line -> line.guest().stream())
                .filter(guest -> guest.person().equals(person))
                .map(Guest::account)
                .findFirst();
    }

    /**
     * Has one record made, if anything is due. For one thread at a time.
     *
     * @param last whether the node stops, so that failures are due too
     * @throws EngineException if it was not; nothing is lost, the next round tries again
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
