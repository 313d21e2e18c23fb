package org.chancery.console.workbench;

import com.vaadin.flow.server.streams.UploadEvent;
import com.vaadin.flow.server.streams.UploadHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import org.chancery.engine.api.workbench.DraftService;

/** Reads uploads into memory, enforcing the size limits on the server. */
final class ModelUploadHandler implements UploadHandler {

    private final transient BiConsumer<String, byte[]> onFile;
    private final transient Runnable onTooLarge;

    /** Both callbacks run on the UI thread. */
    ModelUploadHandler(BiConsumer<String, byte[]> onFile, Runnable onTooLarge) {
        this.onFile = onFile;
        this.onTooLarge = onTooLarge;
    }

    @Override
    public void handleUploadRequest(UploadEvent event) throws IOException {
        byte[] content;
        try (InputStream in = event.getInputStream()) {
            content = in.readNBytes(DraftService.MAX_TOTAL_BYTES + 1); // ignore the declared length
        }
        if (content.length > DraftService.MAX_TOTAL_BYTES) {
            event.reject("too big");
            event.getUI().access(onTooLarge::run);
        } else {
            String name = event.getFileName();
            event.getUI().access(() -> onFile.accept(name, content));
        }
    }

    @Override
    public long getFileSizeMax() {
        return DraftService.MAX_TOTAL_BYTES;
    }

    @Override
    public long getRequestSizeMax() {
        return 2L * DraftService.MAX_TOTAL_BYTES;
    }

    @Override
    public long getFileCountMax() {
        return DraftService.MAX_FILES;
    }
}
