package org.chancery.ledger.raft.storage;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files of one voter. All are owner-only on file systems that support it.
 *
 * @param root {@code data/voter-N}
 */
public record VoterDirectory(Path root) {

    /** Name of the file beside the voter directories that holds a restored node's previous settings. */
    public static final String RESTORED_SETTINGS = "settings.env";

    /** Raft's log and votes; the log is purged once the store has its entries. */
    public Path raft() {
        return root.resolve("raft");
    }

    /**
     * Marks that this voter is bootstrapping its cluster, so it may vote with an empty directory. It is stored with the
     * Raft votes, so moving those away removes it too, and the voter then learns the group from the leader.
     */
    public Path bootstrapMarker() {
        return raft().resolve("founding");
    }

    /** Ends the bootstrap once the groups have leaders. From then on, an empty directory means lost data. */
    public void clearBootstrapMarker() {
        DataFiles.deleteIfExists(bootstrapMarker());
    }

    /** The permanent log. */
    public Path store() {
        return root.resolve("store");
    }

    /** Returns whether a store was ever opened here. */
    public boolean hasStore() {
        return Files.exists(store().resolve("journal"));
    }

    /** The side ledgers, one directory each; see {@link SideLedgerDirectory}. */
    public Path sideLedgers() {
        return root.resolve("sides");
    }

    /** The directory for Raft groups that this voter has left. */
    public Path removedGroups() {
        return root.resolve("removed");
    }

    /** The side ledger tracking progress; see {@link SideLedgerProgress}. */
    Path progressFile() {
        return sideLedgers().resolve("main.followed");
    }

    public void deleteProgressFile() {
        DataFiles.deleteIfExists(progressFile());
    }

    /** The state of the consortium's validator. It is rebuilt from the store if it is missing. */
    public Path validatorState() {
        return root.resolve("validator");
    }

    /** The evidence of invalid entries. */
    public Path rejectedEntries() {
        return root.resolve("rejected");
    }

    public Path keys() {
        return root.resolve("keys");
    }

    /** The log key file with this name. */
    public Path logKey(String file) {
        return keys().resolve(file);
    }

    /** The index of the log's key entries. */
    public Path keyEntries() {
        return root.resolve("key-entries");
    }

    public Path memberKey() {
        return keys().resolve("member.p12");
    }

    /** The secret of this voter's organisation on a shared ledger. */
    public Path memberSecret() {
        return keys().resolve("member.secret");
    }

    public Path groupKeys() {
        return keys().resolve("group.keys");
    }

    public Path subjectsDirectory() {
        return root.resolve("persons");
    }

    /** Snapshot of the subject keys. */
    public Path subjectKeys() {
        return subjectsDirectory().resolve("keys");
    }

    public Path address() {
        return root.resolve("raft.address");
    }

    public Path checkpoint() {
        return root.resolve("checkpoint");
    }

    /** Creates any missing directories. */
    public void create() {
        DataFiles.createOwnerOnly(root, raft(), store(), keys(), subjectsDirectory(), sideLedgers());
    }
}
