package org.chancery.ledger.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.verify.Canonical;

/** One voter's files for a side ledger. It shares the main ledger's keys. */
record SideFolder(VoterFolder voter, String name) {

    /** Suffix of the file that marks a ledger as a shard. */
    static final String SHARD = ".shard";

    /** Lists the voter's side ledgers. */
    static List<SideFolder> of(VoterFolder voter) {
        Path all = voter.sides();
        if (!Files.isDirectory(all)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(all)) {
            return folders.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> name.matches(SideLedgers.NAME))
                    .sorted()
                    .map(name -> new SideFolder(voter, name))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The permanent log. */
    Path store() {
        return voter.sides().resolve(name).resolve("store");
    }

    Path checkpoint() {
        return voter.sides().resolve(name).resolve("checkpoint");
    }

    /**
     * Marks that this voter bootstraps the group with the voters listed in the file, so it may vote with an empty
     * directory. Stored with the Raft votes, like {@link VoterFolder#founding}.
     */
    private Path founding() {
        return voter.raft().resolve("founding." + name);
    }

    /** Returns the initial voters; empty unless this voter is currently bootstrapping the group. */
    Optional<List<String>> founders() {
        return VoterFolder.read(founding())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).lines().toList());
    }

    void found(List<String> founders) {
        VoterFolder.writeDurably(founding(), String.join("\n", founders).getBytes(StandardCharsets.UTF_8));
    }

    /** Ends the bootstrap once the group has a leader. From then on, an empty directory means lost data. */
    void founded() {
        try {
            Files.deleteIfExists(founding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Written before the ledger's directory, so a crash never leaves a shard that looks like a plain side ledger. */
    Path shardMark() {
        return voter.sides().resolve(name + SHARD);
    }

    /** Returns the main ledger leaf that created this shard; empty if it is not a shard. */
    Optional<Long> shardSince() {
        return VoterFolder.read(shardMark())
                .map(bytes -> Canonical.number(new String(bytes, StandardCharsets.US_ASCII))
                        .orElseThrow(() -> new LedgerException.DamagedStore(
                                shardMark().toString(),
                                0,
                                "it does not hold an entry index",
                                "Nothing was changed. Copy this file from another voter and start again")));
    }

    void markShard(long leaf) {
        VoterFolder.createOwnerOnly(voter.sides());
        VoterFolder.writeDurably(shardMark(), Long.toString(leaf).getBytes(StandardCharsets.US_ASCII));
    }

    void create() {
        VoterFolder.createOwnerOnly(voter.sides(), voter.sides().resolve(name), store());
    }
}
