package org.chancery.engine.api.identity;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The preassigned id of the command running on this thread. The command's first record carries it, so a caller that
 * lost the response can check whether the command took effect. Rejected and read-only transactions do not consume the
 * id.
 */
public final class CommandIdContext {

    private static final ThreadLocal<CommandIdContext> CURRENT = new ThreadLocal<>();

    private final UUID id;
    private boolean used;

    private CommandIdContext(UUID id) {
        this.id = id;
    }

    /** Runs a command with an unused id. May be nested in another command. */
    public static <T extends @Nullable Object> T runWith(UUID id, Supplier<T> command) {
        if (next().filter(id::equals).isPresent()) {
            return command.get();
        }
        CommandIdContext outer = CURRENT.get();
        CURRENT.set(new CommandIdContext(id));
        try {
            return command.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Returns the id for the command's next record; empty if the record needs a new id. */
    public static Optional<UUID> next() {
        return Optional.ofNullable(CURRENT.get())
                .filter(command -> !command.used)
                .map(command -> command.id);
    }

    /** Returns the id for the command's next record, or a new id if there is none. */
    public static UUID nextOrRandom() {
        return next().orElseGet(UUID::randomUUID);
    }

    /** Marks the id as used, so further records of the command get their own ids. */
    public static void markCommitted(UUID record) {
        CommandIdContext command = CURRENT.get();
        if (command != null && command.id.equals(record)) {
            command.used = true;
        }
    }
}
