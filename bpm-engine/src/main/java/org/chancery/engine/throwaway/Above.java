package org.chancery.engine.throwaway;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.cluster.Desks;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeployedModels;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;

/** The service layer on top of Operaton. It is injected, because that layer contains the scenario service itself. */
public interface Above {

    /** To be added to the engine's configuration before it is built. */
    ProcessEnginePlugin plugin();

    /** Creates services with empty caches and no threads. */
    Faces open(ProcessEngineConfigurationImpl engine, Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening);

    /** @param round runs the leader's background tasks once */
    record Faces(Desks desks, DeployedModels models, Runnable round) {}

    @FunctionalInterface
    interface Maker {
        Above of(EngineConfig config, PersonKeys keys);
    }
}
