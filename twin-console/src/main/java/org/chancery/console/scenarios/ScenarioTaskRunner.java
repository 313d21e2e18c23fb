package org.chancery.console.scenarios;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;

/** Runs slow work in the background and delivers the result to the UI. */
final class ScenarioTaskRunner {

    private ScenarioTaskRunner() {}

    /**
     * @param work runs on a thread with no UI or security context
     * @param onSuccess called on the UI thread unless the page has closed, as is the error callback
     */
    static <T> void run(Supplier<T> work, Consumer<T> onSuccess, Consumer<EngineException> onError) {
        UI ui = UI.getCurrent();
        Thread.ofVirtual().name("scenarios").start(() -> {
            try {
                T result = work.get();
                access(ui, () -> onSuccess.accept(result));
            } catch (RuntimeException e) {
                EngineException error = e instanceof EngineException engineError
                        ? engineError
                        : new EngineException.Failed("scenarios", e);
                access(ui, () -> onError.accept(error));
            }
        });
    }

    /** @return whether the UI is still attached */
    static boolean access(UI ui, Runnable update) {
        try {
            ui.access(update::run);
            return true;
        } catch (UIDetachedException detached) {
            return false;
        }
    }
}
