package org.chancery.ledger.node;

import java.util.Set;
import java.util.SortedMap;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.raft.group.LocalVoterGroup;

/**
 * A running ledger node. Outside a cluster, all voters of the Raft group run in this process, each with its own
 * directory. Such a group survives a process crash at any moment, but not the loss of the disk.
 *
 * <p>In that mode {@code voter-1} serves the engine and leads whenever it can; the others only replicate the log. All
 * listen on the loopback interface only. Stopping two of three voters loses the quorum; starting them again restores it
 * without a process restart.
 *
 * <p>Thread-safe.
 */
public final class LedgerNode implements AutoCloseable {

    private final LocalVoterGroup group;

    private LedgerNode(LocalVoterGroup group) {
        this.group = group;
    }

    /**
     * Starts the voters, creating their directories and keys on first use, and waits up to 30 seconds until
     * {@code voter-1} can append.
     *
     * @throws LedgerException.DamagedStore if the store of {@code voter-1} or of a majority is damaged; any other
     *     damaged voter just stays out of the group ({@link LedgerStatus.Peer#failure})
     * @throws LedgerException.Unavailable if a configured port is taken, or a directory is unusable or in use by
     *     another process
     */
    public static LedgerNode start(LedgerNodeConfig config) {
        return new LedgerNode(LocalVoterGroup.start(config));
    }

    /** Returns whether any voter in the directory has stored data. If not, starting creates a new log. */
    public static boolean isInitialized(LedgerNodeConfig config) {
        return LocalVoterGroup.isInitialized(config);
    }

    /**
     * Rotates the group key that encrypts private parts, after a member key was lost or compromised. A new generation
     * is wrapped for every voter; existing ciphertexts are untouched and remain readable. The voters must be stopped.
     * Each call adds a generation.
     *
     * @param lost voters whose member key is replaced first; their old keys cannot decrypt new data
     * @return the new generation's name
     * @throws LedgerException.Unavailable if there is no log, or no voter would keep its key; nothing was changed
     */
    public static String rotateGroupKey(LedgerNodeConfig config, Set<String> lost) {
        return LocalVoterGroup.rotateGroupKey(config, lost);
    }

    /** The ledger as the engine's voter sees it. */
    public Ledger ledger() {
        return group.ledger();
    }

    /**
     * Returns one voter's view of the ledger; the same instance for the lifetime of this node.
     *
     * @param voter {@code voter-1}, {@code voter-2} …
     * @throws IllegalArgumentException if there is no such voter
     */
    public Ledger ledger(String voter) {
        return group.ledger(voter);
    }

    /** Returns the subject key store, a second Raft group with the same voters. */
    public SubjectKeyStore subjectKeys() {
        return group.subjectKeys();
    }

    /** Stops one voter; its {@link Ledger} throws {@link LedgerException.Unavailable} until it is restarted. */
    public void stop(String voter) {
        group.stop(voter);
    }

    /**
     * Restarts a voter, which catches up automatically.
     *
     * @throws LedgerException.DamagedStore if its store is damaged; move the store away and restart to copy the log
     *     from its peers
     */
    public void start(String voter) {
        group.start(voter);
    }

    /**
     * Reads and verifies every voter's entire store while the voters keep running. This is the only check that detects
     * corruption in data that is otherwise never read.
     *
     * @return the error for each damaged or stopped voter; for damage, a {@link LedgerException.DamagedStore} with file
     *     and offset
     */
    public SortedMap<String, LedgerException> verifyStores() {
        return group.verifyStores();
    }

    /** The log's verifier key (C2SP signed-note) that receipts are checked with; also in {@code log.vkey}. */
    public String verifierKey() {
        return group.verifierKey();
    }

    /**
     * Acts as a dishonest member of a cluster, for demonstrations: takes the lead, and proposes an entry without checking it.
     *
     * @throws LedgerException.Invalid if the voters have rejected it
     * @throws LedgerException.NoQuorum if this node does not get the lead
     */
    public void proposeUnchecked(LedgerEntry entry) {
        group.proposeUnchecked(entry);
    }

    /** Stops all voters cleanly; acknowledged entries are preserved. */
    @Override
    public void close() {
        group.close();
    }
}
