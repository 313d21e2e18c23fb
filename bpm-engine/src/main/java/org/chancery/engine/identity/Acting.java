package org.chancery.engine.identity;

import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.Actor;

/**
 * Holds the actor of the current thread. Every entry point into the engine calls {@link #as}; task authorisation and
 * the gate read {@link #current()}. No actor means that the engine itself acts, as in timers, jobs and startup.
 */
public final class Acting {

    private static final ThreadLocal<Actor> CURRENT = new ThreadLocal<>();

    private Acting() {}

    public static <T> T as(Actor actor, Supplier<T> act) {
        Actor before = CURRENT.get();
        CURRENT.set(actor);
        try {
            return act.get();
        } finally {
            if (before == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(before);
            }
        }
    }

    public static void as(Actor actor, Runnable act) {
        as(actor, () -> {
            act.run();
            return null;
        });
    }

    public static Optional<Actor> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
