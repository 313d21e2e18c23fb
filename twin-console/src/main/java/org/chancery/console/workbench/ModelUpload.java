package org.chancery.console.workbench;

import com.vaadin.flow.server.streams.UploadEvent;
import com.vaadin.flow.server.streams.UploadHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import org.chancery.engine.Drafts;

/** Reads uploads into memory, enforcing the size limits on the server. */
final class ModelUpload implements UploadHandler {

    private static final long serialVersionUID = 1;

    private final transient BiConsumer<String, byte[]> taken;
    private final transient Runnable tooBig;

    /** Both callbacks run on the UI thread. */
    ModelUpload(BiConsumer<String, byte[]> taken, Runnable tooBig) {
        this.taken = taken;
        this.tooBig = tooBig;
    }

    @Override
    public void handleUploadRequest(UploadEvent event) throws IOException {
        byte[] content;
        try (InputStream in = event.getInputStream()) {
            content = in.readNBytes(Drafts.MOST_BYTES + 1); // ignore the declared length
        }
        if (content.length > Drafts.MOST_BYTES) {
            event.reject("too big");
            event.getUI().access(tooBig::run);
        } else {
            String name = event.getFileName();
            event.getUI().access(() -> taken.accept(name, content));
        }
    }

    @Override
    public long getFileSizeMax() {
        return Drafts.MOST_BYTES;
    }

    @Override
    public long getRequestSizeMax() {
        return 2L * Drafts.MOST_BYTES;
    }

    @Override
    public long getFileCountMax() {
        return Drafts.MOST_FILES;
    }
}
