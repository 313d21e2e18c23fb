package org.chancery.engine.spi.sql;

import java.sql.Connection;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.jspecify.annotations.Nullable;

/**
 * Runs a block as one engine command. All engine service calls and statements on the given connection are atomic: one
 * database transaction and therefore one ledger leaf. A block joins the transaction that already runs on its thread.
 */
public interface TransactionRunner {

    /**
     * @param block receives the transaction's connection and must not commit or close it
     * @throws EngineException if the transaction was rejected; nothing was changed unless it is
     *     {@link EngineException.UnknownOutcome}
     */
    <T extends @Nullable Object> T run(Function<Connection, T> block);

    /**
     * Like {@link #run}, with up to ten attempts on optimistic locking conflicts, e.g. when concurrently completed
     * branches meet at a gateway. The losing transaction is fully rolled back, so retrying on the new state is safe.
     *
     * @throws EngineException.NotCurrent if every attempt conflicted
     */
    <T extends @Nullable Object> T runWithRetry(Function<Connection, T> block);

    /**
     * Executes a command and rolls it back. Only for commands that change nothing but the engine's own entities: those
     * are not flushed before commit, so this also works on a standby.
     *
     * @throws EngineException if the command would be rejected
     */
    void dryRun(Runnable command);

    /** Like {@link #run}, and the record names this user as its actor (I7). */
    default <T extends @Nullable Object> T runAs(Actor actor, Function<Connection, T> block) {
        return ActorContext.runAs(actor, () -> run(block));
    }

    /** Like {@link #runAs}, for a block without a result. */
    default void execute(Actor actor, Consumer<Connection> block) {
        runAs(actor, withoutResult(block));
    }

    /** Like {@link #execute}, with the retries of {@link #runWithRetry}. */
    default void executeWithRetry(Actor actor, Consumer<Connection> block) {
        ActorContext.runAs(actor, () -> runWithRetry(withoutResult(block)));
    }

    /**
     * Like {@link #execute}, and the block receives the id of its record in advance, to use for what it creates.
     *
     * @return that id
     */
    default String executeWithId(Actor actor, BiConsumer<Connection, String> block) {
        UUID record = CommandIdContext.nextOrRandom();
        String id = RecordId.format(record);
        return CommandIdContext.runWith(record, () -> {
            execute(actor, connection -> block.accept(connection, id));
            return id;
        });
    }

    private static Function<Connection, @Nullable Void> withoutResult(Consumer<Connection> block) {
        return connection -> {
            block.accept(connection);
            return null;
        };
    }
}
