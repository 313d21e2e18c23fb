package org.chancery.engine.spi.module;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.engine.api.EngineException;

/** Runs a background task's items so that one that always fails cannot block those after it. */
public final class IndependentItems {

    private IndependentItems() {}

    /** @throws RuntimeException the first failure, after all items have run. A lost quorum or leadership ends it at once. */
    public static <T> void runAll(List<T> items, Consumer<T> task) {
        List<RuntimeException> failures = new ArrayList<>();
        for (T item : items) {
            try {
                task.accept(item);
            } catch (EngineException.NoQuorum
                    | EngineException.NotCurrent
                    | EngineException.UnknownOutcome unavailable) {
                throw unavailable;
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }
}
