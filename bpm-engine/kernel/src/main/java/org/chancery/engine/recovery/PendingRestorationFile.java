package org.chancery.engine.recovery;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.RowRestoration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Stores an offline row restoration until the node runs again and records it in the ledger. */
public final class PendingRestorationFile {

    private static final Logger LOG = LoggerFactory.getLogger(PendingRestorationFile.class);

    private final Path file;

    /** @param directory the node's state directory */
    public PendingRestorationFile(Path directory) {
        this.file = directory.resolve("restored.json");
    }

    /** @return whether nothing is pending, so that another restoration may be written */
    boolean isEmpty() {
        return Files.notExists(file);
    }

    void write(RowRestoration restoration) {
        Path temporary = file.resolveSibling("restored.json.new");
        try {
            Files.write(temporary, JSON.writeValueAsBytes(restoration));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Records the pending restoration and deletes the file. If recording is rejected, the next call retries.
     *
     * @param recorder records a restoration in the ledger; must be idempotent
     */
    public void recordPending(Consumer<RowRestoration> recorder) {
        if (isEmpty()) {
            return;
        }
        try {
            recorder.accept(JSON.readValue(file.toFile(), RowRestoration.class));
            Files.delete(file);
        } catch (EngineException rejected) {
            LOG.debug("The restoration cannot be recorded in the ledger yet", rejected);
        } catch (IOException | JacksonException e) {
            LOG.error("The restoration was not recorded in the ledger: {} cannot be read and was moved aside", file, e);
            moveAside();
        }
    }

    private void moveAside() {
        try {
            Files.move(file, file.resolveSibling("restored.json.unread"), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
