package org.chancery.audit.witness;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.audit.attestation.FindingListCodec;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.Hash;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleFrontier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists a witness's checker state for one log. The {@code memory} file is signed with the conformance key and covers
 * the origin, rules version, checked tree, findings and the accompanying {@link CheckerRecordFile}. A snapshot that is
 * incomplete, wrongly signed, or from another log or rules version is ignored.
 */
final class CheckerSnapshotStore {

    private static final Logger LOG = LoggerFactory.getLogger(CheckerSnapshotStore.class);

    /** Domain separator: nothing else that the key signs starts with this line. */
    private static final String FIRST_LINE = "chancery judge memory v1\n";

    /** Length of an Ed25519 signature, which the file ends with. */
    private static final int SIGNATURE_BYTES = 64;

    private static final String SNAPSHOT_FILE = "memory";
    private static final String RECORDS_PREFIX = "records-";

    private final Path directory;
    private final DiskIo disk;
    private final FileSigningKey key;
    private final String origin;

    /**
     * A saved checker state.
     *
     * @param frontier the frontier of the checked entries
     * @param findings their findings
     * @param checkerState the state that the checker returned
     */
    record Snapshot(
            MerkleFrontier frontier,
            List<ConformanceFinding> findings,
            byte[] checkerState,
            CheckerRecordFile.Extent records) {}

    CheckerSnapshotStore(Path directory, DiskIo disk, FileSigningKey key, String origin) {
        this.directory = directory;
        this.disk = disk;
        this.key = key;
        this.origin = origin;
    }

    /** Loads the latest snapshot for this rules version. An invalid one is logged and ignored. */
    Optional<Snapshot> load(String rulesVersion) {
        Path file = directory.resolve(SNAPSHOT_FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(Files.readAllBytes(file), rulesVersion));
        } catch (IOException | MalformedTextException | RuntimeException e) {
            logRejected(e.getMessage());
            return Optional.empty();
        }
    }

    /** Logs that the snapshot is not used. */
    void logRejected(String reason) {
        LOG.warn("Ignoring the checker state in {} and replaying all entries: {}", directory, reason);
    }

    private Snapshot parse(byte[] file, String rulesVersion) throws IOException, MalformedTextException {
        int signedLength = file.length - SIGNATURE_BYTES;
        if (signedLength < 0
                || !key.algorithm()
                        .verify(
                                key.publicKey(),
                                Arrays.copyOf(file, signedLength),
                                Arrays.copyOfRange(file, signedLength, file.length))) {
            throw new IOException("this witness did not sign it");
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file, 0, signedLength));
        if (!new String(in.readNBytes(FIRST_LINE.length()), StandardCharsets.US_ASCII).equals(FIRST_LINE)) {
            throw new IOException("it is not a checker snapshot");
        }
        if (!in.readUTF().equals(origin)) {
            throw new IOException("it is about another log");
        }
        if (!in.readUTF().equals(rulesVersion)) {
            throw new IOException("it was written by another version of the checker");
        }
        long size = in.readLong();
        List<Hash> nodes = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            nodes.add(new Hash(in.readNBytes(Hash.LENGTH)));
        }
        List<ConformanceFinding> findings =
                FindingListCodec.parse(new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
        byte[] checkerState = in.readNBytes(in.readInt());
        CheckerRecordFile.Extent records =
                new CheckerRecordFile.Extent(in.readUTF(), in.readLong(), new Hash(in.readNBytes(Hash.LENGTH)));
        return new Snapshot(MerkleFrontier.of(size, nodes), findings, checkerState, records);
    }

    private byte[] encodeAndSign(Snapshot snapshot, String rulesVersion) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeBytes(FIRST_LINE);
            out.writeUTF(origin);
            out.writeUTF(rulesVersion);
            out.writeLong(snapshot.frontier().head().size());
            out.writeInt(snapshot.frontier().nodes().size());
            for (Hash node : snapshot.frontier().nodes()) {
                out.write(node.bytes());
            }
            byte[] findings = FindingListCodec.format(snapshot.findings()).getBytes(StandardCharsets.UTF_8);
            out.writeInt(findings.length);
            out.write(findings);
            out.writeInt(snapshot.checkerState().length);
            out.write(snapshot.checkerState());
            out.writeUTF(snapshot.records().file());
            out.writeLong(snapshot.records().length());
            out.write(snapshot.records().digest().bytes());
            out.write(key.sign(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected failure writing to memory", e);
        }
        return bytes.toByteArray();
    }

    /** Atomically replaces the snapshot. Its records must already be synced. */
    void save(Snapshot snapshot, String rulesVersion) throws IOException {
        disk.writeAtomically(directory.resolve(SNAPSHOT_FILE), List.of(encodeAndSign(snapshot, rulesVersion)));
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.startsWith(RECORDS_PREFIX)
                        && !name.equals(snapshot.records().file())) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Deletes the snapshot. */
    void delete() {
        try {
            Files.deleteIfExists(directory.resolve(SNAPSHOT_FILE));
        } catch (IOException e) {
            LOG.warn("Cannot delete the checker state in {}: {}", directory, e.toString());
        }
    }

    /** Opens the record file of a snapshot. */
    CheckerRecordFile openRecords(CheckerRecordFile.Extent records) throws IOException {
        return CheckerRecordFile.open(directory, records, disk);
    }

    /** Creates an empty record file next to the existing ones. */
    CheckerRecordFile createRecords() throws IOException {
        disk.createDirectories(directory);
        long last = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.matches(RECORDS_PREFIX + "\\d{1,18}")) {
                    last = Math.max(last, Long.parseLong(name.substring(RECORDS_PREFIX.length())));
                }
            }
        }
        return CheckerRecordFile.create(directory.resolve(RECORDS_PREFIX + (last + 1)), disk);
    }
}
