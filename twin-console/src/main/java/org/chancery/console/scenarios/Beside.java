package org.chancery.console.scenarios;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;

/** Work that takes seconds, done beside the page. */
final class Beside {

    private Beside() {}

    /**
     * @param work runs on a thread that knows neither page nor person
     * @param done like {@code refused}, is called in the page's thread, unless the page is gone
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

    /** @return whether the page is still there */
    static boolean tell(UI page, Runnable showing) {
        try {
            page.access(showing::run);
            return true;
        } catch (UIDetachedException gone) {
            return false;
        }
    }
}
