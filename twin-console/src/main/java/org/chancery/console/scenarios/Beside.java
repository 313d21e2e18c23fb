package org.chancery.console.scenarios;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;

/** Runs slow work in the background and delivers the result to the UI. */
final class Beside {

    private Beside() {}

    /**
     * @param work runs on a thread with no UI or security context
     * @param done called on the UI thread unless the page has closed, as is the error callback
     */
    static <T> void run(Supplier<T> work, Consumer<T> done, Consumer<EngineException> refused) {
        UI page = UI.getCurrent();
        Thread.ofVirtual().name("scenarios").start(() -> {
            try {
                T result = work.get();
                tell(page, () -> done.accept(result));
            } catch (RuntimeException e) {
                EngineException refusal =
                        e instanceof EngineException own ? own : new EngineException.Failed("scenarios", e);
                tell(page, () -> refused.accept(refusal));
            }
        });
    }

    /** @return whether the UI is still attached */
    static boolean tell(UI page, Runnable showing) {
        try {
            page.access(showing::run);
            return true;
        } catch (UIDetachedException gone) {
            return false;
        }
    }
}
