package org.chancery.ledger.raft.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.DirectoryLock;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTransfer;
import org.chancery.ledger.raft.transport.MemberTls;
import org.chancery.ledger.raft.transport.PeerConnections;
import org.chancery.ledger.raft.voter.GroupTopology;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.CheckpointNote;

/**
 * Backs up a running node; see {@link LedgerBackup#create}. It fetches leaves from a voter as a lagging peer would,
 * using that voter's key. The node is never blocked, and only entries missing from the last backup are transferred.
 */
final class BackupWriter {

    /** The top-level files to back up. An allow-list, because tokens and password files may lie beside them. */
    private static final String NODE_FILES =
            "cluster|purpose|features\\.txt|(node|city)\\.properties|group\\.renewals|log\\.keys|.+\\.(policy|vkey)"
                    + "|log\\.(.+\\.)?(current|next)|node\\..+\\.p12(\\.password)?";

    private final LedgerNodeConfig config;
    private final String recipient;
    private final GroupTopology topology;
    private final BackupDirectory target;

    private BackupWriter(LedgerNodeConfig config, Path target, String recipient) {
        this.recipient = recipient;
        this.config = config;
        this.topology = GroupTopology.of(config);
        this.target = new BackupDirectory(target);
    }

    /** @param quorumTimeout time to wait for a quorum, which shards and subject keys need */
    static LedgerBackup.BackupResult create(
            LedgerNodeConfig config,
            Path target,
            String recipient,
            Optional<Path> subjectKeys,
            String settings,
            Duration quorumTimeout) {
        if (subjectKeys
                .filter(file -> isInside(file, target) || isInside(file, config.data()))
                .isPresent()) {
            throw backupFailed(
                    "subject keys must not be stored in the backup or in the data directory, because"
                            + " erasure would not reach them; choose a file elsewhere, of which no older copies are kept",
                    null);
        }
        if (!BackupEncryption.isRecipient(recipient)) {
            throw backupFailed("the recipient is not an age public key, which starts with age1", null);
        }
        BackupWriter writer = new BackupWriter(config, target, recipient);
        if (writer.target.hasOtherContent()) {
            throw backupFailed(target + " holds other files; choose a dedicated directory", null);
        }
        return writer.copyFromAnyVoter(subjectKeys, settings, quorumTimeout);
    }

    private static boolean isInside(Path file, Path directory) {
        try {
            return file.toFile()
                    .getCanonicalFile()
                    .toPath()
                    .startsWith(directory.toFile().getCanonicalPath());
        } catch (IOException e) {
            throw backupFailed("the location of " + file + " cannot be resolved", e);
        }
    }

    private LedgerBackup.BackupResult copyFromAnyVoter(
            Optional<Path> subjectKeys, String settings, Duration quorumTimeout) {
        LedgerException.Unavailable lastFailure = backupFailed("there is no ledger in " + config.data(), null);
        for (VoterSlot slot : topology.localVoters()) {
            if (!slot.directory().hasStore() || !Files.exists(slot.directory().memberKey())) {
                continue;
            }
            RaftMembership membership = membership(slot);
            MemberKey key = MemberKey.loadOrCreate(slot.directory().memberKey(), slot.id());
            Set<X509Certificate> ownCertificate = Set.of(key.certificate());
            try (PeerConnections connections = new PeerConnections(
                    () -> membership,
                    RaftSettings.clientProperties(),
                    MemberTls.parameters(key, () -> ownCertificate))) {
                return copyFrom(new BackupSource(slot, membership, connections, quorumTimeout), subjectKeys, settings);
            } catch (IOException e) {
                lastFailure = backupFailed(slot.id() + " did not provide its data: " + e.getMessage(), e);
            }
        }
        throw lastFailure;
    }

    /** Reads the voter's address from its directory or, in a cluster, from the node list. */
    private RaftMembership membership(VoterSlot slot) {
        return topology.nodes()
                .map(ClusterNodeRegistry::membership)
                .orElseGet(() -> new RaftMembership(
                        config.origin(),
                        DataFiles.readText(slot.directory().address()).stream()
                                .map(String::strip)
                                .map(address -> RaftMembership.peer(slot.id(), address, 0))
                                .toList()));
    }

    private LedgerBackup.BackupResult copyFrom(BackupSource source, Optional<Path> subjectKeys, String settings)
            throws IOException {
        source.size(BackupSource.MAIN); // the voter must be running even if nothing is new
        DataFiles.createOwnerOnly(target.root(), target.store());
        DirectoryLock lock = DirectoryLock.acquire(target.store());
        try (lock) {
            requireSameRecipient();
            return copyLocked(source, subjectKeys, settings);
        }
    }

    /** Earlier segments are never rewritten, so one private key must open them all. */
    private void requireSameRecipient() {
        Path file = target.root().resolve("recipient");
        if (!DataFiles.readText(file).orElse(recipient).strip().equals(recipient)) {
            throw backupFailed(target.root() + " is encrypted to another key; choose a new directory", null);
        }
        DataFiles.writeDurably(file, recipient + "\n");
    }

    private LedgerBackup.BackupResult copyLocked(BackupSource source, Optional<Path> subjectKeys, String settings)
            throws IOException {
        VoterSlot slot = source.slot();
        List<SideLedgerDirectory> sides = source.sides();
        ConsistentBackupCut cut = new ConsistentBackupCut(source, sides, target);
        CheckpointNote checkpoint = cut.main();
        long newEntries = copyLeaves(source, BackupSource.MAIN, checkpoint, target.store());
        Map<String, byte[]> files = new TreeMap<>();
        List<CheckpointNote> signed = new ArrayList<>(List.of(checkpoint));
        Map<String, Long> cuts = new TreeMap<>();
        long skipped = 0;
        for (SideLedgerDirectory side : sides) { // after the main ledger, so that everything it anchors is included
            CheckpointNote sideCheckpoint = copySide(source, side, cut.size(side.name()), files);
            signed.add(sideCheckpoint);
            if (side.shardSince().isPresent()) {
                cuts.put(side.name(), cut.size(side.name()));
                skipped += sideCheckpoint.head().size() - cut.size(side.name());
            }
        }
        if (source.sides().size() != sides.size()) {
            throw new IOException("a ledger was added in the meantime; repeat the command");
        }
        UUID log = checkpoint.head().size() == 0
                ? new UUID(0, 0)
                : source.leaves(BackupSource.MAIN, 0).getFirst().id();
        DataFiles.makeOwnerOnly(target.root());
        // After the leaves, so that every erasure they record is reflected in the keys.
        RaftGroupId subjectKeyGroup = source.membership().subjectKeyGroup();
        boolean unconfirmed = subjectKeys.isPresent() && !source.awaitCaughtUp(subjectKeyGroup);
        Optional<byte[]> encodedKeys = subjectKeys.isEmpty()
                ? Optional.empty()
                : Optional.of(new BackupDirectory.SubjectKeysFile(
                                log,
                                checkpoint.head().size(),
                                SubjectKeyTransfer.fetch(source.sourceFor(subjectKeyGroup), source.peer()))
                        .encode());
        // Keys last, so that they decrypt everything copied so far.
        addFiles(files, slot, settings);
        if (!signed.stream().allMatch(note -> BackupDirectory.isSigned(files, note, note.origin()))) {
            throw new IOException("the log's key was changed in the meantime; repeat the command");
        }
        byte[] archive = BackupEncryption.encrypt(BackupDirectory.pack(files), recipient);
        target.publish(
                new BackupDirectory.Manifest(
                        slot.id(), !topology.isStandalone(), Sha256.hex(archive), log, cuts, checkpoint),
                archive,
                () -> subjectKeys.ifPresent(file -> write(file, encodedKeys.orElseThrow())));
        return new LedgerBackup.BackupResult(
                checkpoint.toCheckpoint(), newEntries, slot.id(), cut.isCurrent() ? 0 : skipped, unconfirmed);
    }

    /** Copies a side ledger up to a checkpoint that covers, and thus proves, the cut. */
    private CheckpointNote copySide(BackupSource source, SideLedgerDirectory side, long cut, Map<String, byte[]> files)
            throws IOException {
        String path = BackupDirectory.SIDES_PREFIX + side.name();
        CheckpointNote sideCheckpoint = source.awaitCheckpoint(side.name(), cut);
        copyLeaves(source, side.name(), sideCheckpoint, target.sideStore(side.name()));
        files.put(path, sideCheckpoint.note().render().getBytes(StandardCharsets.UTF_8));
        DataFiles.read(side.shardMarker()).ifPresent(mark -> files.put(path + SideLedgerDirectory.SHARD_SUFFIX, mark));
        return sideCheckpoint;
    }

    private void write(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            DataFiles.writeDurably(file, BackupEncryption.encrypt(bytes, recipient));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return the number of leaves added */
    private long copyLeaves(BackupSource source, String ledger, CheckpointNote checkpoint, Path destination)
            throws IOException {
        DataFiles.createOwnerOnly(target.root(), destination.getParent(), destination);
        BackupSegmentStore store = new BackupSegmentStore(destination);
        long before = store.size();
        if (!store.extend(source, ledger, checkpoint.head(), recipient)) {
            throw backupFailed(
                    destination + " holds " + before + " entries whose history differs from this log, which has "
                            + checkpoint.head().size()
                            + ". It was left unchanged: keep it, as it may hold entries that this"
                            + " log has lost, and choose a new directory",
                    null);
        }
        return checkpoint.head().size() - before;
    }

    /** Adds the node's other files, including the voter's keys. */
    private void addFiles(Map<String, byte[]> files, VoterSlot slot, String settings) {
        add(files, config.data(), "", NODE_FILES);
        add(files, config.data().resolve("calendars"), "calendars/", ".+");
        add(files, slot.directory().keys(), slot.id() + "/keys/", ".+");
        files.put(LedgerBackup.SETTINGS, settings.getBytes(StandardCharsets.UTF_8));
    }

    private static void add(Map<String, byte[]> files, Path directory, String prefix, String names) {
        DataFiles.list(directory)
                .filter(Files::isRegularFile)
                .filter(file -> file.getFileName().toString().matches(names))
                .filter(file -> !file.getFileName().toString().matches(".*\\.(new|tmp)"))
                .forEach(file -> DataFiles.read(file).ifPresent(data -> files.put(prefix + file.getFileName(), data)));
    }

    static LedgerException.Unavailable backupFailed(String reason, Exception cause) {
        return new LedgerException.Unavailable(
                "No backup was made: " + reason + ". The previous backup is unchanged", cause);
    }
}
