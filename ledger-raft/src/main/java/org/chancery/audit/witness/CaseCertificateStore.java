package org.chancery.audit.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.verify.MalformedTextException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one witness's latest certificate for each case. Files are named by the hash of the pseudonym, which rules out
 * path traversal. Callers must verify the signature of anything they read.
 */
final class CaseCertificateStore {

    /** Number of subdirectories, one per first byte of the hash. */
    static final int BUCKETS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(CaseCertificateStore.class);

    private final Path directory;
    private final DiskIo disk;

    CaseCertificateStore(Path directory) {
        this.directory = directory;
        this.disk = new FileSystemDiskIo(directory);
    }

    /** Returns a case's name in paths and URLs: the lower-case hex SHA-256 of its pseudonym. */
    static String hash(String caseName) {
        return Sha256.hex(caseName);
    }

    /** Finds a case's certificate; empty if it is unreadable or concerns another case. */
    Optional<CaseCertificateNote> find(String caseName) {
        return findByHash(hash(caseName));
    }

    /** @param hash must be in the format of {@link #hash} */
    Optional<CaseCertificateNote> findByHash(String hash) {
        Path file = file(hash);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CaseCertificateNote.parse(Files.readString(file)))
                    .filter(stored -> hash(stored.caseName()).equals(hash));
        } catch (IOException | MalformedTextException e) {
            return Optional.empty();
        }
    }

    /** Lists the hashes that start with this byte; none if listing fails. */
    List<String> listHashes(int bucket) {
        Path bucketDirectory = directory.resolve(HexFormat.of().toHexDigits((byte) bucket));
        if (!Files.isDirectory(bucketDirectory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(bucketDirectory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9a-f]{64}"))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("The certificates in {} cannot be listed: {}", bucketDirectory, e.toString());
            return List.of();
        }
    }

    /** Returns whether a file exists for the hash, without reading it. */
    boolean contains(String hash) {
        return Files.exists(file(hash));
    }

    /** Durably stores a certificate, replacing the previous one. */
    void save(CaseCertificateNote certificate) throws IOException {
        Path file = file(hash(certificate.caseName()));
        disk.createDirectories(file.getParent());
        disk.writeText(file, certificate.note().render());
    }

    /** Deletes a certificate, which works even on a full disk. */
    void delete(String caseName) throws IOException {
        Files.deleteIfExists(file(hash(caseName)));
    }

    /** Returns the store for the same witness's rejected certificates. */
    CaseCertificateStore rejectedStore() {
        return new CaseCertificateStore(directory.resolve("refused"));
    }

    private Path file(String hash) {
        return directory.resolve(hash.substring(0, 2)).resolve(hash);
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
