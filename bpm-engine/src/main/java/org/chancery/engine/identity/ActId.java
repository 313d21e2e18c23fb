package org.chancery.engine.identity;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The preassigned id of the command running on this thread. The command's first record carries it, so a caller that
 * lost the response can check whether the command took effect. Rejected and read-only transactions do not consume the
 * id.
 */
public final class ActId {

    private static final ThreadLocal<ActId> CURRENT = new ThreadLocal<>();

    private final UUID id;
    private boolean used;

    private ActId(UUID id) {
        this.id = id;
    }

    /** Runs a command with an unused id. May be nested in a command that has the same id. */
    public static <T> T under(UUID id, Supplier<T> act) {
        if (next().filter(id::equals).isPresent()) {
            return act.get();
        }
        CURRENT.set(new ActId(id));
        try {
            return act.get();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the id for the command's next record; empty if the record needs a new id. */
    public static Optional<UUID> next() {
        return Optional.ofNullable(CURRENT.get()).filter(act -> !act.used).map(act -> act.id);
    }

    /** Marks the id as used, so further records of the command get their own ids. */
    public static void committed(UUID record) {
        ActId act = CURRENT.get();
        if (act != null && act.id.equals(record)) {
            act.used = true;
        }
    }
}
