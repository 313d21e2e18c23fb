package org.chancery.ledger.raft.voter;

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
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.storage.SideLedgerProgress;
import org.chancery.ledger.raft.storage.SideLedgerProgress.IndexedAnchor;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.chancery.ledger.verify.AnchorVerifier;
import org.chancery.ledger.verify.TransitionParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tails the main ledger on a background thread, starting each side ledger that an entry adds and verifying each
 * {@linkplain SideLedgerAnchor anchor} against the local copy. Every member thus reports a false anchor written by a
 * compromised leader. A side ledger that cannot start or has no quorum does not block the others.
 */
public final class SideLedgerTracker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SideLedgerTracker.class);
    private static final long POLL_INTERVAL_MILLIS = 200;
    private static final int BATCH_SIZE = 1_000;

    /** Leaves read between progress saves; they are reread after a crash. */
    private static final int SAVE_INTERVAL = 4_096;

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);
    private static final String VOTER_PATTERN = "voter-[1-9]\\d?";

    /** @param initialVoters see {@link SideLedgerRegistry#open} */
    private record PendingLedger(long leaf, String name, boolean shard, Optional<List<String>> initialVoters) {}

    private final LedgerReplica main;
    private final SideLedgerRegistry sideLedgers;
    private final VoterDirectory directory;
    private final Thread thread;
    /** Ledgers not yet started on this voter. */
    private final List<PendingLedger> pendingLedgers = new ArrayList<>();
    /** Anchors not yet verified against the local copy. */
    private final Deque<IndexedAnchor> uncheckedAnchors = new ArrayDeque<>();
    /** Origins of stalled ledgers, so that each is logged once. */
    private final Set<String> stalled = ConcurrentHashMap.newKeySet();

    private final Map<String, String> anchorErrors = new ConcurrentHashMap<>();
    private volatile Optional<SideLedgerProgress> progress;
    private long savedIndex;
    private volatile boolean closed;

    SideLedgerTracker(LedgerReplica main, SideLedgerRegistry sideLedgers, VoterDirectory directory) {
        this.main = main;
        this.sideLedgers = sideLedgers;
        this.directory = directory;
        this.progress = SideLedgerProgress.read(directory);
        this.savedIndex = progress.map(SideLedgerProgress::next).orElse(0L);
        this.thread = Thread.ofPlatform().daemon().name("side-ledgers").start(this::run);
    }

    /** Must never be interrupted, which would close files shared with other threads. */
    private void run() {
        while (pause()) {
            try {
                poll();
                sideLedgers.clearBootstrapMarkers();
                sideLedgers.refreshKeys();
            } catch (LedgerException failure) {
                LOG.debug("Side ledger tracking failed; retrying shortly", failure);
            } catch (RuntimeException e) {
                LOG.error("Could not apply the main ledger's side ledger entries; retrying", e);
            }
        }
    }

    private synchronized boolean pause() {
        if (!closed) {
            try {
                wait(POLL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                return false;
            }
        }
        return !closed;
    }

    private void poll() {
        if (progress.isEmpty()) {
            resetProgress();
        }
        Set<String> blocked = new HashSet<>();
        do {
            startPendingLedgers();
            check(blocked);
        } while (readBatch());
    }

    /** Starts over after lost progress. This voter may have voted in any side ledger created so far. */
    private void resetProgress() {
        main.voter().catchUp(main.group(), LeafTransfer.headRequest(), CATCH_UP_TIMEOUT);
        synchronized (this) {
            if (progress.isEmpty()) {
                saveProgress(SideLedgerProgress.initial(main.store().size()));
            }
        }
    }

    /**
     * Reads one batch of new entries, so that closing waits for at most one batch.
     *
     * @return whether there were any
     */
    private synchronized boolean readBatch() {
        long next = progress.orElseThrow().next();
        if (closed || next >= main.store().size()) {
            return false;
        }
        for (byte[] entry : main.store().publicParts(next, next + BATCH_SIZE)) {
            readEntry(next, entry);
            progress = Optional.of(progress.orElseThrow().withNext(++next));
        }
        if (next - savedIndex >= SAVE_INTERVAL) {
            saveProgress(progress.orElseThrow());
        }
        return true;
    }

    private void readEntry(long leaf, byte[] entry) {
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        if (text.contains(SideLedgerService.ADDED)) {
            for (Map<String, Object> ledger : TransitionParser.findByType(SideLedgerService.ADDED, entry)) {
                enqueueLedger(leaf, ledger);
            }
        }
        if (text.contains(SideLedgerAnchor.TYPE)) {
            AnchorVerifier.findAll(entry).forEach(anchor -> uncheckedAnchors.add(new IndexedAnchor(leaf, anchor)));
        }
    }

    /** Saves the progress up to the first pending item, which is reread after a crash. */
    private void saveProgress(SideLedgerProgress now) {
        long first = Stream.concat(
                        uncheckedAnchors.stream().map(IndexedAnchor::leaf),
                        pendingLedgers.stream().map(PendingLedger::leaf))
                .min(Comparator.naturalOrder())
                .orElse(now.next());
        now.withNext(first).write(directory);
        savedIndex = now.next();
        progress = Optional.of(now);
    }

    /**
     * Validates the entry first: a leader can write anything, and an invalid group must not stop voters from starting.
     */
    private void enqueueLedger(long leaf, Map<String, Object> recorded) {
        List<String> initialVoters = recorded.get("voters") instanceof List<?> voters
                ? voters.stream().map(String::valueOf).toList()
                : List.of();
        if (!(recorded.get("name") instanceof String name)
                || !name.matches(SideLedgerService.NAME_PATTERN)
                || sideLedgers.origin(name).equals(main.voter().membership().origin())
                || initialVoters.isEmpty()
                || !initialVoters.stream().allMatch(id -> id.matches(VOTER_PATTERN))
                || Set.copyOf(initialVoters).size() < initialVoters.size()) {
            LOG.error("Ignoring entry {} of the main ledger: it adds an invalid side ledger", leaf);
            return;
        }
        boolean bootstraps = leaf >= progress.orElseThrow().initialSize() && initialVoters.contains(id());
        boolean shard = Boolean.TRUE.equals(recorded.get(SideLedgerService.SHARD));
        pendingLedgers.add(
                new PendingLedger(leaf, name, shard, bootstraps ? Optional.of(initialVoters) : Optional.empty()));
    }

    private synchronized void startPendingLedgers() {
        pendingLedgers.removeIf(this::tryStart);
    }

    private boolean tryStart(PendingLedger one) {
        String log = sideLedgers.origin(one.name());
        try {
            if (one.shard()) {
                sideLedgers.markShard(one.name(), one.leaf());
            }
            sideLedgers.open(main.voter(), one.name(), one.initialVoters());
            if (!progress.orElseThrow().ledgers().contains(one.name())) {
                saveProgress(progress.orElseThrow().withLedgers(Set.of(one.name()))); // before it votes there
            }
            sideLedgers.join(main.voter(), one.name());
            stalled.remove(log);
            return true;
        } catch (IOException | RuntimeException e) {
            if (stalled.add(log)) {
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
     * @param blocked origins of ledgers whose copy is behind the next anchor and cannot catch up
     */
    private void check(Set<String> blocked) {
        for (IndexedAnchor indexed : uncheckedAnchors()) {
            String log = indexed.anchor().log();
            if (closed) {
                return;
            }
            if (!blocked.contains(log) && !check(indexed)) {
                blocked.add(log);
            }
        }
    }

    private synchronized List<IndexedAnchor> uncheckedAnchors() {
        return List.copyOf(uncheckedAnchors);
    }

    private synchronized boolean isStarting(String log) {
        return pendingLedgers.stream()
                .anyMatch(one -> sideLedgers.origin(one.name()).equals(log));
    }

    private boolean check(IndexedAnchor indexed) {
        SideLedgerAnchor anchor = indexed.anchor();
        if (isStarting(anchor.log())) {
            return false;
        }
        Optional<LedgerReplica> side = sideLedgers.replicas().entrySet().stream()
                .filter(known -> sideLedgers.origin(known.getKey()).equals(anchor.log()))
                .map(Map.Entry::getValue)
                .findFirst();
        if (side.isPresent() && side.get().store().size() < anchor.head().size()) {
            try {
                side.get().voter().catchUp(side.get().group(), LeafTransfer.headRequest(), CATCH_UP_TIMEOUT);
            } catch (LedgerException.NoQuorum failure) {
                if (stalled.add(anchor.log())) {
                    LOG.warn(
                            "The anchor of {} cannot be verified yet, so anchoring it is paused;"
                                    + " other ledgers are unaffected: {}",
                            anchor.log(),
                            failure.getMessage());
                }
                return false;
            }
        }
        stalled.remove(anchor.log());
        verifyAnchor(indexed, side.map(LedgerReplica::store));
        return true;
    }

    private synchronized void verifyAnchor(IndexedAnchor indexed, Optional<LogStore> own) {
        if (!uncheckedAnchors.remove(indexed)) {
            return; // already verified by another thread
        }
        TreeHead head = indexed.anchor().head();
        String log = indexed.anchor().log();
        Optional<String> mismatch = own.isEmpty()
                ? Optional.of("there is no such ledger")
                : own.get().size() < head.size()
                        ? Optional.of("it has " + own.get().size() + " entries, not " + head.size())
                        : Optional.of(own.get().root(head.size()))
                                .filter(root -> !root.equals(head.root()))
                                .map(root -> "the root over its first " + head.size() + " entries is " + root + ", not "
                                        + head.root());
        if (mismatch.isEmpty()) {
            progress = Optional.of(progress.orElseThrow().withAnchor(indexed));
            return;
        }
        anchorErrors.put(log, "entry " + indexed.leaf() + " of the main ledger: " + mismatch.get());
        LOG.error(
                "FALSE ANCHOR: entry {} of the main ledger does not match this member's copy of the ledger {}: {}."
                        + " Nothing was changed here. Find out which node wrote that entry, and whether it is"
                        + " compromised; if all other members' copies match the entry, this member's copy is wrong",
                indexed.leaf(),
                log,
                mismatch.get());
    }

    /** Returns whether this voter would bootstrap a newly added ledger; false after a reset until it has caught up. */
    public boolean isInitialized() {
        return progress.isPresent();
    }

    /** Returns the latest anchor of the log that this member has verified. */
    public Optional<IndexedAnchor> latestAnchor(String log) {
        return progress.map(now -> now.anchors().get(log));
    }

    /** Returns the mismatch found in an anchor of this log, if any. */
    public Optional<String> anchorError(String log) {
        return Optional.ofNullable(anchorErrors.get(log));
    }

    /** Returns new anchors for the ledgers that have grown and have no unverified anchor. */
    public List<SideLedgerAnchor> pendingAnchors() {
        try {
            poll();
        } catch (LedgerException failure) {
            LOG.debug("Cannot determine the pending anchors yet", failure);
            return List.of();
        }
        if (closed) {
            return List.of();
        }
        Set<String> unchecked = uncheckedAnchors().stream()
                .map(indexed -> indexed.anchor().log())
                .collect(Collectors.toSet());
        List<SideLedgerAnchor> anchors = new ArrayList<>();
        sideLedgers.replicas().forEach((name, side) -> {
            String log = sideLedgers.origin(name);
            if (!unchecked.contains(log)) {
                nextAnchor(log, side.store()).ifPresent(anchors::add);
            }
        });
        return anchors;
    }

    private Optional<SideLedgerAnchor> nextAnchor(String log, LogStore store) {
        Optional<TreeHead> before =
                latestAnchor(log).map(indexed -> indexed.anchor().head());
        TreeHead now = store.head();
        long recorded = before.map(TreeHead::size).orElse(0L);
        return now.size() > recorded
                ? Optional.of(new SideLedgerAnchor(
                        log, now, recorded == 0 ? List.of() : store.consistencyProof(recorded, now.size())))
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
                progress.ifPresent(this::saveProgress);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException unwritten) {
            LOG.debug("Entries about side ledgers are read again at the next start", unwritten);
        }
    }
}
