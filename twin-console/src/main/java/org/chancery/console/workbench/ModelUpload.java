package org.chancery.console.workbench;

import com.vaadin.flow.server.streams.UploadEvent;
import com.vaadin.flow.server.streams.UploadHandler;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import org.chancery.engine.Drafts;

/** Takes files into memory, within limits that hold whatever the browser was told. */
final class ModelUpload implements UploadHandler {

    private static final long serialVersionUID = 1;

    private final transient BiConsumer<String, byte[]> taken;
    private final transient Runnable tooBig;

    /** Both are called within the screen's own thread. */
    ModelUpload(BiConsumer<String, byte[]> taken, Runnable tooBig) {
        this.taken = taken;
        this.tooBig = tooBig;
    }

    @Override
    public void handleUploadRequest(UploadEvent event) throws IOException {
        byte[] content;
        try (InputStream in = event.getInputStream()) {
            content = in.readNBytes(Drafts.MOST_BYTES + 1); // never more, whatever length was announced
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
