package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.Followed.Placed;
import org.chancery.ledger.verify.Transitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the main ledger behind the one who applies it, on a thread of its own: begins each side ledger that an entry adds,
 * and holds each {@linkplain Anchor anchor} against this voter's own copy. So a leader in other hands can write what it
 * likes there, and every other member says so. A side ledger that cannot begin, or has no quorum, keeps no other one.
 */
final class SideFollowing implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SideFollowing.class);
    private static final long PACE_MILLIS = 200;
    private static final int AT_ONCE = 1_000;

    /** Leaves that may be read again after a crash: the file need not be written for each. */
    private static final int READ_AGAIN = 4_096;

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String VOTER = "voter-[1-9]\\d?";

    /** @param founders see {@link Sides#open} */
    private record Added(long leaf, String name, boolean shard, Optional<List<String>> founders) {}

    private final LedgerMember main;
    private final Sides sides;
    private final VoterFolder folder;
    private final Thread thread;
    /** Ledgers that have yet to begin here. */
    private final List<Added> added = new ArrayList<>();
    /** Anchors that were not held against this voter's copy yet. */
    private final Deque<Placed> waiting = new ArrayDeque<>();
    /** Ledgers that cannot go on at present, as logs; each is told of once. */
    private final Set<String> stuck = ConcurrentHashMap.newKeySet();

    private final Map<String, String> troubles = new ConcurrentHashMap<>();
    private volatile Optional<Followed> followed;
    private long written;
    private volatile boolean closed;

    SideFollowing(LedgerMember main, Sides sides, VoterFolder folder) {
        this.main = main;
        this.sides = sides;
        this.folder = folder;
        this.followed = Followed.read(folder);
        this.written = followed.map(Followed::next).orElse(0L);
        this.thread = Thread.ofPlatform().daemon().name("side-ledgers").start(this::run);
    }

    /** Never interrupted: it reads files, which an interruption would close under everybody. */
    private void run() {
        while (pause()) {
            try {
                turn();
                sides.founded();
                sides.followKeys();
            } catch (LedgerException notNow) {
                LOG.debug("Side ledger tracking failed; retrying shortly", notNow);
            } catch (RuntimeException e) {
                LOG.error("Could not apply the main ledger's side ledger entries; retrying", e);
            }
        }
    }

    private synchronized boolean pause() {
        if (!closed) {
            try {
                wait(PACE_MILLIS);
            } catch (InterruptedException e) {
                return false;
            }
        }
        return !closed;
    }

    private void turn() {
        if (followed.isEmpty()) {
            beginAgain();
        }
        Set<String> held = new HashSet<>();
        do {
            begin();
            check(held);
        } while (read());
    }

    /** What the main ledger holds by now may have had this voter's votes before it lost them. */
    private void beginAgain() {
        main.voter().catchUp(main.group(), LeafCopy.noLeaves(), PATIENCE);
        synchronized (this) {
            if (followed.isEmpty()) {
                keep(Followed.from(main.store().size()));
            }
        }
    }

    /**
     * Reads some of what has come since. The rest is another call's: who closes this waits for one.
     *
     * @return whether there was anything
     */
    private synchronized boolean read() {
        long next = followed.orElseThrow().next();
        if (closed || next >= main.store().size()) {
            return false;
        }
        for (byte[] entry : main.store().publicParts(next, next + AT_ONCE)) {
            read(next, entry);
            followed = Optional.of(followed.orElseThrow().upTo(++next));
        }
        if (next - written >= READ_AGAIN) {
            keep(followed.orElseThrow());
        }
        return true;
    }

    private void read(long leaf, byte[] entry) {
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        if (text.contains(SideLedgers.ADDED)) {
            for (Map<String, Object> ledger : Transitions.of(SideLedgers.ADDED, entry)) {
                add(leaf, ledger);
            }
        }
        if (text.contains(Anchor.TYPE)) {
            Anchor.in(entry).forEach(anchor -> waiting.add(new Placed(leaf, anchor)));
        }
    }

    /** What still waits is read again after a crash. */
    private void keep(Followed now) {
        long first = Stream.concat(
                        waiting.stream().map(Placed::leaf), added.stream().map(Added::leaf))
                .min(Comparator.naturalOrder())
                .orElse(now.next());
        now.upTo(first).write(folder);
        written = now.next();
        followed = Optional.of(now);
    }

    /** Whoever leads can write anything: what no Raft group could begin with must not keep voters from starting. */
    private void add(long leaf, Map<String, Object> told) {
        List<String> founders = told.get("voters") instanceof List<?> voters
                ? voters.stream().map(String::valueOf).toList()
                : List.of();
        if (!(told.get("name") instanceof String name)
                || !name.matches(SideLedgers.NAME)
                || sides.origin(name).equals(main.voter().membership().origin())
                || founders.isEmpty()
                || !founders.stream().allMatch(id -> id.matches(VOTER))
                || Set.copyOf(founders).size() < founders.size()) {
            LOG.error("Ignoring entry {} of the main ledger: it adds an invalid side ledger", leaf);
            return;
        }
        boolean founds = leaf >= followed.orElseThrow().before() && founders.contains(id());
        boolean shard = Boolean.TRUE.equals(told.get(SideLedgers.SHARD));
        added.add(new Added(leaf, name, shard, founds ? Optional.of(founders) : Optional.empty()));
    }

    private synchronized void begin() {
        added.removeIf(this::begin);
    }

    private boolean begin(Added one) {
        String log = sides.origin(one.name());
        try {
            if (one.shard()) {
                sides.markShard(one.name(), one.leaf());
            }
            sides.open(main.voter(), one.name(), one.founders());
            if (!followed.orElseThrow().ledgers().contains(one.name())) {
                keep(followed.orElseThrow().keeping(Set.of(one.name()))); // before it votes there
            }
            sides.join(main.voter(), one.name());
            stuck.remove(log);
            return true;
        } catch (IOException | RuntimeException e) {
            if (stuck.add(log)) {
                LOG.warn("{} cannot start the ledger {} yet; retrying, other ledgers are unaffected", id(), log, e);
            }
            return false;
        }
    }

    private String id() {
        return main.voter().id();
    }

    /**
     * Holds all anchors that wait against this voter's copies, those of each ledger in their order.
     *
     * @param held ledgers, as logs, whose copy does not reach its next anchor, and whose group cannot say how far it is
     */
    private void check(Set<String> held) {
        for (Placed placed : waiting()) {
            String log = placed.anchor().log();
            if (closed) {
                return;
            }
            if (!held.contains(log) && !check(placed)) {
                held.add(log);
            }
        }
    }

    private synchronized List<Placed> waiting() {
        return List.copyOf(waiting);
    }

    private synchronized boolean begins(String log) {
        return added.stream().anyMatch(one -> sides.origin(one.name()).equals(log));
    }

    private boolean check(Placed placed) {
        Anchor anchor = placed.anchor();
        if (begins(anchor.log())) {
            return false;
        }
        Optional<LedgerMember> side = sides.members().entrySet().stream()
                .filter(known -> sides.origin(known.getKey()).equals(anchor.log()))
                .map(Map.Entry::getValue)
                .findFirst();
        if (side.isPresent() && side.get().store().size() < anchor.head().size()) {
            try {
                side.get().voter().catchUp(side.get().group(), LeafCopy.noLeaves(), PATIENCE);
            } catch (LedgerException.NoQuorum notNow) {
                if (stuck.add(anchor.log())) {
                    LOG.warn(
                            "The anchor of {} cannot be verified yet, so anchoring it is paused;"
                                    + " other ledgers are unaffected: {}",
                            anchor.log(),
                            notNow.getMessage());
                }
                return false;
            }
        }
        stuck.remove(anchor.log());
        settle(placed, side.map(LedgerMember::store));
        return true;
    }

    private synchronized void settle(Placed placed, Optional<LogStore> own) {
        if (!waiting.remove(placed)) {
            return; // by somebody else, a moment ago
        }
        Head head = placed.anchor().head();
        String log = placed.anchor().log();
        Optional<String> wrong = own.isEmpty()
                ? Optional.of("there is no such ledger")
                : own.get().size() < head.size()
                        ? Optional.of("it has " + own.get().size() + " entries, not " + head.size())
                        : Optional.of(own.get().root(head.size()))
                                .filter(root -> !root.equals(head.root()))
                                .map(root -> "the root over its first " + head.size() + " entries is " + root + ", not "
                                        + head.root());
        if (wrong.isEmpty()) {
            followed = Optional.of(followed.orElseThrow().with(placed));
            return;
        }
        troubles.put(log, "entry " + placed.leaf() + " of the main ledger: " + wrong.get());
        LOG.error(
                "FALSE ANCHOR: entry {} of the main ledger does not match this member's copy of the ledger {}: {}."
                        + " Nothing was changed here. Find out which node wrote that entry, and whether it is"
                        + " compromised; if all other members' copies match the entry, this member's copy is wrong",
                placed.leaf(),
                log,
                wrong.get());
    }

    /** Whether this voter would found a ledger that is added now; one that only began again does once it knows how far. */
    boolean isOn() {
        return followed.isPresent();
    }

    /** The newest anchor of a log that this member found to be right. */
    Optional<Placed> anchor(String log) {
        return followed.map(now -> now.anchors().get(log));
    }

    /** What was wrong with an anchor of this log. */
    Optional<String> trouble(String log) {
        return Optional.ofNullable(troubles.get(log));
    }

    /** What the main ledger does not tell yet, of ledgers of which this voter knows what it told last. */
    List<Anchor> due() {
        try {
            turn();
        } catch (LedgerException notNow) {
            LOG.debug("Cannot determine the pending anchors yet", notNow);
            return List.of();
        }
        if (closed) {
            return List.of();
        }
        Set<String> unchecked =
                waiting().stream().map(placed -> placed.anchor().log()).collect(Collectors.toSet());
        List<Anchor> due = new ArrayList<>();
        sides.members().forEach((name, side) -> {
            String log = sides.origin(name);
            if (!unchecked.contains(log)) {
                due(log, side.store()).ifPresent(due::add);
            }
        });
        return due;
    }

    private Optional<Anchor> due(String log, LogStore store) {
        Optional<Head> before = anchor(log).map(placed -> placed.anchor().head());
        Head now = store.head();
        long told = before.map(Head::size).orElse(0L);
        return now.size() > told
                ? Optional.of(new Anchor(log, now, told == 0 ? List.of() : store.consistencyProof(told, now.size())))
                : Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            notifyAll();
        }
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
            synchronized (this) {
                followed.ifPresent(this::keep);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException unwritten) {
            LOG.debug("Entries about side ledgers are read again at the next start", unwritten);
        }
    }
}
