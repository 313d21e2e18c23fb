package org.chancery.engine.sandbox;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;

/** The service layer on top of Operaton. It is injected, because that layer contains the scenario service itself. */
public interface SandboxServiceLayer {

    /** To be added to the engine's configuration before it is built. */
    ProcessEnginePlugin plugin();

    /** Creates services without threads, and with nothing cached but parsed models. */
    Services open(
            ProcessEngineConfigurationImpl engine,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> privatePartReader);

    /** @param backgroundTasks runs the leader's background tasks once */
    record Services(EngineServices services, DefaultModelService models, Runnable backgroundTasks) {}

    @FunctionalInterface
    interface Factory {
        SandboxServiceLayer create(EngineConfig config, SubjectKeyStore keys);
    }
}
