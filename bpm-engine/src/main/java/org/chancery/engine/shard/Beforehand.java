package org.chancery.engine.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;

/**
 * What an act needs recorded before it can go on, and may be repeated. It is done on a thread of its own, so that its
 * record takes neither the act's id, nor its actor, nor its transaction.
 */
public final class Beforehand {

    private Beforehand() {}

    public static void run(Runnable needed) {
        get(() -> {
            needed.run();
            return true;
        });
    }

    static <T> T get(Supplier<T> needed) {
        try {
            return CompletableFuture.supplyAsync(
                            needed, Thread.ofPlatform().daemon().name("beforehand")::start)
                    .join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                // of the act itself the outcome is known: it was not done
                case EngineException.UnknownOutcome doubt -> new EngineException.NotCurrent(doubt);
                case RuntimeException refusal -> refusal;
                default -> e;
            };
        }
    }
}
