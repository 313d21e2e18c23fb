package org.chancery.engine.module;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.cases.DefaultCaseService;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.model.ModelRuleChecker;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.release.ScheduledDeployer;
import org.chancery.engine.sandbox.SandboxEngine;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * The components of one shard from which services are built. Calls to them run locally, in the caller's transaction,
 * and bypass the interceptor chain.
 *
 * @param services takes the module's services
 * @param leaderTasks takes its background tasks. They run on the shard's leader when it becomes writable and then every
 *     few seconds, and must be safe to repeat.
 * @param stopActions takes what closes its files and threads when the shard stops. A sandbox engine does not run them.
 * @param transactions runs a block as one database transaction and one ledger record
 * @param keys the keys that encrypt each person's data
 * @param decryptor decrypts a leaf's private part
 */
public record ModuleContext(
        ServiceRegistry services,
        List<Runnable> leaderTasks,
        List<Runnable> stopActions,
        TransactionRunner transactions,
        EngineConfig config,
        ShardContext shard,
        Ledger ledger,
        SubjectKeyStore keys,
        Function<Leaf, Optional<PrivatePart>> decryptor,
        ProcessEngine engine,
        DefaultModelService models,
        ModelRuleChecker modelChecker,
        ScheduledDeployer deployer,
        DefaultCaseService cases,
        DefaultUserTaskService tasks) {

    /** Returns whether the engine only runs scenarios. It then has no witnesses and must start no threads. */
    public boolean isSandbox() {
        return isSandbox(config);
    }

    public static boolean isSandbox(EngineConfig config) {
        return config.nodeId().equals(SandboxEngine.NAME) && config.database() instanceof EngineConfig.Database.Memory;
    }

    public Clock clock() {
        return config.clock();
    }
}
