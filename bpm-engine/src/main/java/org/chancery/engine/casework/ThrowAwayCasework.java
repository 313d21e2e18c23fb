package org.chancery.engine.casework;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.engine.throwaway.Above;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;

/** Assembles a node's usual services for a sandbox engine, with one shard and no background threads. */
final class ThrowAwayCasework implements Above {

    private final OwnShard shard;
    private final Casework casework;

    ThrowAwayCasework(EngineConfig config, PersonKeys keys) {
        shard = OwnShard.alone(config.clock());
        casework = new Casework(config, keys, shard);
    }

    @Override
    public ProcessEnginePlugin plugin() {
        return casework.plugin();
    }

    @Override
    public Above.Faces open(
            ProcessEngineConfigurationImpl engine, Ledger ledger, Function<Leaf, Optional<PrivatePart>> opening) {
        Casework.Faces faces = casework.open(engine, ledger, opening, name -> Optional.empty(), Optional::empty);
        faces.rounds().close(); // stop the threads; background tasks are run manually
        faces.readAhead().close();
        shard.copies()
                .add(new ShardCopy(
                        shard.name(),
                        new Transactions(engine),
                        faces.models(),
                        ledger,
                        opening,
                        () -> ledger.head().size(),
                        faces.desks().registry()));
        return new Above.Faces(faces.desks(), faces.models(), faces.rounds()::byHand);
    }
}
