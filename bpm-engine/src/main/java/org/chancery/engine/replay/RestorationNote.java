package org.chancery.engine.replay;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.chancery.engine.EngineException;
import org.chancery.engine.Restoration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores an offline row restoration until the node runs again and records it in the ledger. */
public final class RestorationNote {

    private static final Logger LOG = LoggerFactory.getLogger(RestorationNote.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;

    /** @param folder the node's state directory */
    public RestorationNote(Path folder) {
        this.file = folder.resolve("restored.json");
    }

    /** @return whether nothing is pending, so that another restoration may be written */
    boolean isTold() {
        return Files.notExists(file);
    }

    void write(Restoration what) {
        Path fresh = file.resolveSibling("restored.json.new");
        try {
            Files.write(fresh, JSON.writeValueAsBytes(what));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Records the pending restoration and deletes the file. If recording is rejected, the next call retries. */
    public void tell(Teller teller) {
        if (isTold()) {
            return;
        }
        try {
            teller.tell(JSON.readValue(file.toFile(), Restoration.class));
            Files.delete(file);
        } catch (EngineException later) {
            LOG.debug("The restoration cannot be recorded in the ledger yet", later);
        } catch (IOException e) {
            LOG.error("The restoration was not recorded in the ledger: {} cannot be read and was moved aside", file, e);
            putAside();
        }
    }

    private void putAside() {
        try {
            Files.move(file, file.resolveSibling("restored.json.unread"), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Records a restoration in the ledger. Idempotent. */
    @FunctionalInterface
    public interface Teller {
        void tell(Restoration what);
    }
}
