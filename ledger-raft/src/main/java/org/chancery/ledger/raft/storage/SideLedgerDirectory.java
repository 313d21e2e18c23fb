package org.chancery.ledger.raft.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.verify.CanonicalParser;

/** One voter's files for a side ledger. It shares the main ledger's keys. */
public record SideLedgerDirectory(VoterDirectory voter, String name) {

    /** Suffix of the file that marks a ledger as a shard. */
    public static final String SHARD_SUFFIX = ".shard";

    /** Lists the voter's side ledgers. */
    public static List<SideLedgerDirectory> list(VoterDirectory voter) {
        return DataFiles.list(voter.sideLedgers())
                .filter(Files::isDirectory)
                .map(directory -> directory.getFileName().toString())
                .filter(name -> name.matches(SideLedgerService.NAME_PATTERN))
                .sorted()
                .map(name -> new SideLedgerDirectory(voter, name))
                .toList();
    }

    /** The permanent log. */
    public Path store() {
        return voter.sideLedgers().resolve(name).resolve("store");
    }

    public Path checkpoint() {
        return voter.sideLedgers().resolve(name).resolve("checkpoint");
    }

    /**
     * Marks that this voter bootstraps the group with the voters listed in the file, so it may vote with an empty
     * directory. Stored with the Raft votes, like {@link VoterDirectory#bootstrapMarker}.
     */
    private Path bootstrapMarker() {
        return voter.raft().resolve("founding." + name);
    }

    /** Returns the initial voters; empty unless this voter is currently bootstrapping the group. */
    public Optional<List<String>> initialVoters() {
        return DataFiles.readText(bootstrapMarker()).map(text -> text.lines().toList());
    }

    /** Durably records the voters with which the group is being created. */
    public void markBootstrapping(List<String> initialVoters) {
        DataFiles.writeDurably(bootstrapMarker(), String.join("\n", initialVoters));
    }

    /** Ends the bootstrap once the group has a leader. From then on, an empty directory means lost data. */
    public void clearBootstrapMarker() {
        DataFiles.deleteIfExists(bootstrapMarker());
    }

    /** Written before the ledger's directory, so a crash never leaves a shard that looks like a plain side ledger. */
    public Path shardMarker() {
        return voter.sideLedgers().resolve(name + SHARD_SUFFIX);
    }

    /** Returns the main ledger leaf that created this shard; empty if it is not a shard. */
    public Optional<Long> shardSince() {
        return DataFiles.readText(shardMarker())
                .map(text -> CanonicalParser.number(text)
                        .orElseThrow(() -> new LedgerException.DamagedStore(
                                shardMarker().toString(),
                                0,
                                "it does not hold an entry index",
                                "Nothing was changed. Copy this file from another voter and start again")));
    }

    /** Durably records that the ledger is a shard, added by this main ledger leaf. */
    public void markShard(long leaf) {
        DataFiles.createOwnerOnly(voter.sideLedgers());
        DataFiles.writeDurably(shardMarker(), Long.toString(leaf));
    }

    /** Creates the ledger's directories, owner-only. */
    public void create() {
        DataFiles.createOwnerOnly(voter.sideLedgers(), voter.sideLedgers().resolve(name), store());
    }
}
