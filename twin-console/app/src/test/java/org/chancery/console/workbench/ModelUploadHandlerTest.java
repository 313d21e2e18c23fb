package org.chancery.console.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.Command;
import com.vaadin.flow.server.streams.UploadEvent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.chancery.engine.api.workbench.DraftService;
import org.junit.jupiter.api.Test;

class ModelUploadHandlerTest {

    private final List<Integer> accepted = new ArrayList<>();
    private final List<String> rejected = new ArrayList<>();
    private final ModelUploadHandler upload =
            new ModelUploadHandler((name, content) -> accepted.add(content.length), () -> rejected.add("too big"));

    @Test
    void fileOfTheLargestSizeIsTaken() throws IOException {
        upload.handleUploadRequest(new FakeUploadEvent(DraftService.MAX_TOTAL_BYTES));
        assertThat(accepted).containsExactly(DraftService.MAX_TOTAL_BYTES);
        assertThat(rejected).isEmpty();
    }

    @Test
    void largerOneIsRejectedWhateverLengthItAnnounces() throws IOException {
        FakeUploadEvent event = new FakeUploadEvent(DraftService.MAX_TOTAL_BYTES + 1);
        upload.handleUploadRequest(event);
        assertThat(accepted).isEmpty();
        assertThat(rejected).hasSize(1);
        assertThat(event.isRejected()).isTrue();
        assertThat(List.of(upload.getFileSizeMax(), upload.getRequestSizeMax(), upload.getFileCountMax()))
                .allMatch(limit -> limit > 0);
    }

    private static final class FakeUploadEvent extends UploadEvent {
        private final int size;

        FakeUploadEvent(int size) {
            super(null, null, null, "a.bpmn", 3, "text/xml", null, null);
            this.size = size;
        }

        @Override
        public InputStream getInputStream() {
            return new ByteArrayInputStream(new byte[size]);
        }

        @Override
        public UI getUI() {
            return new SynchronousUi();
        }
    }

    private static final class SynchronousUi extends UI {

        @Override
        public Future<Void> access(Command command) {
            command.execute();
            return CompletableFuture.completedFuture(null);
        }
    }
}
