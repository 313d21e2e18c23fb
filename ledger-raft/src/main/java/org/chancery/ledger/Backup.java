package org.chancery.ledger;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.chancery.ledger.raft.BackupMaking;
import org.chancery.ledger.raft.BackupRestoring;

/**
 * Backs up and restores a node's ledger, keys and configuration files. A backup is an owner-only directory; later
 * backups into it are incremental.
 *
 * <p>Subject keys are excluded, because erasure would not reach them there. They can be copied to a separate file that
 * each backup overwrites, so erased keys disappear with the next backup. The engine database is also excluded: it is
 * rebuilt from the ledger.
 */
public final class Backup {

    /** Name of the file that holds a restored node's previous settings. */
    public static final String SETTINGS = "settings.env";

    private Backup() {}

    /**
     * The result of a backup.
     *
     * @param checkpoint signed by the log; the backup holds exactly the entries it covers
     * @param fresh number of entries added since the previous backup
     * @param voter the voter whose keys are included
     * @param leftOut number of shard entries that will not be restored, because no majority confirmed that the entries
     *     they depend on are included
     * @param doubtfulKeys whether subject keys were copied without a majority confirming that they are current
     */
    public record Made(Checkpoint checkpoint, long fresh, String voter, long leftOut, boolean doubtfulKeys) {}

    /**
     * Options for a restore.
     *
     * @param alone whether to turn a cluster node into a standalone node, because no other node is left
     * @param personKeys the subject key file written with this backup or a later one
     * @param newer a separately saved checkpoint of the log, possibly newer than the backup
     */
    public record Wish(boolean alone, Optional<Path> personKeys, Optional<Path> newer) {}

    /**
     * The result of a restore.
     *
     * @param ofCluster whether the node belongs to a cluster and will catch up from its peers
     * @param personKeys whether subject keys were also restored
     * @param lost number of entries known to have existed beyond the backup; empty if unknown
     */
    public record Restored(
            Checkpoint checkpoint, String voter, boolean ofCluster, boolean personKeys, OptionalLong lost) {}

    /**
     * Takes an online backup of a node running in this process or in another process of the same user. Each entry is
     * verified against the log's tree. An interrupted call leaves the previous backup intact and can be retried.
     *
     * @param config the node's configuration
     * @param folder created if missing; must hold backups of this log only
     * @param personKeys file for the subject keys, outside the backup and data directories; overwritten
     * @param settings the node's settings, for the operator who restores it
     * @throws LedgerException.Unavailable if the node does not respond, or the directory belongs to another log or
     *     history; the message gives the remedy
     */
    public static Made make(QuorumConfig config, Path folder, Optional<Path> personKeys, String settings) {
        return BackupMaking.make(config, folder, personKeys, settings);
    }

    /**
     * Creates a node's data directory from a backup. The tree is first recomputed from all entries and verified against
     * the signed checkpoint.
     *
     * @param config the new node's configuration; its data directory must be empty or missing
     * @throws LedgerException if the backup is invalid or the directory is in use; nothing was restored
     */
    public static Restored restore(Path folder, QuorumConfig config, Wish wish) {
        return BackupRestoring.restore(folder, config, wish);
    }
}
