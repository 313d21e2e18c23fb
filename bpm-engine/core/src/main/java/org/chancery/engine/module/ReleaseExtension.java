package org.chancery.engine.module;

import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.ReleaseScheduler;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;

/** The module that keeps releases, which is the workbench. Every node has exactly one. */
public interface ReleaseExtension extends EngineModule {

    /** Called once for each shard that starts on this node, before its services exist. Must not write. */
    ReleaseScheduler newScheduler(
            EngineConfig config,
            ShardContext shard,
            Ledger ledger,
            ProcessEngine engine,
            TransactionRunner transactions,
            DefaultModelService models);
}
