package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;

/**
 * Runs slow work in the background and delivers the result to the UI, unless the page has been closed. All users share
 * one bounded pool; when its queue is full, the task fails without starting.
 *
 * @param name names the operation in the log
 * @param work runs on a thread with no UI or security context
 * @param onSuccess called with the UI locked, as is {@code onError}
 */
public record BackgroundTask<T>(
        String name, Supplier<T> work, Consumer<T> onSuccess, Consumer<EngineException> onError) {

    private static final ExecutorService POOL = DaemonThreads.boundedPool("console-task", 16, 200);

    /** Starts a task for the current UI, whose result is always delivered. */
    public static <T> void run(
            String name, Supplier<T> work, Consumer<T> onSuccess, Consumer<EngineException> onError) {
        new BackgroundTask<>(name, work, onSuccess, onError).start(UI.getCurrent(), Runnable::run);
    }

    /** @param delivery called with the UI locked; runs the callback that it receives, unless the result is stale */
    public void start(UI ui, Consumer<Runnable> delivery) {
        try {
            POOL.execute(() -> {
                Runnable callback = execute();
                access(ui, () -> delivery.accept(callback));
            });
        } catch (RejectedExecutionException full) {
            access(ui, () -> delivery.accept(() -> onError.accept(busy())));
        }
    }

    static EngineException busy() {
        return new EngineException.NotPermitted("console.busy", Map.of());
    }

    private Runnable execute() {
        try {
            T result = work.get();
            return () -> onSuccess.accept(result);
        } catch (RuntimeException e) {
            return () -> onError.accept(EngineException.of(name, e));
        }
    }

    /** Updates a UI from another thread. Returns false if the page has been closed. */
    public static boolean access(UI ui, Runnable update) {
        try {
            ui.access(update::run);
            return true;
        } catch (UIDetachedException closed) {
            return false;
        }
    }
}
