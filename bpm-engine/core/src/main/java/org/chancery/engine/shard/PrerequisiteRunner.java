package org.chancery.engine.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;

/**
 * Runs an idempotent step that a command depends on. It uses a separate thread, so that its record does not inherit the
 * command's id, actor or transaction.
 */
public final class PrerequisiteRunner {

    private PrerequisiteRunner() {}

    public static void run(Runnable prerequisite) {
        call(() -> {
            prerequisite.run();
            return true;
        });
    }

    static <T> T call(Supplier<T> prerequisite) {
        try {
            return CompletableFuture.supplyAsync(prerequisite, DaemonThreads.named("prerequisite")::start)
                    .join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                // the outcome of the command itself is known: it did not run
                case EngineException.UnknownOutcome unknown -> new EngineException.NotCurrent(unknown);
                case RuntimeException failure -> failure;
                default -> e;
            };
        }
    }
}
