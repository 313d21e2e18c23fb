package org.chancery.ledger.raft;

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
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.Backup;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.CheckpointNote;

/**
 * Backs up a running node; see {@link Backup#make}. It fetches leaves from a voter as a lagging peer would, using that
 * voter's key. The node is never blocked, and only entries missing from the last backup are transferred.
 */
public final class BackupMaking {

    private final QuorumConfig config;
    private final Seats seats;
    private final BackupFolder target;

    private BackupMaking(QuorumConfig config, Path target) {
        this.config = config;
        this.seats = Seats.of(config);
        this.target = new BackupFolder(target);
    }

    public static Backup.Made make(QuorumConfig config, Path target, Optional<Path> personKeys, String settings) {
        return make(config, target, personKeys, settings, BackupSource.PATIENCE);
    }

    /** @param majority time to wait for a quorum, which shards and subject keys need */
    static Backup.Made make(
            QuorumConfig config, Path target, Optional<Path> personKeys, String settings, Duration majority) {
        if (personKeys
                .filter(file -> liesIn(file, target) || liesIn(file, config.data()))
                .isPresent()) {
            throw notMade(
                    "subject keys must not be stored in the backup or in the data directory, because"
                            + " erasure would not reach them; choose a file elsewhere, of which no older copies are kept",
                    null);
        }
        BackupMaking making = new BackupMaking(config, target);
        if (making.target.isForeign()) {
            throw notMade(target + " holds other files; choose a dedicated directory", null);
        }
        return making.fromWhoAnswers(personKeys, settings, majority);
    }

    private static boolean liesIn(Path file, Path folder) {
        try {
            return file.toFile()
                    .getCanonicalFile()
                    .toPath()
                    .startsWith(folder.toFile().getCanonicalPath());
        } catch (IOException e) {
            throw notMade("the location of " + file + " cannot be resolved", e);
        }
    }

    private Backup.Made fromWhoAnswers(Optional<Path> personKeys, String settings, Duration majority) {
        LedgerException.Unavailable silence = notMade("there is no ledger in " + config.data(), null);
        for (VoterSlot slot : seats.here()) {
            if (!slot.folder().hasStore() || !Files.exists(slot.folder().memberKey())) {
                continue;
            }
            Membership membership = membership(slot);
            MemberKey key = MemberKey.in(slot.folder().memberKey(), slot.id());
            Set<X509Certificate> itself = Set.of(key.certificate());
            try (MemberLines lines = new MemberLines(
                    () -> membership, RaftSettings.ofClient(), MemberTls.parameters(key, () -> itself))) {
                return from(new BackupSource(slot, membership, lines, majority), personKeys, settings);
            } catch (IOException e) {
                silence = notMade(slot.id() + " did not provide its data: " + e.getMessage(), e);
            }
        }
        throw silence;
    }

    /** Reads the voter's address from its directory or, in a cluster, from the node list. */
    private Membership membership(VoterSlot slot) {
        return seats.nodes()
                .map(NodeList::membership)
                .orElseGet(() -> new Membership(
                        config.origin(),
                        VoterFolder.read(slot.folder().address()).stream()
                                .map(address -> new String(address, StandardCharsets.US_ASCII).strip())
                                .map(address -> Membership.peer(slot.id(), address, 0))
                                .toList()));
    }

    private Backup.Made from(BackupSource source, Optional<Path> personKeys, String settings) throws IOException {
        VoterSlot slot = source.slot();
        source.size(BackupSource.MAIN); // the voter must be running even if nothing is new
        List<SideFolder> sides = source.sides();
        BackupCut cut = new BackupCut(source, sides, target);
        CheckpointNote checkpoint = cut.main();
        long fresh = copyLeaves(source, BackupSource.MAIN, checkpoint, target.store());
        Map<String, byte[]> files = new TreeMap<>();
        List<CheckpointNote> signed = new ArrayList<>(List.of(checkpoint));
        long beyond = 0;
        for (SideFolder side : sides) { // after the main ledger, so that everything it anchors is included
            CheckpointNote reached = copySide(source, side, cut.size(side.name()), files);
            signed.add(reached);
            beyond += side.shardSince().isPresent() ? reached.head().size() - cut.size(side.name()) : 0;
        }
        if (source.sides().size() != sides.size()) {
            throw new IOException("a ledger was added in the meantime; repeat the command");
        }
        UUID log = target.firstRecord();
        VoterFolder.closeFiles(target.root());
        // After the leaves, so that every erasure they record is reflected in the keys.
        RaftGroupId ofPersons = source.membership().personsGroup();
        boolean doubtful = personKeys.isPresent() && !source.catchesUp(ofPersons);
        Optional<byte[]> persons = personKeys.isEmpty()
                ? Optional.empty()
                : Optional.of(new BackupFolder.PersonKeysFile(
                                log, checkpoint.head().size(), PersonKeyCopy.from(source.of(ofPersons), source.peer()))
                        .encode());
        // Keys last, so that they decrypt everything copied so far.
        addFiles(files, slot, settings);
        if (!signed.stream().allMatch(note -> BackupFolder.isSigned(files, note, note.origin()))) {
            throw new IOException("the log's key was changed in the meantime; repeat the command");
        }
        byte[] archive = BackupFolder.pack(files);
        target.publish(
                new BackupFolder.Manifest(slot.id(), !seats.alone(), BackupFolder.digest(archive), checkpoint),
                archive,
                () -> personKeys.ifPresent(file -> write(file, persons.orElseThrow())));
        return new Backup.Made(checkpoint.checkpoint(), fresh, slot.id(), cut.isCurrent() ? 0 : beyond, doubtful);
    }

    /** Copies a side ledger up to a checkpoint that covers, and thus proves, the cut. */
    private CheckpointNote copySide(BackupSource source, SideFolder side, long cut, Map<String, byte[]> files)
            throws IOException {
        String path = BackupFolder.SIDES + side.name();
        CheckpointNote reached = source.signed(side.name(), cut);
        copyLeaves(source, side.name(), reached, target.sideStore(side.name()));
        files.put(path, reached.note().render().getBytes(StandardCharsets.UTF_8));
        VoterFolder.read(side.shardMark()).ifPresent(mark -> {
            files.put(path + SideFolder.SHARD, mark);
            files.put(path + BackupFolder.CUT, Long.toString(cut).getBytes(StandardCharsets.US_ASCII));
        });
        return reached;
    }

    private static void write(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            VoterFolder.writeDurably(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return the number of leaves added */
    private long copyLeaves(BackupSource source, String ledger, CheckpointNote checkpoint, Path into)
            throws IOException {
        VoterFolder.createOwnerOnly(target.root(), into.getParent(), into);
        try (LogStore store = LogStore.open(into)) {
            long before = store.size();
            boolean another = before > checkpoint.head().size();
            if (!another) {
                LeafCopy.upTo(source.of(source.group(ledger)), source.peer(), store, checkpoint.head());
            }
            if (another || !store.head().equals(checkpoint.head())) {
                throw notMade(
                        into + " holds " + before + " entries whose history differs from this log, which has "
                                + checkpoint.head().size() + ". It was left unchanged: keep it, as it may hold entries that this"
                                + " log has lost, and choose a new directory",
                        null);
            }
            store.sync();
            return store.size() - before;
        }
    }

    /** Adds the node's other files, including the voter's keys. */
    private void addFiles(Map<String, byte[]> files, VoterSlot slot, String settings) {
        add(files, config.data(), "");
        add(files, config.data().resolve("calendars"), "calendars/");
        add(files, slot.folder().keys(), slot.id() + "/keys/");
        files.put(Backup.SETTINGS, settings.getBytes(StandardCharsets.UTF_8));
    }

    private static void add(Map<String, byte[]> files, Path folder, String prefix) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> all = Files.list(folder)) {
            all.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().matches("node\\.lock|.*\\.(new|tmp)"))
                    .forEach(file ->
                            VoterFolder.read(file).ifPresent(bytes -> files.put(prefix + file.getFileName(), bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LedgerException.Unavailable notMade(String why, Exception cause) {
        return new LedgerException.Unavailable(
                "No backup was made: " + why + ". The previous backup is unchanged", cause);
    }
}
