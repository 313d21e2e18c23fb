package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.Command;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {

    @Test
    void tasksBeyondTheQueueAreRefusedAndTheOthersFinish() throws InterruptedException {
        UI ui = new UI() {
            @Override
            public Future<Void> access(Command command) {
                command.execute();
                return CompletableFuture.completedFuture(null);
            }
        };
        CompletableFuture<String> gate = new CompletableFuture<>();
        CountDownLatch ended = new CountDownLatch(400);
        List<String> errors = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 400; i++) {
            new BackgroundTask<>("test", gate::join, result -> {}, error -> errors.add(error.code()))
                    .start(ui, callback -> {
                        callback.run();
                        ended.countDown();
                    });
        }
        gate.complete("");
        ended.await();
        assertThat(errors).hasSizeBetween(100, 200).containsOnly("console.busy");
    }
}
