package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/** Stores a witness's last cosigned checkpoint and fork evidence for one log. All writes are atomic and durable. */
final class WitnessCheckpointStore {

    /** More evidence adds nothing, and a malicious log could fill the disk with it. */
    static final int MAX_EVIDENCE = 100;

    private static final String CHECKPOINT = "checkpoint";
    private static final String OTHER = "other";
    private static final int ROOT_DIGITS = 16;

    private final Path directory;
    private final DiskIo disk;

    /** @param directory the witness's directory for this log */
    WitnessCheckpointStore(Path directory, DiskIo disk) {
        this.directory = directory;
        this.disk = disk;
    }

    /** The ways in which two signed checkpoints can conflict. */
    enum ForkType {
        /** One size with two roots, which by itself proves a fork. */
        SPLIT_VIEW("split-view"),
        /** The log's own tiles do not prove them consistent. */
        INCONSISTENT("inconsistent");

        private final String directory;

        ForkType(String directory) {
            this.directory = directory;
        }
    }

    /** A cosigned checkpoint. */
    record StoredCheckpoint(SignedNote note, TreeHead head) {}

    /**
     * Loads the last cosigned checkpoint, if any.
     *
     * @throws LedgerException.DamagedStore if it lacks this witness's cosignature; continuing would lose track of what
     *     was signed
     */
    Optional<StoredCheckpoint> load(WitnessKey own) throws IOException {
        Path file = directory.resolve(CHECKPOINT);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            SignedNote note = SignedNote.parse(Files.readString(file));
            if (own.verify(note) instanceof WitnessKey.CosignatureStatus.Cosigned) {
                return Optional.of(
                        new StoredCheckpoint(note, CheckpointText.of(note).head()));
            }
            throw damaged(file, "this witness did not cosign it");
        } catch (MalformedTextException e) {
            throw damaged(file, e.getMessage());
        }
    }

    private static LedgerException.DamagedStore damaged(Path file, String problem) {
        return new LedgerException.DamagedStore(
                file.toString(),
                0,
                problem,
                "It holds this witness's last cosigned checkpoint, without which it cannot cosign. Do not put an older copy"
                        + " back: create a new witness with its own directory and key");
    }

    void save(SignedNote cosigned) throws IOException {
        disk.createDirectories(directory);
        disk.writeText(directory.resolve(CHECKPOINT), cosigned.render());
    }

    /** Stores two conflicting checkpoints. Idempotent. */
    void saveEvidence(ForkType kind, SignedNote cosigned, SignedNote other) throws IOException {
        Path pair = directory.resolve(kind.directory).resolve(name(other));
        if (Files.exists(pair.resolve(OTHER)) || listEvidence(kind).size() >= MAX_EVIDENCE) {
            return;
        }
        disk.createDirectories(pair);
        disk.writeText(pair.resolve("cosigned"), cosigned.render());
        disk.writeText(pair.resolve(OTHER), other.render());
    }

    /** Lists the directories of complete pairs, each with the files {@code cosigned} and {@code other}. */
    List<Path> listEvidence(ForkType kind) throws IOException {
        Path pairs = directory.resolve(kind.directory);
        if (!Files.isDirectory(pairs)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(pairs)) {
            return all.filter(pair -> Files.exists(pair.resolve(OTHER)))
                    .sorted()
                    .toList();
        }
    }

    private static String name(SignedNote note) throws IOException {
        try {
            TreeHead head = CheckpointText.of(note).head();
            return head.size() + "-" + head.root().hex().substring(0, ROOT_DIGITS);
        } catch (MalformedTextException e) {
            throw new IOException("not a checkpoint", e);
        }
    }
}
