package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.log.Disk;
import org.chancery.ledger.verify.StatementVerifier;
import org.chancery.ledger.verify.StatementVerifier.Outcome;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a witness's last statement for a log, with its findings, to serve while the checker catches up after a
 * restart. A stored statement with an invalid signature or list is ignored, since a new one will be issued.
 */
final class StatementFiles {

    private static final Logger LOG = LoggerFactory.getLogger(StatementFiles.class);

    private final Path statement;
    private final Path list;
    private final Disk disk;

    /** @param folder the witness's directory for this log */
    StatementFiles(Path folder, Disk disk) {
        this.statement = folder.resolve("lawfulness");
        this.list = folder.resolve("lawfulness.findings");
        this.disk = disk;
    }

    /** Loads the stored statement; empty if it is missing or invalid. */
    Optional<Lawfulness> newest(String origin, VerifierKey key) {
        if (!Files.exists(statement) || !Files.exists(list)) {
            return Optional.empty();
        }
        try {
            Outcome outcome = new StatementVerifier(List.of(key))
                    .verify(Files.readAllBytes(statement), Optional.of(Files.readAllBytes(list)));
            if (outcome instanceof Outcome.Genuine genuine
                    && genuine.note().origin().equals(origin)) {
                return Optional.of(new Lawfulness(
                        key.name(),
                        key.text(),
                        genuine.note().head(),
                        genuine.note().at(),
                        genuine.findings().orElseThrow(),
                        genuine.note().note().render()));
            }
            LOG.warn("{} is not a valid statement of this witness; ignoring it, a new one will be issued", statement);
        } catch (IOException e) {
            LOG.warn("{} cannot be read; a new statement will be issued: {}", statement, e.toString());
        }
        return Optional.empty();
    }

    /** Writes the findings first, since a statement is unusable without them. */
    void keep(Lawfulness said) throws IOException {
        disk.createFolders(statement.getParent());
        disk.publish(list, List.of(said.findingsText().getBytes(StandardCharsets.UTF_8)));
        disk.publish(statement, List.of(said.note().getBytes(StandardCharsets.UTF_8)));
    }
}
