package org.chancery.engine.operaton;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.SuspendedEntityInteractionException;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/** Runs each block as one Operaton command. Thread-safe. */
public final class CommandTransactionRunner implements TransactionRunner {

    private static final int MAX_ATTEMPTS = 10;
    private static final int BACKOFF_MILLIS = 30;

    private final ProcessEngineConfigurationImpl engine;

    public CommandTransactionRunner(ProcessEngineConfigurationImpl engine) {
        this.engine = engine;
    }

    @Override
    public <T> T run(Function<Connection, T> block) {
        try {
            return engine.getCommandExecutorTxRequired().execute(context -> block.apply(connection(context)));
        } catch (RuntimeException e) {
            throw translate(e);
        }
    }

    @Override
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

    @Override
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
    public static Connection connection() {
        return connection(Context.getCommandContext());
    }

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
