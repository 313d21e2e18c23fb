package org.chancery.engine.gate;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.ledger.MemberSignature;

/** Obtains the organisations' signatures for a record. Thread-safe. */
@FunctionalInterface
public interface RecordSigner {
    RecordSigner NONE = (_, _) -> Map.of();

    /**
     * Called inside the record's transaction. May wait for another node.
     *
     * @return empty if the ledger has no roster
     * @throws EngineException.NotPermitted if an organisation does not sign
     */
    Map<MemberSignature.Role, MemberSignature> sign(Optional<Actor> actor, Supplier<UnsignedRecord> record);
}
