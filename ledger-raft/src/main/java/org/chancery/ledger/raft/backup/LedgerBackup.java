package org.chancery.ledger.raft.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.storage.VoterDirectory;

/**
 * Backs up and restores a node's ledger, keys and configuration files. A backup is an owner-only directory; later
 * backups into it are incremental.
 *
 * <p>Subject keys are excluded, because erasure would not reach them there. They can be copied to a separate file that
 * each backup overwrites, so erased keys disappear with the next backup. The engine database is also excluded: it is
 * rebuilt from the ledger.
 */
public final class LedgerBackup {

    /** Name of the file that holds a restored node's previous settings. */
    public static final String SETTINGS = VoterDirectory.RESTORED_SETTINGS;

    private LedgerBackup() {}

    /**
     * The result of a backup.
     *
     * @param checkpoint signed by the log; the backup holds exactly the entries it covers
     * @param newEntries number of entries added since the previous backup
     * @param voter the voter whose keys are included
     * @param skippedEntries number of shard entries that will not be restored, because no majority confirmed that the
     *     entries they depend on are included
     * @param keysUnconfirmed whether subject keys were copied without a majority confirming that they are current
     */
    public record BackupResult(
            Checkpoint checkpoint, long newEntries, String voter, long skippedEntries, boolean keysUnconfirmed) {}

    /** What to make of a cluster node's backup. */
    public enum RestoreTarget {
        /** The same node, whose peers are still running. */
        SAME_NODE,
        /** A standalone node, because no other node is left. */
        STANDALONE,
        /** All nodes with new member keys, in subdirectories {@code node-N}, because none is left. */
        CLUSTER
    }

    /**
     * Options for a restore.
     *
     * @param subjectKeys the subject key file written with this backup or a later one
     * @param newerCheckpoint a separately saved checkpoint of the log, possibly newer than the backup
     */
    public record RestoreOptions(RestoreTarget target, Optional<Path> subjectKeys, Optional<Path> newerCheckpoint) {}

    /**
     * The result of a restore.
     *
     * @param clustered whether the node belongs to a cluster and will catch up from its peers
     * @param subjectKeys whether subject keys were also restored
     * @param lostEntries number of entries known to have existed beyond the backup; empty if unknown
     */
    public record RestoreResult(
            Checkpoint checkpoint, String voter, boolean clustered, boolean subjectKeys, OptionalLong lostEntries) {}

    /**
     * Takes an online backup of a node running in this process or in another process of the same user. Each entry is
     * verified against the log's tree. An interrupted call leaves the previous backup intact and can be retried.
     *
     * @param config the node's configuration
     * @param directory created if missing; must hold backups of this log only
     * @param recipient the public key to encrypt to; see {@link BackupEncryption}
     * @param subjectKeys file for the subject keys, outside the backup and data directories; overwritten
     * @param settings the node's settings, for the operator who restores it
     * @throws LedgerException.Unavailable if the node does not respond, or the directory belongs to another log or
     *     history; the message gives the remedy
     */
    public static BackupResult create(
            LedgerNodeConfig config, Path directory, String recipient, Optional<Path> subjectKeys, String settings) {
        return BackupWriter.create(config, directory, recipient, subjectKeys, settings, BackupSource.TIMEOUT);
    }

    /**
     * Creates a node's data directory from a backup. The tree is first recomputed from all entries and verified against
     * the signed checkpoint.
     *
     * @param identity the file with the backup's private key
     * @param config the new node's configuration; its data directory must be empty or missing
     * @throws LedgerException if the backup is invalid or the directory is in use; nothing was restored
     */
    public static RestoreResult restore(
            Path directory, Path identity, LedgerNodeConfig config, RestoreOptions options) {
        return BackupRestorer.restore(directory, identity, config, options);
    }
}
