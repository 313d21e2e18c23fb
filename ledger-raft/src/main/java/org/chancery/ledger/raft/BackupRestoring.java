package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.Backup;
import org.chancery.ledger.Backup.Restored;
import org.chancery.ledger.Backup.Wish;
import org.chancery.ledger.Head;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ProofVerifier;

/**
 * Restores a node from its backup; see {@link Backup#restore}. The data directory is built under a temporary name and
 * then renamed.
 *
 * <p><b>Votes.</b> A restored voter has lost what it acknowledged after the backup. A cluster node therefore gets no
 * Raft log and cannot vote until the leader has sent it the group configuration, like a node that lost its directory
 * ({@link VoterStart}). The voters of a standalone node are all built from the same entries and start a new Raft log
 * together, in a term later than any in the backup.
 */
public final class BackupRestoring {

    /** Small, because each leaf may hold a megabyte of a document. */
    private static final int LEAVES_AT_ONCE = 32;

    /** These files name witnesses whose keys are lost; a restored node has new ones. */
    private static final Set<String> OF_WITNESSES = Set.of("witnesses.policy", "sealing.policy");

    private static final String ASIDE = ".before-restore";

    private final BackupFolder backup;
    private final BackupFolder.Manifest manifest;
    private final SortedMap<String, byte[]> files;
    private final QuorumConfig config;
    private final boolean alone;

    private BackupRestoring(BackupFolder backup, QuorumConfig config, boolean alone) {
        this.backup = backup;
        this.manifest = backup.manifest()
                .orElseThrow(() -> BackupFolder.unusable(backup.root() + " holds no completed backup", null));
        this.files = backup.files(manifest);
        this.config = config;
        this.alone = alone || !manifest.ofCluster();
    }

    public static Restored restore(Path folder, QuorumConfig config, Wish wish) {
        BackupRestoring restoring = new BackupRestoring(new BackupFolder(folder), config, wish.alone());
        restoring.requireSigned(restoring.manifest.checkpoint(), "its checkpoint");
        Optional<PersonKeyTable> persons = wish.personKeys().map(restoring::personKeys);
        Optional<CheckpointNote> newer = wish.newer().map(restoring::newer);
        Path data = config.data().toAbsolutePath().normalize();
        requireEmpty(data);
        Path next = data.resolveSibling(data.getFileName() + ".restoring");
        try {
            RaftLogFiles.delete(next); // left over from an interrupted restore
            VoterFolder.createOwnerOnly(next);
            OptionalLong lost = restoring.buildOrRemove(next, persons, newer);
            Files.deleteIfExists(data);
            Files.move(next, data);
            return new Restored(
                    restoring.manifest.checkpoint().checkpoint(),
                    restoring.manifest.voter(),
                    !restoring.alone,
                    restoring.alone && persons.isPresent(),
                    lost);
        } catch (IOException e) {
            throw new LedgerException.Unavailable(
                    "Nothing was restored: " + data + " cannot be created (" + e
                            + "). Choose another directory; if this one is a mount point, use a subdirectory",
                    e);
        }
    }

    /** Builds the directory, and deletes it on failure because it may already contain keys. */
    private OptionalLong buildOrRemove(Path data, Optional<PersonKeyTable> persons, Optional<CheckpointNote> newer) {
        try {
            return build(data, persons, newer);
        } catch (RuntimeException e) {
            RaftLogFiles.delete(data);
            throw e;
        }
    }

    private static void requireEmpty(Path data) {
        try (Stream<Path> held = Files.exists(data) ? Files.list(data) : Stream.empty()) {
            if (held.findAny().isPresent()) {
                throw new LedgerException.Unavailable(
                        "Nothing was restored: " + data + " is not empty. Choose a new directory; keep this one, as it may hold"
                                + " what the backup lacks",
                        null);
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Nothing was restored: " + data + " cannot be used: " + e, e);
        }
    }

    private void requireSigned(CheckpointNote checkpoint, String what) {
        boolean signed = BackupFolder.keys(files).anyMatch(checkpoint::signedBy);
        if (!signed || !checkpoint.origin().equals(config.origin())) {
            throw BackupFolder.unusable(
                    what + " belongs to the log " + checkpoint.origin()
                            + (signed
                                    ? ", and the settings name " + config.origin() + " (CHANCERY_ORIGIN)"
                                    : ", but is not signed with the key in the backup: it is from another log, or was signed after the"
                                            + " key was changed. In that case use a backup from that time"),
                    null);
        }
    }

    private CheckpointNote newer(Path file) {
        try {
            CheckpointNote newer = CheckpointNote.parse(Files.readString(file));
            requireSigned(newer, file.toString());
            return newer;
        } catch (IOException | MalformedTextException e) {
            throw new LedgerException.Unavailable("Nothing was restored: " + file + " is not a log checkpoint", e);
        }
    }

    /** Reads the subject keys. An older file is rejected, as it could revive erased keys; a newer one is sufficient. */
    private PersonKeyTable personKeys(Path file) {
        try {
            BackupFolder.PersonKeysFile kept = BackupFolder.PersonKeysFile.decode(Files.readAllBytes(file));
            if (!kept.log().equals(backup.firstRecord())) {
                throw new LedgerException.Unavailable(
                        "Nothing was restored: the subject keys in " + file + " belong to another log", null);
            }
            if (kept.size() >= manifest.checkpoint().head().size()) {
                return kept.table();
            }
            throw new LedgerException.Unavailable(
                    "Nothing was restored: the subject keys in " + file
                            + " are older than the backup and could bring back erased data",
                    null);
        } catch (IOException | IllegalArgumentException e) {
            throw new LedgerException.Unavailable(
                    "Nothing was restored: " + file + " is not a subject key backup file", e);
        }
    }

    /** @return the number of entries the log had beyond the backup, if known */
    private OptionalLong build(Path data, Optional<PersonKeyTable> persons, Optional<CheckpointNote> newer) {
        List<VoterFolder> voters = alone
                ? IntStream.rangeClosed(1, config.ports().size())
                        .mapToObj(number -> new VoterFolder(data.resolve("voter-" + number)))
                        .toList()
                : List.of(new VoterFolder(data.resolve(manifest.voter())));
        voters.forEach(VoterFolder::create);
        CheckpointNote reached = manifest.checkpoint();
        long term = copyLeaves(
                backup.store(),
                reached,
                reached.head().size(),
                voters.stream().map(VoterFolder::store).toList(),
                newer);
        copySides(voters);
        writeFiles(data);
        if (alone) {
            shareKeys(data, voters);
            beginAfter(term, new Membership(config.origin(), List.of()).ledgerGroup(), voters);
            persons.ifPresent(table -> voters.forEach(voter -> VoterFolder.writeDurably(
                    voter.personKeys(), table.ofNewGroup().encode())));
        }
        return newer.stream()
                .mapToLong(note -> Math.max(
                        0, note.head().size() - manifest.checkpoint().head().size()))
                .findFirst();
    }

    /**
     * Copies leaf by leaf, so that each is rehashed.
     *
     * @param size number of the signed leaves to copy
     * @return the term of the last leaf
     */
    private static long copyLeaves(
            Path kept, CheckpointNote reached, long size, List<Path> into, Optional<CheckpointNote> newer) {
        Head head = reached.head();
        List<LogStore> stores = new ArrayList<>();
        try (LogStore from = LogStore.open(kept)) {
            into.forEach(store -> stores.add(LogStore.open(store)));
            long term = 0;
            for (long next = 0; next < size; next += LEAVES_AT_ONCE) {
                for (Leaf leaf : from.leaves(next, Math.min(size, next + LEAVES_AT_ONCE))) {
                    stores.forEach(store -> store.copy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart()));
                    term = leaf.term();
                }
            }
            if (stores.stream().anyMatch(store -> store.size() != size || !begins(store.head(), head, from))) {
                throw BackupFolder.unusable(
                        "its entries do not match the tree that the log signed (" + head.size() + " entries, root "
                                + head.root() + ")",
                        null);
            }
            newer.filter(note -> note.head().size() <= head.size())
                    .filter(note ->
                            !from.root(note.head().size()).equals(note.head().root()))
                    .ifPresent(note -> {
                        throw BackupFolder.unusable(
                                "the given checkpoint shows that the log also signed a different history", null);
                    });
            return term;
        } finally {
            stores.forEach(LogStore::close);
        }
    }

    private static boolean begins(Head part, Head whole, LogStore proving) {
        if (part.size() >= whole.size() || proving.size() < whole.size()) {
            return part.equals(whole);
        }
        return part.size() == 0
                || ProofVerifier.consistent(part, whole, proving.consistencyProof(part.size(), whole.size()));
    }

    /** Copies the side ledgers. Each is signed with the main ledger's keys under its own name. */
    private void copySides(List<VoterFolder> voters) {
        files.tailMap(BackupFolder.SIDES).forEach((path, bytes) -> {
            if (!path.startsWith(BackupFolder.SIDES)
                    || path.endsWith(SideFolder.SHARD)
                    || path.endsWith(BackupFolder.CUT)) {
                return;
            }
            String name = path.substring(BackupFolder.SIDES.length());
            String log = new Membership(config.origin(), List.of()).sideOrigin(name);
            CheckpointNote reached = parse(bytes, path);
            if (!BackupFolder.isSigned(files, reached, log)) {
                throw BackupFolder.unusable(
                        "the checkpoint of its ledger " + name + " is not signed by this log", null);
            }
            List<SideFolder> sides =
                    voters.stream().map(voter -> new SideFolder(voter, name)).toList();
            sides.forEach(SideFolder::create);
            long term = copyLeaves(
                    backup.sideStore(name),
                    reached,
                    BackupFolder.cut(files, name).orElse(reached.head().size()),
                    sides.stream().map(SideFolder::store).toList(),
                    Optional.empty());
            Optional.ofNullable(files.get(path + SideFolder.SHARD)).ifPresent(mark -> {
                sides.forEach(side -> VoterFolder.writeDurably(side.shardMark(), mark));
                if (alone) {
                    foundAfter(term, name, voters);
                }
            });
        });
    }

    /** Sets a shard's term, on which its engine relies, and its initial voters, which Raft needs once a term exists. */
    private void foundAfter(long term, String shard, List<VoterFolder> voters) {
        beginAfter(term, new Membership(config.origin(), List.of()).sideGroup(shard), voters);
        List<String> founders = voters.stream()
                .map(voter -> voter.root().getFileName().toString())
                .toList();
        voters.forEach(voter -> new SideFolder(voter, shard).found(founders));
    }

    private static CheckpointNote parse(byte[] note, String name) {
        try {
            return CheckpointNote.parse(new String(note, StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw BackupFolder.unusable(name + " is not a checkpoint", e);
        }
    }

    private void writeFiles(Path data) {
        files.forEach((path, bytes) -> {
            if (path.startsWith(BackupFolder.SIDES)) {
                return;
            }
            boolean ofVoter = path.startsWith(manifest.voter() + "/");
            if (alone
                    && (ofVoter
                            || path.equals(ClusterFile.in(data).getFileName().toString()))) {
                return;
            }
            Path file = data.resolve(alone && OF_WITNESSES.contains(path) ? path + ASIDE : path);
            VoterFolder.createOwnerOnly(file.getParent());
            VoterFolder.writeDurably(file, bytes);
        });
    }

    /** Copies the log keys unchanged and re-wraps the group keys, since each voter gets a new member key. */
    private void shareKeys(Path data, List<VoterFolder> voters) {
        VoterFolder old = new VoterFolder(data.resolve("backup"));
        VoterFolder.createOwnerOnly(old.root(), old.keys());
        String prefix = manifest.voter() + "/keys/";
        files.tailMap(prefix).forEach((path, bytes) -> {
            if (path.startsWith(prefix)) {
                VoterFolder.writeDurably(old.keys().resolve(path.substring(prefix.length())), bytes);
            }
        });
        GroupKeys group = GroupKeys.share(
                List.of(new GroupKeys.Member(manifest.voter(), old, MemberKey.in(old.memberKey(), manifest.voter()))),
                true);
        for (VoterFolder voter : voters) {
            String id = voter.root().getFileName().toString();
            VoterFolder.writeDurably(
                    voter.groupKeys(),
                    group.fileFor(id, MemberKey.in(voter.memberKey(), id).certificate()));
            files.tailMap(prefix + "log").forEach((path, bytes) -> {
                if (path.startsWith(prefix + "log")) {
                    VoterFolder.writeDurably(voter.keys().resolve(path.substring(prefix.length())), bytes);
                }
            });
        }
        RaftLogFiles.delete(old.root());
    }

    /** Stores the last term, so that the next leader uses a later one and no term repeats in the log. */
    private static void beginAfter(long term, RaftGroupId group, List<VoterFolder> voters) {
        for (VoterFolder voter : voters) {
            Path current = VoterStart.log(voter, group);
            VoterFolder.createOwnerOnly(current.getParent(), current);
            VoterFolder.writeDurably(
                    RaftLogFiles.votes(current),
                    ("term=" + term + "\nvotedFor=\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
