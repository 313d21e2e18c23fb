package org.chancery.engine.gate;

import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.ledger.MemberSignature;

/** Obtains an organisation's signature for a record that names one of its users. Thread-safe. */
@FunctionalInterface
public interface RecordSigner {

    RecordSigner NONE = (_, _) -> Optional.empty();

    /**
     * Called inside the record's transaction. May wait for another node.
     *
     * @return empty if the ledger has no roster
     * @throws EngineException.NotPermitted if the organisation does not sign
     */
    Optional<MemberSignature> sign(Actor actor, Supplier<UnsignedRecord> record);
}
