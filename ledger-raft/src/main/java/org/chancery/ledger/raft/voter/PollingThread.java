package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.util.function.Consumer;

/** A daemon thread that runs a task with a fixed delay before each run, until it is closed. */
final class PollingThread implements AutoCloseable {

    interface Task {
        void run() throws IOException;
    }

    private final Thread thread;
    private volatile boolean closed;

    /** Starts the thread. A failed run is passed to {@code onFailure}, and polling continues. */
    PollingThread(String name, long delayMillis, Task task, Consumer<Exception> onFailure) {
        thread = Thread.ofPlatform().daemon().name(name).start(() -> {
            while (!closed) {
                try {
                    Thread.sleep(delayMillis);
                    task.run();
                } catch (InterruptedException e) {
                    return;
                } catch (IOException | RuntimeException e) {
                    onFailure.accept(e);
                }
            }
        });
    }

    /** Interrupts the task, without waiting for it. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
