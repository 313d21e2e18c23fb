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
 * Tails the main ledger on a background thread, starting each side ledger that an entry adds and verifying each
 * {@linkplain Anchor anchor} against the local copy. Every member thus reports a false anchor written by a compromised
 * leader. A side ledger that cannot start or has no quorum does not block the others.
 */
final class SideFollowing implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SideFollowing.class);
    private static final long PACE_MILLIS = 200;
    private static final int AT_ONCE = 1_000;

    /** Leaves read between progress saves; they are reread after a crash. */
    private static final int READ_AGAIN = 4_096;

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String VOTER = "voter-[1-9]\\d?";

    /** @param founders see {@link Sides#open} */
    private record Added(long leaf, String name, boolean shard, Optional<List<String>> founders) {}

    private final LedgerMember main;
    private final Sides sides;
    private final VoterFolder folder;
    private final Thread thread;
    /** Ledgers not yet started on this voter. */
    private final List<Added> added = new ArrayList<>();
    /** Anchors not yet verified against the local copy. */
    private final Deque<Placed> waiting = new ArrayDeque<>();
    /** Origins of stalled ledgers, so that each is logged once. */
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

    /** Must never be interrupted, which would close files shared with other threads. */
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

    /** Starts over after lost progress. This voter may have voted in any side ledger created so far. */
    private void beginAgain() {
        main.voter().catchUp(main.group(), LeafCopy.noLeaves(), PATIENCE);
        synchronized (this) {
            if (followed.isEmpty()) {
                keep(Followed.from(main.store().size()));
            }
        }
    }

    /**
     * Reads one batch of new entries, so that closing waits for at most one batch.
     *
     * @return whether there were any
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

    /** Saves the progress up to the first pending item, which is reread after a crash. */
    private void keep(Followed now) {
        long first = Stream.concat(
                        waiting.stream().map(Placed::leaf), added.stream().map(Added::leaf))
                .min(Comparator.naturalOrder())
                .orElse(now.next());
        now.upTo(first).write(folder);
        written = now.next();
        followed = Optional.of(now);
    }

    /**
     * Validates the entry first: a leader can write anything, and an invalid group must not stop voters from starting.
     */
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
     * Verifies the queued anchors against the local copies, in order per ledger.
     *
     * @param held origins of ledgers whose copy is behind the next anchor and cannot catch up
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
            return; // already verified by another thread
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

    /** Returns whether this voter would bootstrap a newly added ledger; false after a reset until it has caught up. */
    boolean isOn() {
        return followed.isPresent();
    }

    /** Returns the latest anchor of the log that this member has verified. */
    Optional<Placed> anchor(String log) {
        return followed.map(now -> now.anchors().get(log));
    }

    /** Returns the mismatch found in an anchor of this log, if any. */
    Optional<String> trouble(String log) {
        return Optional.ofNullable(troubles.get(log));
    }

    /** Returns new anchors for the ledgers that have grown and have no unverified anchor. */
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
