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

/** What stands above Operaton on a node. It is handed in, since it holds the desk that plays scenarios. */
public interface Above {

    /** To be added to the engine's configuration before it is built. */
    ProcessEnginePlugin plugin();

    /** Opens faces that have read nothing yet, and have no threads. */
    Faces open(ProcessEngineConfigurationImpl engine, Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening);

    /** @param round sees once to all that a leader sees to unasked */
    record Faces(Desks desks, DeployedModels models, Runnable round) {}

    @FunctionalInterface
    interface Maker {
        Above of(EngineConfig config, PersonKeys keys);
    }
}
