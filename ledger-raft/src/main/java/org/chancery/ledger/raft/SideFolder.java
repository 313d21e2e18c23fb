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

/** The files that one voter has of a side ledger. Its keys are the main ledger's. */
record SideFolder(VoterFolder voter, String name) {

    /** Behind a ledger's name: the mark that it is a shard's. */
    static final String SHARD = ".shard";

    /** Those that this voter keeps. */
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
     * A mark that this voter founds the group together with those named in it, so that it may vote with an empty folder.
     * It stands beside the votes, as {@link VoterFolder#founding}.
     */
    private Path founding() {
        return voter.raft().resolve("founding." + name);
    }

    /** With whom this voter founds the group; empty if it does not, or did once. */
    Optional<List<String>> founders() {
        return VoterFolder.read(founding())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).lines().toList());
    }

    void found(List<String> founders) {
        VoterFolder.writeDurably(founding(), String.join("\n", founders).getBytes(StandardCharsets.UTF_8));
    }

    /** The group has a leader: from now on an empty folder is one that was lost. */
    void founded() {
        try {
            Files.deleteIfExists(founding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Beside the folder, and written before it: no crash leaves a shard that looks like a plain side ledger. */
    Path shardMark() {
        return voter.sides().resolve(name + SHARD);
    }

    /** The leaf of the main ledger that added it as a shard; empty if it is none. */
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
