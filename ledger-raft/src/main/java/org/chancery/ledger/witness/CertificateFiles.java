package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.log.Disk;
import org.chancery.ledger.log.FileDisk;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.Rfc6962;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one witness's latest certificate for each case. Files are named by the hash of the pseudonym, which rules out
 * path traversal. Callers must verify the signature of anything they read.
 */
final class CertificateFiles {

    /** Number of subdirectories, one per first byte of the hash. */
    static final int PARTS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(CertificateFiles.class);

    private final Path folder;
    private final Disk disk;

    CertificateFiles(Path folder) {
        this.folder = folder;
        this.disk = new FileDisk(folder);
    }

    /** Returns a case's name in paths and URLs: the lower-case hex SHA-256 of its pseudonym. */
    static String hash(String caseName) {
        return new Hash(Rfc6962.sha256(caseName.getBytes(StandardCharsets.UTF_8))).hex();
    }

    /** Finds a case's certificate; empty if it is unreadable or concerns another case. */
    Optional<CaseCertificateNote> of(String caseName) {
        return byHash(hash(caseName));
    }

    /** @param hash must be in the format of {@link #hash} */
    Optional<CaseCertificateNote> byHash(String hash) {
        Path file = file(hash);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CaseCertificateNote.parse(Files.readString(file)))
                    .filter(kept -> hash(kept.caseName()).equals(hash));
        } catch (IOException | MalformedTextException e) {
            return Optional.empty();
        }
    }

    /** Lists the hashes that start with this byte; none if listing fails. */
    List<String> hashes(int first) {
        Path part = folder.resolve(HexFormat.of().toHexDigits((byte) first));
        if (!Files.isDirectory(part)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(part)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9a-f]{64}"))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("The certificates in {} cannot be listed: {}", part, e.toString());
            return List.of();
        }
    }

    /** Returns whether a file exists for the hash, without reading it. */
    boolean has(String hash) {
        return Files.exists(file(hash));
    }

    /** Durably stores a certificate, replacing the previous one. */
    void keep(CaseCertificateNote certificate) throws IOException {
        Path file = file(hash(certificate.caseName()));
        disk.createFolders(file.getParent());
        disk.publish(file, List.of(certificate.note().render().getBytes(StandardCharsets.UTF_8)));
    }

    /** Deletes a certificate, which works even on a full disk. */
    void forget(String caseName) throws IOException {
        Files.deleteIfExists(file(hash(caseName)));
    }

    /** Returns the store for the same witness's rejected certificates. */
    CertificateFiles refused() {
        return new CertificateFiles(folder.resolve("refused"));
    }

    private Path file(String hash) {
        return folder.resolve(hash.substring(0, 2)).resolve(hash);
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
