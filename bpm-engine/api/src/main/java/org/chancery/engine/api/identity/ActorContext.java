package org.chancery.engine.api.identity;

import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.jspecify.annotations.Nullable;

/**
 * Holds the actor of the current thread. Every entry point into the engine calls {@link #runAs}; task authorisation and
 * the gate read {@link #current()}. No actor means that the engine itself acts, as in timers, jobs and startup.
 */
public final class ActorContext {

    private static final ThreadLocal<@Nullable Actor> CURRENT = new ThreadLocal<>();

    private ActorContext() {}

    public static <T extends @Nullable Object> T runAs(@Nullable Actor actor, Supplier<T> action) {
        Actor previous = CURRENT.get();
        CURRENT.set(actor);
        try {
            return action.get();
        } finally {
            if (previous == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(previous);
            }
        }
    }

    public static void runAs(Actor actor, Runnable action) {
        runAs(actor, () -> {
            action.run();
            return null;
        });
    }

    public static Optional<Actor> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Runs an action whose records name no actor, although it serves a user's request. */
    public static <T extends @Nullable Object> T runAsEngine(Supplier<T> action) {
        return runAs(null, action);
    }
}
