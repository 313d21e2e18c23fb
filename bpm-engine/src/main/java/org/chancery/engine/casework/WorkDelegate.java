package org.chancery.engine.casework;

import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Counting;
import org.chancery.engine.EngineException;
import org.chancery.engine.Work;
import org.chancery.engine.gate.DatabaseAway;
import org.chancery.engine.gate.NeutralFailure;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.JavaDelegate;
import org.operaton.bpm.engine.impl.context.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a model call a handler as {@code ${name}} from a service task or an execution listener. */
final class WorkDelegate implements JavaDelegate, ExecutionListener {

    private static final Logger LOG = LoggerFactory.getLogger(WorkDelegate.class);

    private final Function<DelegateExecution, Work> work;
    private final PersonKeys keys;
    private final OwnShard shard;
    private final Clock clock;
    private final Optional<Counting> counting;

    /** @param work resolves the handler, which may depend on the calling execution */
    WorkDelegate(
            Function<DelegateExecution, Work> work,
            PersonKeys keys,
            OwnShard shard,
            Clock clock,
            Optional<Counting> counting) {
        this.work = work;
        this.keys = keys;
        this.shard = shard;
        this.clock = clock;
        this.counting = counting;
    }

    /** @throws NeutralFailure if the handler fails; its message is dropped because it may contain personal data */
    @Override
    public void execute(DelegateExecution execution) {
        try {
            work.apply(execution).run(new WorkContext(execution, keys, shard, clock, counting));
        } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
            throw isTriedAgain(notNow) ? new OptimisticLockingException(notNow.code()) : notNow;
        } catch (RuntimeException e) {
            Throwable neutral = NeutralFailure.of(e);
            if (neutral instanceof NeutralFailure) {
                LOG.warn("The service task handler at {} failed", execution.getCurrentActivityId(), neutral);
            }
            throw neutral instanceof RuntimeException known ? known : e;
        }
    }

    /**
     * Returns whether to report the error as an optimistic locking conflict. That uses none of a job's retries, and
     * stops the engine from using a transaction that PostgreSQL aborted because of a duplicate key.
     */
    private static boolean isTriedAgain(EngineException refusal) {
        return DatabaseAway.reason(refusal).isEmpty()
                && (refusal.getCause() instanceof SQLException || Context.getJobExecutorContext() != null);
    }

    @Override
    public void notify(DelegateExecution execution) {
        execute(execution);
    }
}
