package org.chancery.ledger.raft.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreOptions;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreResult;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreTarget;
import org.chancery.ledger.raft.keys.GroupKeyRing;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.witness.ClusterWitnessSetup;
import org.chancery.ledger.witness.WitnessExtension;

/**
 * Restores a node from its backup; see {@link LedgerBackup#restore}. The data directory is built under a temporary name
 * and then renamed.
 *
 * <p><b>Votes.</b> A restored voter has lost what it acknowledged after the backup. A cluster node therefore gets no
 * Raft log and cannot vote until the leader has sent it the group configuration, like a node that lost its directory
 * ({@code VoterLauncher}). The voters of a standalone node or a whole cluster are all built from the same entries. They
 * start a new Raft log together, in a term later than any in the backup.
 */
final class BackupRestorer {

    /** These files name witnesses whose keys are lost; a restored node has new ones. */
    private static final Set<String> WITNESS_POLICY_FILES =
            Set.of("witnesses.policy", WitnessExtension.INSTALLED.policyFile());

    private static final String CLUSTER_FILE = ClusterFile.pathIn(Path.of("")).toString();
    private static final String SAVED_SUFFIX = ".before-restore";

    /**
     * The restored data is a snapshot at this index of the new Raft log. If that log began at 0, a voter that joins or is
     * rebuilt later would replay it and miss everything restored.
     */
    private static final long SNAPSHOT_INDEX = 1;

    private final BackupDirectory backup;
    private final BackupDirectory.Manifest manifest;
    private final SortedMap<String, byte[]> files;
    private final Path identity;
    private final LedgerNodeConfig config;
    private final boolean newGroup;

    /** The nodes to create, if a whole cluster is restored. */
    private final Optional<ClusterFile> cluster;

    private BackupRestorer(BackupDirectory backup, Path identity, LedgerNodeConfig config, RestoreTarget target) {
        this.backup = backup;
        this.manifest = backup.manifest()
                .orElseThrow(() -> BackupDirectory.unusable(backup.root() + " holds no completed backup", null));
        this.identity = identity;
        this.files = backup.files(manifest, identity);
        this.config = config;
        this.newGroup = target != RestoreTarget.SAME_NODE || !manifest.clustered();
        if (target == RestoreTarget.CLUSTER && !manifest.clustered()) {
            throw new LedgerException.Unavailable(
                    "Nothing was restored: this is the backup of a single node. Leave out --cluster");
        }
        this.cluster = Optional.ofNullable(files.get(CLUSTER_FILE))
                .filter(_ -> target == RestoreTarget.CLUSTER)
                .map(text -> ClusterFile.parse(Path.of(CLUSTER_FILE), new String(text, StandardCharsets.UTF_8)));
    }

    static RestoreResult restore(Path directory, Path identity, LedgerNodeConfig config, RestoreOptions options) {
        BackupRestorer restorer =
                new BackupRestorer(new BackupDirectory(directory), identity, config, options.target());
        restorer.requireSigned(restorer.manifest.checkpoint(), "its checkpoint");
        Optional<SubjectKeyTable> subjectKeys = options.subjectKeys().map(restorer::readSubjectKeys);
        Optional<CheckpointNote> newer = options.newerCheckpoint().map(restorer::readNewerCheckpoint);
        Path data = config.data().toAbsolutePath().normalize();
        requireEmpty(data);
        Path next = data.resolveSibling(data.getFileName() + ".restoring");
        try {
            DataFiles.deleteRecursively(next); // left over from an interrupted restore
            DataFiles.createOwnerOnly(next);
            KeystoreSecret.find(data).ifPresent(secret -> secret.applyTo(next));
            OptionalLong lost = restorer.buildOrRemove(next, subjectKeys, newer);
            Files.deleteIfExists(data);
            Files.move(next, data);
            return new RestoreResult(
                    restorer.manifest.checkpoint().toCheckpoint(),
                    restorer.manifest.voter(),
                    !restorer.newGroup,
                    restorer.newGroup && subjectKeys.isPresent(),
                    lost);
        } catch (IOException e) {
            throw new LedgerException.Unavailable(
                    "Nothing was restored: " + data + " cannot be created (" + e
                            + "). Choose another directory; if this one is a mount point, use a subdirectory",
                    e);
        }
    }

    /** Builds the directory, and deletes it on failure because it may already contain keys. */
    private OptionalLong buildOrRemove(
            Path data, Optional<SubjectKeyTable> subjectKeys, Optional<CheckpointNote> newer) {
        try {
            return build(data, subjectKeys, newer);
        } catch (RuntimeException e) {
            DataFiles.deleteRecursively(data);
            throw e;
        }
    }

    private static void requireEmpty(Path data) {
        try (Stream<Path> contents = Files.exists(data) ? Files.list(data) : Stream.empty()) {
            if (contents.findAny().isPresent()) {
                throw new LedgerException.Unavailable("Nothing was restored: " + data
                        + " is not empty. Choose a new directory; keep this one, as it may hold"
                        + " what the backup lacks");
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Nothing was restored: " + data + " cannot be used: " + e, e);
        }
    }

    private void requireSigned(CheckpointNote checkpoint, String description) {
        boolean signed = BackupDirectory.keys(files).anyMatch(checkpoint::isSignedBy);
        if (!signed || !checkpoint.origin().equals(config.origin())) {
            throw BackupDirectory.unusable(
                    description + " belongs to the log " + checkpoint.origin()
                            + (signed
                                    ? ", and the settings name " + config.origin() + " (CHANCERY_ORIGIN)"
                                    : ", but is not signed with the key in the backup: it is from another log, or was signed after the"
                                            + " key was changed. In that case use a backup from that time"),
                    null);
        }
    }

    private CheckpointNote readNewerCheckpoint(Path file) {
        try {
            CheckpointNote newer = CheckpointNote.parse(Files.readString(file));
            requireSigned(newer, file.toString());
            return newer;
        } catch (IOException e) {
            throw unreadable(file, e);
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable("Nothing was restored: " + file + " is not a log checkpoint", e);
        }
    }

    /** Reads the subject keys. An older file is rejected, as it could revive erased keys; a newer one is sufficient. */
    private SubjectKeyTable readSubjectKeys(Path file) {
        try {
            BackupDirectory.SubjectKeysFile saved = BackupDirectory.SubjectKeysFile.decode(
                    BackupEncryption.decrypt(Files.readAllBytes(file), identity));
            if (!saved.log().equals(manifest.log())) {
                throw new LedgerException.Unavailable(
                        "Nothing was restored: the subject keys in " + file + " belong to another log");
            }
            if (saved.size() >= manifest.checkpoint().head().size()) {
                return saved.table();
            }
            throw new LedgerException.Unavailable("Nothing was restored: the subject keys in " + file
                    + " are older than the backup and could bring back erased data");
        } catch (IOException e) {
            throw unreadable(file, e);
        } catch (IllegalArgumentException e) {
            throw new LedgerException.Unavailable(
                    "Nothing was restored: " + file + " is not a subject key backup file", e);
        }
    }

    private static LedgerException unreadable(Path file, IOException cause) {
        String reason = FileErrorMessages.reason(cause, Locale.ENGLISH);
        return new LedgerException.Unavailable("Nothing was restored: " + file + " cannot be read: " + reason, cause);
    }

    /** @return the number of entries the log had beyond the backup, if known */
    private OptionalLong build(Path data, Optional<SubjectKeyTable> subjectKeys, Optional<CheckpointNote> newer) {
        List<VoterDirectory> voters =
                voterDirectories(data).map(VoterDirectory::new).toList();
        voters.forEach(VoterDirectory::create);
        CheckpointNote checkpoint = manifest.checkpoint();
        copyLeaves(
                backup.store(),
                checkpoint,
                checkpoint.head().size(),
                voters.stream().map(VoterDirectory::store).toList(),
                newer);
        copySideLedgers(voters);
        voters.stream().map(voter -> voter.root().getParent()).distinct().forEach(this::writeFiles);
        if (newGroup) {
            distributeKeys(data, voters);
            subjectKeys
                    .map(table -> table.encodeForNewGroup(1, SNAPSHOT_INDEX))
                    .ifPresent(keys -> voters.forEach(voter -> DataFiles.writeDurably(voter.subjectKeys(), keys)));
        }
        cluster.ifPresent(previous -> formCluster(previous, voters));
        return newer.stream()
                .mapToLong(note -> Math.max(
                        0, note.head().size() - manifest.checkpoint().head().size()))
                .findFirst();
    }

    private Stream<Path> voterDirectories(Path data) {
        if (cluster.isPresent()) {
            List<ClusterFile.NodeEntry> nodes = cluster.get().nodes();
            return IntStream.range(0, nodes.size())
                    .mapToObj(i ->
                            data.resolve("node-" + (i + 1)).resolve(nodes.get(i).id()));
        }
        return newGroup
                ? IntStream.rangeClosed(1, config.ports().size()).mapToObj(number -> data.resolve("voter-" + number))
                : Stream.of(data.resolve(manifest.voter()));
    }

    /** Keeps the names, addresses, roles and list version. The certificates are new, so a surviving node cannot rejoin. */
    private static void formCluster(ClusterFile previous, List<VoterDirectory> voters) {
        List<ClusterFile.NodeEntry> nodes = new ArrayList<>();
        SortedMap<Integer, Path> directories = new TreeMap<>();
        for (ClusterFile.NodeEntry node : previous.nodes()) {
            VoterDirectory voter = voters.get(nodes.size());
            nodes.add(new ClusterFile.NodeEntry(
                    node.id(),
                    node.host(),
                    node.port(),
                    MemberKey.loadOrCreate(voter.memberKey(), node.id()).certificate()));
            directories.put(
                    Integer.valueOf(node.id().substring("voter-".length())),
                    voter.root().getParent());
            DataFiles.writeDurably(voter.bootstrapMarker(), new byte[0]);
        }
        ClusterWitnessSetup.bootstrap(
                directories,
                LogKeyFiles.main(directories.firstEntry().getValue()).currentKey(),
                Clock.systemUTC());
        directories
                .values()
                .forEach(new ClusterFile(
                        previous.origin(), previous.version(), nodes, previous.removed(), previous.roles())::write);
    }

    /**
     * Copies leaf by leaf, so that each is rehashed.
     *
     * @param size number of the signed leaves to copy
     */
    private void copyLeaves(
            Path saved, CheckpointNote checkpoint, long size, List<Path> targets, Optional<CheckpointNote> newer) {
        TreeHead head = checkpoint.head();
        List<LogStore> stores = new ArrayList<>();
        try {
            targets.forEach(store -> stores.add(LogStore.open(store)));
            MerkleFrontier tree = new MerkleFrontier();
            new BackupSegmentStore(saved).read(head.size(), identity, leaf -> {
                tree.add(leaf.publicPart());
                if (leaf.index() < size) {
                    stores.forEach(
                            store -> store.appendCopy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart()));
                }
            });
            LogStore copy = stores.getFirst();
            if (copy.size() != size || !tree.head().equals(head)) {
                throw BackupDirectory.unusable(
                        "its entries do not match the tree that the log signed (" + head.size() + " entries, root "
                                + head.root() + ")",
                        null);
            }
            newer.filter(note -> note.head().size() <= head.size())
                    .filter(note ->
                            !copy.root(note.head().size()).equals(note.head().root()))
                    .ifPresent(note -> {
                        throw BackupDirectory.unusable(
                                "the given checkpoint shows that the log also signed a different history", null);
                    });
            if (newGroup) { // Raft resumes after this term, so that none repeats in the ledger
                long term = size == 0 ? 1 : copy.leaf(size - 1).term();
                stores.forEach(store -> store.markApplied(term, SNAPSHOT_INDEX));
                stores.forEach(LogStore::sync);
            }
        } finally {
            stores.forEach(LogStore::close);
        }
    }

    /** Copies the side ledgers. Each is signed with the main ledger's keys under its own name. */
    private void copySideLedgers(List<VoterDirectory> voters) {
        files.tailMap(BackupDirectory.SIDES_PREFIX).forEach((path, bytes) -> {
            if (!path.startsWith(BackupDirectory.SIDES_PREFIX) || path.endsWith(SideLedgerDirectory.SHARD_SUFFIX)) {
                return;
            }
            String name = path.substring(BackupDirectory.SIDES_PREFIX.length());
            String log = new RaftMembership(config.origin(), List.of()).sideOrigin(name);
            CheckpointNote checkpoint = parse(bytes, path);
            if (!BackupDirectory.isSigned(files, checkpoint, log)) {
                throw BackupDirectory.unusable(
                        "the checkpoint of its ledger " + name + " is not signed by this log", null);
            }
            List<SideLedgerDirectory> sides = voters.stream()
                    .map(voter -> new SideLedgerDirectory(voter, name))
                    .toList();
            sides.forEach(SideLedgerDirectory::create);
            copyLeaves(
                    backup.sideStore(name),
                    checkpoint,
                    manifest.cuts().getOrDefault(name, checkpoint.head().size()),
                    sides.stream().map(SideLedgerDirectory::store).toList(),
                    Optional.empty());
            Optional.ofNullable(files.get(path + SideLedgerDirectory.SHARD_SUFFIX))
                    .ifPresent(mark -> sides.forEach(side -> DataFiles.writeDurably(side.shardMarker(), mark)));
        });
    }

    private static CheckpointNote parse(byte[] note, String name) {
        try {
            return CheckpointNote.parse(new String(note, StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw BackupDirectory.unusable(name + " is not a checkpoint", e);
        }
    }

    private void writeFiles(Path data) {
        files.forEach((path, bytes) -> {
            if (path.startsWith(BackupDirectory.SIDES_PREFIX)) {
                return;
            }
            boolean voterFile = path.startsWith(manifest.voter() + "/");
            boolean keyOfAnotherNode = cluster.isPresent()
                    && path.matches("node\\..+\\.p12.*")
                    && Files.notExists(data.resolve(manifest.voter()));
            if (newGroup && (voterFile || keyOfAnotherNode || path.equals(CLUSTER_FILE))) {
                return;
            }
            Path file = data.resolve(newGroup && WITNESS_POLICY_FILES.contains(path) ? path + SAVED_SUFFIX : path);
            DataFiles.createOwnerOnly(file.getParent());
            DataFiles.writeDurably(file, bytes);
        });
    }

    /** Copies the log keys unchanged and re-wraps the group keys, since each voter gets a new member key. */
    private void distributeKeys(Path data, List<VoterDirectory> voters) {
        VoterDirectory old = new VoterDirectory(data.resolve("backup"));
        DataFiles.createOwnerOnly(old.root(), old.keys());
        String prefix = manifest.voter() + "/keys/";
        files.tailMap(prefix).forEach((path, bytes) -> {
            if (path.startsWith(prefix)) {
                DataFiles.writeDurably(old.keys().resolve(path.substring(prefix.length())), bytes);
            }
        });
        GroupKeyRing group = GroupKeyRing.distribute(
                List.of(new GroupKeyRing.Member(
                        manifest.voter(), old, MemberKey.loadOrCreate(old.memberKey(), manifest.voter()))),
                true);
        for (VoterDirectory voter : voters) {
            String id = voter.root().getFileName().toString();
            DataFiles.writeDurably(
                    voter.groupKeys(),
                    group.fileFor(
                            id, MemberKey.loadOrCreate(voter.memberKey(), id).certificate()));
            files.tailMap(prefix + "log").forEach((path, bytes) -> {
                if (path.startsWith(prefix + "log")
                        || path.equals(prefix + voter.memberSecret().getFileName())) {
                    DataFiles.writeDurably(voter.keys().resolve(path.substring(prefix.length())), bytes);
                }
            });
        }
        DataFiles.deleteRecursively(old.root());
    }
}
