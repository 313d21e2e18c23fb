package org.chancery.engine.cases;

import java.sql.SQLException;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.operaton.RedactedException;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.JavaDelegate;
import org.operaton.bpm.engine.impl.context.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a model call a handler as {@code ${name}} from a service task or an execution listener. */
public final class ServiceTaskDelegate implements JavaDelegate, ExecutionListener {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceTaskDelegate.class);

    private final Function<DelegateExecution, ServiceTaskHandler> handlerResolver;
    private final SubjectKeyStore keys;
    private final ShardContext shard;
    private final EngineConfig config;

    /** @param handlerResolver resolves the handler, which may depend on the calling execution */
    public ServiceTaskDelegate(
            Function<DelegateExecution, ServiceTaskHandler> handlerResolver,
            SubjectKeyStore keys,
            ShardContext shard,
            EngineConfig config) {
        this.handlerResolver = handlerResolver;
        this.keys = keys;
        this.shard = shard;
        this.config = config;
    }

    /** @throws RedactedException if the handler fails; its message is dropped because it may contain personal data */
    @Override
    public void execute(DelegateExecution execution) {
        try {
            handlerResolver.apply(execution).run(new ExecutionTaskContext(execution, keys, shard, config));
        } catch (EngineException.NotCurrent | EngineException.NoQuorum unavailable) {
            throw isRetryable(unavailable) ? new OptimisticLockingException(unavailable.code()) : unavailable;
        } catch (RuntimeException e) {
            Throwable redacted = RedactedException.of(e);
            if (redacted instanceof RedactedException) {
                LOG.warn("The service task handler at {} failed", execution.getCurrentActivityId(), redacted);
            }
            throw redacted instanceof RuntimeException runtime ? runtime : e;
        }
    }

    /**
     * Returns whether to report the error as an optimistic locking conflict. That uses none of a job's retries, and
     * stops the engine from using a transaction that PostgreSQL aborted because of a duplicate key.
     */
    private static boolean isRetryable(EngineException error) {
        return DatabaseOutageClassifier.classify(error).isEmpty()
                && (error.getCause() instanceof SQLException || Context.getJobExecutorContext() != null);
    }

    @Override
    public void notify(DelegateExecution execution) {
        execute(execution);
    }
}
