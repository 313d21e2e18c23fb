package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.RecordId;
import org.chancery.engine.gate.CommitRejectedException;
import org.chancery.engine.gate.DatabaseOutageClassifier;
import org.chancery.engine.gate.ModelErrorClassifier;
import org.chancery.engine.gate.RedactedException;
import org.chancery.engine.identity.ActorContext;
import org.chancery.engine.identity.CommandIdContext;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.SuspendedEntityInteractionException;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/**
 * Runs a block as one engine command. All engine service calls and statements on the given connection are atomic: one
 * database transaction and therefore one ledger leaf.
 */
public final class TransactionRunner {

    private static final int MAX_ATTEMPTS = 10;
    private static final int BACKOFF_MILLIS = 30;

    private final ProcessEngineConfigurationImpl engine;

    public TransactionRunner(ProcessEngineConfigurationImpl engine) {
        this.engine = engine;
    }

    /**
     * @param block receives the transaction's connection and must not commit or close it
     * @throws EngineException if the transaction was rejected; nothing was changed unless it is
     *     {@link EngineException.UnknownOutcome}
     */
    public <T> T run(Function<Connection, T> block) {
        try {
            return engine.getCommandExecutorTxRequired().execute(context -> block.apply(connection(context)));
        } catch (RuntimeException e) {
            throw translate(e);
        }
    }

    /** Like {@link #run}, and the record names this user as its actor (I7). */
    public <T> T runAs(Actor actor, Function<Connection, T> block) {
        return ActorContext.runAs(actor, () -> run(block));
    }

    /** Like {@link #runAs}, for a block without a result. */
    public void execute(Actor actor, Consumer<Connection> block) {
        runAs(actor, withoutResult(block));
    }

    /** Like {@link #execute}, with the retries of {@link #runWithRetry}. */
    public void executeWithRetry(Actor actor, Consumer<Connection> block) {
        ActorContext.runAs(actor, () -> runWithRetry(withoutResult(block)));
    }

    /**
     * Like {@link #execute}, and the block receives the id of its record in advance, to use for what it creates.
     *
     * @return that id
     */
    public String executeWithId(Actor actor, BiConsumer<Connection, String> block) {
        UUID record = CommandIdContext.nextOrRandom();
        String id = RecordId.format(record);
        return CommandIdContext.runWith(record, () -> {
            execute(actor, connection -> block.accept(connection, id));
            return id;
        });
    }

    private static Function<Connection, Void> withoutResult(Consumer<Connection> block) {
        return connection -> {
            block.accept(connection);
            return null;
        };
    }

    /**
     * Like {@link #run}, with up to ten attempts on optimistic locking conflicts, e.g. when concurrently completed
     * branches meet at a gateway. The losing transaction is fully rolled back, so retrying on the new state is safe.
     *
     * @throws EngineException.NotCurrent if every attempt conflicted
     */
    public <T> T runWithRetry(Function<Connection, T> block) {
        for (int attempt = 1; ; attempt++) {
            try {
                return run(block);
            } catch (EngineException.NotCurrent e) {
                if (attempt == MAX_ATTEMPTS || !isConflict(e) || !backOff(attempt)) {
                    throw e;
                }
            }
        }
    }

    /**
     * Executes a command and rolls it back. Only for commands that change nothing but the engine's own entities: those
     * are not flushed before commit, so this also works on a standby.
     *
     * @throws EngineException if the command would be rejected
     */
    public void dryRun(Runnable command) {
        try {
            engine.getCommandExecutorTxRequired().execute(context -> {
                try {
                    command.run();
                } catch (EngineException rejection) {
                    throw new DryRunRollbackException(rejection);
                }
                throw new DryRunRollbackException(null);
            });
        } catch (DryRunRollbackException rollback) {
            if (rollback.getCause() instanceof EngineException rejection) {
                throw rejection;
            }
        } catch (RuntimeException e) {
            throw translate(e);
        }
    }

    /** Forces a rollback, which needs an exception. The engine does not log this type as an error. */
    private static final class DryRunRollbackException extends BadUserRequestException {

        /** @param rejection null if the command succeeded */
        DryRunRollbackException(EngineException rejection) {
            super("dry run rolled back", rejection);
        }
    }

    private static boolean isConflict(EngineException.NotCurrent rejection) {
        for (Throwable cause = rejection; cause != null; cause = cause.getCause()) {
            if (cause instanceof OptimisticLockingException) {
                return true;
            }
        }
        return false;
    }

    /** Sleeps for a random time so that the same transactions do not conflict again. */
    private static boolean backOff(int attempt) {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(BACKOFF_MILLIS * attempt));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the connection of the command running on this thread. */
    public static Connection connection(CommandContext context) {
        return context.getDbSqlSession().getSqlSession().getConnection();
    }

    /** Translates an exception by searching its causes, since the engine wraps listener and commit errors. */
    static EngineException translate(RuntimeException thrown) {
        Optional<EngineException> gate = CommitRejectedException.findReason(thrown);
        if (gate.isPresent()) {
            return gate.get();
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof EngineException rejection) {
                return rejection;
            }
            if (cause instanceof OptimisticLockingException) {
                return new EngineException.NotCurrent(thrown);
            }
            Optional<EngineException> modelError = ModelErrorClassifier.classify(cause);
            if (modelError.isPresent()) {
                return modelError.get();
            }
            if (cause instanceof SuspendedEntityInteractionException) {
                return new EngineException.NotPermitted("case.suspended", Map.of());
            }
            if (cause instanceof RedactedException) {
                return EngineException.Failed.ofServiceTask(thrown);
            }
        }
        return DatabaseOutageClassifier.classify(thrown)
                .orElseGet(() -> new EngineException.Failed(String.valueOf(thrown.getMessage()), thrown));
    }
}
