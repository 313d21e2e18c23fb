package org.chancery.engine.workbench;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.node.EngineBootstrap;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.sandbox.SandboxServiceLayer;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;

/** Assembles a node's usual services for a sandbox engine, with one shard and no background threads. */
final class SandboxEngineBootstrap implements SandboxServiceLayer {

    private final ShardContext shard;
    private final SubjectKeyStore keys;
    private final EngineBootstrap bootstrap;

    SandboxEngineBootstrap(EngineConfig config, SubjectKeyStore keys) {
        this.keys = keys;
        shard = ShardContext.standalone(config.clock());
        bootstrap = new EngineBootstrap(config, keys, shard);
    }

    @Override
    public ProcessEnginePlugin plugin() {
        return bootstrap.plugin(false);
    }

    @Override
    public SandboxServiceLayer.Services open(
            ProcessEngineConfigurationImpl engine, Ledger ledger, Function<Leaf, Optional<PrivatePart>> decryptor) {
        EngineBootstrap.Components components =
                bootstrap.open(engine, ledger, decryptor, name -> Optional.empty(), Optional::empty);
        components.leaderTasks().close(); // stop the threads; background tasks are run manually
        components.prefetcher().close();
        shard.replicas()
                .add(new ShardReplica(
                        shard.name(),
                        new CommandTransactionRunner(engine),
                        components.models(),
                        ledger,
                        keys,
                        decryptor,
                        () -> ledger.head().size(),
                        components.services()));
        return new SandboxServiceLayer.Services(
                components.services(), components.models(), components.leaderTasks()::runOnCallerThread);
    }
}
