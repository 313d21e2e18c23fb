package org.chancery.ledger.raft.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.consensus.EntryProposal;
import org.chancery.ledger.raft.voter.PeerHeadPoller;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records log key changes in a cluster: forwards the entries to the leader and synchronises the receipts in
 * {@code log.keys} between nodes.
 */
public final class LogKeyCoordinator implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogKeyCoordinator.class);

    private static final String ENTRY_TOPIC = "log-key-entry";
    private static final String HISTORY_TOPIC = "log-key-history";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_INITIAL_SYNCS = 100;

    /** No entry. */
    public static final long NONE = -1;

    private final LogKeyFiles files;
    private final String origin;
    private final VoterSlot slot;
    private final ClusterLogKeyManager keyManager;
    private final Ledger ledger;
    private final ClusterMessaging messaging;
    private final Thread syncThread =
            Thread.ofPlatform().daemon().name("log-keys").unstarted(this::catchUp);

    public LogKeyCoordinator(Path data, String origin, VoterSlot slot, ClusterLogKeyManager keyManager, Ledger ledger) {
        this.files = LogKeyFiles.main(data);
        this.origin = origin;
        this.slot = slot;
        this.keyManager = keyManager;
        this.ledger = ledger;
        this.messaging = slot.rpc();
        messaging.registerHandler(ENTRY_TOPIC, this::handleAppend);
        messaging.registerHandler(HISTORY_TOPIC, this::handleHistory);
    }

    /** Creates a key entry. */
    @FunctionalInterface
    public interface EntryFactory {

        /**
         * @param term the term in which it must reach the log
         * @param conflictIndex index of a different entry with the same id, or {@link #NONE}
         */
        LedgerEntry create(long term, long conflictIndex);
    }

    public ClusterLogKeyManager keyManager() {
        return keyManager;
    }

    /** Starts fetching the key history that this node missed while offline. */
    public void start() {
        syncThread.start();
    }

    /** Synchronises at startup and whenever the log shows that receipts are missing. Offline nodes sync on return. */
    private void catchUp() {
        try {
            boolean complete = false;
            for (long tries = 1; ; tries++) {
                if (!complete && tries <= MAX_INITIAL_SYNCS || lacksReceipts()) {
                    complete = syncHistory();
                }
                TimeUnit.MILLISECONDS.sleep(SYNC_INTERVAL.toMillis());
            }
        } catch (InterruptedException closed) {
            LOG.debug("Closed while synchronising the key history");
        }
    }

    private boolean lacksReceipts() {
        try {
            return !files.history()
                    .events(origin)
                    .containsAll(keyManager.entries().authorizedEvents());
        } catch (LedgerException unavailable) {
            LOG.debug("Cannot determine whether log.keys is complete", unavailable);
            return false;
        }
    }

    @Override
    public void close() {
        syncThread.interrupt();
    }

    /**
     * Waits until this node has caught up with the leader, since a key change needs the current keys and nodes.
     *
     * @throws LedgerException.Unavailable if it does not catch up
     */
    public void awaitCaughtUp() {
        if (!ledger.status().quorum()) { // startup has already waited for a quorum
            throw new LedgerException.Unavailable(
                    "The key was not changed: the log has no leader. A majority must run, including this node. Make sure they"
                            + " do, then repeat the command.");
        }
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (!isCaughtUp()) {
            sleepOrThrow(
                    deadline,
                    "The key was not changed: this node did not catch up within " + CATCH_UP_TIMEOUT.toMinutes()
                            + " min");
        }
    }

    private boolean isCaughtUp() {
        Optional<String> leader = messaging.leader();
        if (leader.filter(slot.id()::equals).isPresent()) {
            return ledger.status().quorum();
        }
        Optional<PeerHeadPoller> heads = slot.requireRunning().peerHeads();
        return leader.filter(id -> heads.filter(known -> known.isResponsive(id)).isPresent())
                .flatMap(id -> heads.flatMap(known -> known.headOf(id)))
                .map(TreeHead::size)
                .filter(size -> ledger.head().size() >= size)
                .isPresent();
    }

    /**
     * Appends a key entry through the leader and waits until this node has it.
     *
     * @return its index
     * @throws LedgerException.Unavailable if the log did not accept it
     */
    public long append(List<KeyEvent> events, EntryFactory entry) {
        long deadline = System.nanoTime() + APPEND_TIMEOUT.toNanos();
        String timeoutMessage = "The entry did not reach this node within " + APPEND_TIMEOUT.toSeconds() + " s";
        long conflictIndex = NONE;
        while (true) {
            try {
                long term = ledger.status().term();
                String leader =
                        messaging.leader().orElseThrow(() -> new LedgerException.NoQuorum("there is no leader"));
                byte[] request = new EntryProposal(term, entry.create(term, conflictIndex))
                        .encode()
                        .toByteArray();
                byte[] response = leader.equals(slot.id())
                        ? handleAppend(request)
                        : messaging.request(leader, ENTRY_TOPIC, request, REQUEST_TIMEOUT);
                long index = ByteBuffer.wrap(response).getLong();
                while (ledger.head().size() <= index) {
                    sleepOrThrow(deadline, timeoutMessage);
                }
                if (keyManager
                        .entries()
                        .authorizedEvents(index, ledger.leaf(index).publicPart())
                        .equals(events)) {
                    return index;
                }
                LOG.error(
                        "Entry {} has the id of a key change but other content: a former leader may be compromised",
                        index);
                conflictIndex = index;
                sleepOrThrow(deadline, timeoutMessage);
            } catch (LedgerException.Unavailable
                    | LedgerException.NoQuorum
                    | LedgerException.StaleTerm
                    | LedgerException.UnknownOutcome failure) {
                sleepOrThrow(
                        deadline,
                        timeoutMessage + ": "
                                + failure.getMessage()); // retries use the same id, so they add only one leaf
            }
        }
    }

    private static void sleepOrThrow(long deadline, String timeoutMessage) {
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
        if (Thread.currentThread().isInterrupted() || System.nanoTime() > deadline) {
            throw new LedgerException.Unavailable(timeoutMessage + ". Repeat the same command.");
        }
    }

    /** Appends a forwarded entry, but only if officers authorised it. */
    private byte[] handleAppend(byte[] request) {
        EntryProposal proposal = EntryProposal.decode(ByteString.copyFrom(request));
        if (keyManager
                .entries()
                .authorizedEvents(ledger.head().size(), proposal.entry().publicPart())
                .isEmpty()) {
            throw new LedgerException.Unavailable("No officer in this node's officers.vkey authorised this entry");
        }
        AppendResult committed = ledger.append(proposal.entry(), proposal.decisionTerm());
        slot.dispatcher().forwardToListener(ledger.leaf(committed.index()));
        return ByteBuffer.allocate(Long.BYTES).putLong(committed.index()).array();
    }

    /** Stores locally issued receipts and sends them to the other nodes. */
    public void publish(KeyHistory receipts) {
        synchronized (this) { // a peer's history may be merged concurrently
            files.writeHistory(files.history().merge(receipts));
        }
        syncHistory();
    }

    /**
     * Exchanges the key history with all other nodes.
     *
     * @return whether all responded and their histories were merged
     */
    private boolean syncHistory() {
        boolean complete = true;
        for (String other : keyManager.peerIds()) {
            try {
                byte[] own = files.history().text().getBytes(StandardCharsets.UTF_8);
                complete &= mergeHistory(messaging.request(other, HISTORY_TOPIC, own, REQUEST_TIMEOUT));
            } catch (LedgerException unreachable) {
                complete = false;
            }
        }
        return complete;
    }

    private byte[] handleHistory(byte[] theirs) {
        mergeHistory(theirs);
        return files.history().text().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Merges a peer's history if every receipt is for an authorised entry of this log.
     *
     * @return false if it could not be merged, or not yet
     */
    private synchronized boolean mergeHistory(byte[] text) {
        try {
            KeyHistory theirs = KeyHistory.parse(new String(text, StandardCharsets.UTF_8));
            KeyHistory own = files.history();
            if (own.events(origin).containsAll(theirs.events(origin))) {
                return true;
            }
            boolean allValid = theirs.receipts().stream().allMatch(receiptValidator());
            if (allValid) {
                files.writeHistory(own.merge(theirs));
            }
            return allValid;
        } catch (MalformedTextException | LedgerException e) {
            LOG.warn("Rejected another node's log.keys: {}", e.getMessage());
            return false;
        }
    }

    private Predicate<String> receiptValidator() {
        KeyEntryIndex entries = keyManager.entries();
        Set<VerifierKey> knownKeys = new HashSet<>();
        for (KeyEvent event : entries.authorizedEvents()) {
            knownKeys.add(event.key());
            if (event instanceof KeyEvent.Added added) {
                knownKeys.add(added.after());
            }
        }
        ReceiptVerifier verifier = new ReceiptVerifier(VerifierTrust.of(List.copyOf(knownKeys)));
        return receipt -> {
            if (!(verifier.verify(receipt.getBytes(StandardCharsets.UTF_8)) instanceof ReceiptVerdict.Valid valid)
                    || valid.index() >= ledger.head().size()) {
                return false;
            }
            byte[] entry = ledger.leaf(valid.index()).publicPart();
            return Arrays.equals(entry, valid.record().getBytes(StandardCharsets.UTF_8))
                    && !entries.authorizedEvents(valid.index(), entry).isEmpty();
        };
    }
}
