package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.attestation.ConformanceStatementVerifier;
import org.chancery.audit.attestation.ConformanceStatementVerifier.Outcome;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a witness's last statement for a log, with its findings, to serve while the checker catches up after a
 * restart. A stored statement with an invalid signature or list is ignored, since a new one will be issued.
 */
final class ConformanceStatementStore {

    private static final Logger LOG = LoggerFactory.getLogger(ConformanceStatementStore.class);

    private final Path statementFile;
    private final Path findingsFile;
    private final DiskIo disk;

    /** @param directory the witness's directory for this log */
    ConformanceStatementStore(Path directory, DiskIo disk) {
        this.statementFile = directory.resolve("lawfulness");
        this.findingsFile = directory.resolve("lawfulness.findings");
        this.disk = disk;
    }

    /** Loads the stored statement; empty if it is missing or invalid. */
    Optional<ConformanceStatement> load(String origin, VerifierKey key) {
        if (!Files.exists(statementFile) || !Files.exists(findingsFile)) {
            return Optional.empty();
        }
        try {
            Outcome outcome = new ConformanceStatementVerifier(List.of(key))
                    .verify(Files.readAllBytes(statementFile), Optional.of(Files.readAllBytes(findingsFile)));
            if (outcome instanceof Outcome.Genuine genuine
                    && genuine.note().origin().equals(origin)) {
                return Optional.of(ConformanceStatementFactory.create(genuine));
            }
            LOG.warn(
                    "{} is not a valid statement of this witness; ignoring it, a new one will be issued",
                    statementFile);
        } catch (IOException e) {
            LOG.warn("{} cannot be read; a new statement will be issued: {}", statementFile, e.toString());
        }
        return Optional.empty();
    }

    /** Writes the findings first, since a statement is unusable without them. */
    void save(ConformanceStatement latest) throws IOException {
        disk.createDirectories(statementFile.getParent());
        disk.writeText(findingsFile, latest.findingsText());
        disk.writeText(statementFile, latest.note());
    }
}
