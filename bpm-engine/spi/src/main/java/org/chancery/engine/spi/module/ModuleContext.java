package org.chancery.engine.spi.module;

import java.time.Clock;
import java.util.List;
import java.util.function.BiConsumer;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/**
 * What a module builds its services from, in one shard. Calls run locally, in the caller's transaction, and bypass the
 * interceptor chain.
 */
public interface ModuleContext {

    /** The node id of an engine that only runs scenarios. */
    String SANDBOX = "scenario";

    /** Takes the module's services. */
    ServiceRegistrar services();

    /**
     * Takes the module's background tasks. They run on the shard's leader when it becomes writable and then every few
     * seconds, and must be safe to repeat. On a shared ledger they run on every organisation's node, so each must keep to
     * {@link OwnedRows}, or be wrapped by {@link #onLeader} or {@link #onPortal}.
     */
    List<Runnable> leaderTasks();

    /** Returns a task that, on a shared ledger, runs only on the leader. */
    default Runnable onLeader(Runnable task) {
        return onLeader(ledger(), task);
    }

    static Runnable onLeader(Ledger ledger, Runnable task) {
        return () -> {
            if (!ledger.memberScope().isShared() || ledger.writableTerm().isPresent()) {
                task.run();
            }
        };
    }

    /** Returns a task that, on a shared ledger, runs only on the node of the organisation that has the portal. */
    default Runnable onPortal(Runnable task) {
        return () -> {
            if (ledger().memberScope().isPortal()) {
                task.run();
            }
        };
    }

    /** Returns whether this node should do background work now, for a task that has its own thread. */
    default boolean runsBackgroundWork() {
        return ledger().writableTerm().isPresent()
                || ledger().memberScope().isShared() && ledger().status().quorum();
    }

    /** Takes what closes the module's files and threads when the shard stops. A sandbox engine does not run them. */
    List<Runnable> stopActions();

    TransactionRunner transactions();

    EngineConfig config();

    LocalShard shard();

    Ledger ledger();

    /** Returns the keys that encrypt each person's data. */
    SubjectKeyStore keys();

    DeployedModels models();

    CaseService cases();

    UserTaskService tasks();

    CaseRuntime runtime();

    /** Reads a leaf of this shard with its private values. */
    ParsedRecord parse(Leaf leaf);

    /**
     * Creates a workflow, and a task that finishes its interrupted erasures on the leader of the main shard.
     *
     * @param kind names this kind of subject in the records, such as {@code household}
     * @param describer adds to each event what the records may say about the target
     */
    SubjectErasureWorkflow newErasureWorkflow(
            String kind, BiConsumer<BusinessTransition, SubjectErasure.Target> describer);

    /** Returns whether the engine only runs scenarios. It then has no witnesses and must start no threads. */
    default boolean isSandbox() {
        return isSandbox(config());
    }

    static boolean isSandbox(EngineConfig config) {
        return config.nodeId().equals(SANDBOX) && config.database() instanceof EngineConfig.Database.Memory;
    }

    default Clock clock() {
        return config().clock();
    }
}
