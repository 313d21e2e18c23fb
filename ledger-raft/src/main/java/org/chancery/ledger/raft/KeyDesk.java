package org.chancery.ledger.raft;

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
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Head;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Trust;
import org.chancery.ledger.verify.Verdict;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records log key changes in a cluster: forwards the entries to the leader and synchronises the receipts in
 * {@code log.keys} between nodes.
 */
final class KeyDesk implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeyDesk.class);

    private static final String ENTRY = "log-key-entry";
    private static final String HISTORY = "log-key-history";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration APPENDING = Duration.ofSeconds(30);
    private static final Duration CATCHING_UP = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final int TRIES = 100;

    /** No entry. */
    static final long NONE = -1;

    private final KeyFiles files;
    private final String origin;
    private final VoterSlot slot;
    private final KeySuccession succession;
    private final Ledger ledger;
    private final Members members;
    private final Thread catchingUp =
            Thread.ofPlatform().daemon().name("log-keys").unstarted(this::catchUp);

    KeyDesk(Path data, String origin, VoterSlot slot, KeySuccession succession, Ledger ledger) {
        this.files = KeyFiles.main(data);
        this.origin = origin;
        this.slot = slot;
        this.succession = succession;
        this.ledger = ledger;
        this.members = slot.questions();
        members.answer(ENTRY, this::append);
        members.answer(HISTORY, this::exchanged);
    }

    /** Creates a key entry. */
    @FunctionalInterface
    interface Draft {

        /**
         * @param term the term in which it must reach the log
         * @param refused index of a different entry with the same id, or {@link #NONE}
         */
        Entry in(long term, long refused);
    }

    KeySuccession succession() {
        return succession;
    }

    /** Starts fetching the key history that this node missed while offline. */
    void start() {
        catchingUp.start();
    }

    /** Synchronises at startup and whenever the log shows that receipts are missing. Offline nodes sync on return. */
    private void catchUp() {
        try {
            boolean whole = false;
            for (long tries = 1; ; tries++) {
                if (!whole && tries <= TRIES || lacksReceipts()) {
                    whole = exchange();
                }
                TimeUnit.MILLISECONDS.sleep(AGAIN.toMillis());
            }
        } catch (InterruptedException closed) {
            LOG.debug("Closed while synchronising the key history");
        }
    }

    private boolean lacksReceipts() {
        try {
            return !files.history()
                    .events(origin)
                    .containsAll(succession.entries().ordered());
        } catch (LedgerException notNow) {
            LOG.debug("Cannot determine whether log.keys is complete", notNow);
            return false;
        }
    }

    @Override
    public void close() {
        catchingUp.interrupt();
    }

    /**
     * Waits until this node has caught up with the leader, since a key change needs the current keys and nodes.
     *
     * @throws LedgerException.Unavailable if it does not catch up
     */
    void awaitAbreast() {
        if (!ledger.status().quorum()) { // startup has already waited for a quorum
            throw new LedgerException.Unavailable(
                    "The key was not changed: the log has no leader. A majority must run, including this node. Make sure they"
                            + " do, then repeat the command.",
                    null);
        }
        long end = System.nanoTime() + CATCHING_UP.toNanos();
        while (!isAbreast()) {
            rest(end, "The key was not changed: this node did not catch up within " + CATCHING_UP.toMinutes() + " min");
        }
    }

    private boolean isAbreast() {
        Optional<String> leader = members.leader();
        if (leader.filter(slot.id()::equals).isPresent()) {
            return ledger.status().quorum();
        }
        Optional<PeerHeads> heads = slot.required().others();
        return leader.filter(id -> heads.filter(known -> known.answers(id)).isPresent())
                .flatMap(id -> heads.flatMap(known -> known.of(id)))
                .map(Head::size)
                .filter(size -> ledger.head().size() >= size)
                .isPresent();
    }

    /**
     * Appends a key entry through the leader and waits until this node has it.
     *
     * @return its index
     * @throws LedgerException.Unavailable if the log did not accept it
     */
    long append(List<KeyEvent> events, Draft entry) {
        long end = System.nanoTime() + APPENDING.toNanos();
        String late = "The entry did not reach this node within " + APPENDING.toSeconds() + " s";
        long refused = NONE;
        while (true) {
            try {
                long term = ledger.status().term();
                String leader = members.leader().orElseThrow(() -> new LedgerException.NoQuorum("there is no leader"));
                byte[] question =
                        new Proposal(term, entry.in(term, refused)).encode().toByteArray();
                byte[] answer =
                        leader.equals(slot.id()) ? append(question) : members.ask(leader, ENTRY, question, PATIENCE);
                long index = ByteBuffer.wrap(answer).getLong();
                while (ledger.head().size() <= index) {
                    rest(end, late);
                }
                if (succession
                        .entries()
                        .ordered(index, ledger.leaf(index).publicPart())
                        .equals(events)) {
                    return index;
                }
                LOG.error(
                        "Entry {} has the id of a key change but other content: a former leader may be compromised",
                        index);
                refused = index;
                rest(end, late);
            } catch (LedgerException.Unavailable
                    | LedgerException.NoQuorum
                    | LedgerException.StaleTerm
                    | LedgerException.UnknownOutcome notYet) {
                rest(end, late + ": " + notYet.getMessage()); // retries use the same id, so they add only one leaf
            }
        }
    }

    private static void rest(long end, String late) {
        LockSupport.parkNanos(PAUSE.toNanos());
        if (Thread.currentThread().isInterrupted() || System.nanoTime() > end) {
            throw new LedgerException.Unavailable(late + ". Repeat the same command.", null);
        }
    }

    /** Appends a forwarded entry, but only if officers authorised it. */
    private byte[] append(byte[] question) {
        Proposal asked = Proposal.decode(ByteString.copyFrom(question));
        if (succession
                .entries()
                .ordered(ledger.head().size(), asked.entry().publicPart())
                .isEmpty()) {
            throw new LedgerException.Unavailable("No officer in this node's officers.vkey authorised this entry", null);
        }
        Committed committed = ledger.append(asked.entry(), asked.decidedIn());
        slot.delivery().passOn(ledger.leaf(committed.index()));
        return ByteBuffer.allocate(Long.BYTES).putLong(committed.index()).array();
    }

    /** Stores locally issued receipts and sends them to the other nodes. */
    void tell(KeyHistory receipts) {
        synchronized (this) { // a peer's history may be merged concurrently
            files.history(files.history().and(receipts));
        }
        exchange();
    }

    /**
     * Exchanges the key history with all other nodes.
     *
     * @return whether all responded and their histories were merged
     */
    private boolean exchange() {
        boolean whole = true;
        for (String other : succession.others()) {
            try {
                byte[] own = files.history().text().getBytes(StandardCharsets.UTF_8);
                whole &= isLearnt(members.ask(other, HISTORY, own, PATIENCE));
            } catch (LedgerException away) {
                whole = false;
            }
        }
        return whole;
    }

    private byte[] exchanged(byte[] theirs) {
        isLearnt(theirs);
        return files.history().text().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Merges a peer's history if every receipt is for an authorised entry of this log.
     *
     * @return false if it could not be merged, or not yet
     */
    private synchronized boolean isLearnt(byte[] text) {
        try {
            KeyHistory theirs = KeyHistory.parse(new String(text, StandardCharsets.UTF_8));
            KeyHistory own = files.history();
            if (own.events(origin).containsAll(theirs.events(origin))) {
                return true;
            }
            boolean ours = theirs.receipts().stream().allMatch(isOurs());
            if (ours) {
                files.history(own.and(theirs));
            }
            return ours;
        } catch (MalformedTextException | LedgerException e) {
            LOG.warn("Rejected another node's log.keys: {}", e.getMessage());
            return false;
        }
    }

    private Predicate<String> isOurs() {
        KeyEntries entries = succession.entries();
        Set<VerifierKey> named = new HashSet<>();
        for (KeyEvent event : entries.ordered()) {
            named.add(event.key());
            if (event instanceof KeyEvent.Added added) {
                named.add(added.after());
            }
        }
        ReceiptVerifier verifier = new ReceiptVerifier(Trust.in(List.copyOf(named)));
        return receipt -> {
            if (!(verifier.verify(receipt.getBytes(StandardCharsets.UTF_8)) instanceof Verdict.Valid valid)
                    || valid.index() >= ledger.head().size()) {
                return false;
            }
            byte[] entry = ledger.leaf(valid.index()).publicPart();
            return Arrays.equals(entry, valid.record().getBytes(StandardCharsets.UTF_8))
                    && !entries.ordered(valid.index(), entry).isEmpty();
        };
    }
}
