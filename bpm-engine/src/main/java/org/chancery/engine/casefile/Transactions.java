package org.chancery.engine.casefile;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.DatabaseAway;
import org.chancery.engine.gate.GateRefused;
import org.chancery.engine.gate.NeutralFailure;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.SuspendedEntityInteractionException;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/**
 * Runs a block as one engine command. All engine service calls and statements on the given connection are atomic: one
 * database transaction and therefore one ledger leaf.
 */
public final class Transactions {

    private static final int ATTEMPTS = 10;
    private static final int PAUSE_MILLIS = 30;

    private final ProcessEngineConfigurationImpl engine;

    public Transactions(ProcessEngineConfigurationImpl engine) {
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
            throw refusal(e);
        }
    }

    /**
     * Like {@link #run}, with up to ten attempts on optimistic locking conflicts, e.g. when concurrently completed
     * branches meet at a gateway. The losing transaction is fully rolled back, so retrying on the new state is safe.
     *
     * @throws EngineException.NotCurrent if every attempt conflicted
     */
    public <T> T runInTurn(Function<Connection, T> block) {
        for (int attempt = 1; ; attempt++) {
            try {
                return run(block);
            } catch (EngineException.NotCurrent e) {
                if (attempt == ATTEMPTS || !conflict(e) || !pause(attempt)) {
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
    public void rehearse(Runnable act) {
        try {
            engine.getCommandExecutorTxRequired().execute(context -> {
                try {
                    act.run();
                } catch (EngineException refusal) {
                    throw new Rehearsed(refusal);
                }
                throw new Rehearsed(null);
            });
        } catch (Rehearsed over) {
            if (over.getCause() instanceof EngineException refusal) {
                throw refusal;
            }
        } catch (RuntimeException e) {
            throw refusal(e);
        }
    }

    /** Forces a rollback, which needs an exception. The engine does not log this type as an error. */
    private static final class Rehearsed extends BadUserRequestException {

        private static final long serialVersionUID = 1;

        /** @param refusal null if the command succeeded */
        Rehearsed(EngineException refusal) {
            super("dry run rolled back", refusal);
        }
    }

    private static boolean conflict(EngineException.NotCurrent refusal) {
        for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
            if (cause instanceof OptimisticLockingException) {
                return true;
            }
        }
        return false;
    }

    /** Sleeps for a random time so that the same transactions do not conflict again. */
    private static boolean pause(int attempt) {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(PAUSE_MILLIS * attempt));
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
    static EngineException refusal(RuntimeException thrown) {
        Optional<EngineException> gate = GateRefused.reason(thrown);
        if (gate.isPresent()) {
            return gate.get();
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof EngineException refusal) {
                return refusal;
            }
            if (cause instanceof OptimisticLockingException) {
                return new EngineException.NotCurrent(thrown);
            }
            if (cause instanceof SuspendedEntityInteractionException) {
                return new EngineException.NotPermitted("case.suspended", Map.of());
            }
            if (cause instanceof NeutralFailure) {
                return EngineException.Failed.ofWork(thrown);
            }
        }
        return DatabaseAway.reason(thrown)
                .orElseGet(() -> new EngineException.Failed(String.valueOf(thrown.getMessage()), thrown));
    }
}
