package org.chancery.features.registers;

import static org.chancery.engine.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Command;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ErasureService.LegalBasis;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.Permission;
import org.chancery.ledger.Receipt;

/**
 * Erases the personal values that loads have written to an entry, or staged for it, by destroying the entry's subject
 * key. As in {@link ErasureService}, one data officer requests it and another confirms. Thread-safe.
 */
public interface EntryErasureService {

    /**
     * @return the erasure's id
     * @throws EngineException.NotPermitted if no readable personal value was loaded for this key
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("registers.request-erasure")
    String request(Actor actor, String register, String key, LegalBasis legalBasis);

    /** Withdraws or declines a request. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("registers.decline-erasure")
    void decline(Actor actor, String erasure);

    /** Confirms another officer's request and executes it. The leader retries what fails. */
    @Permission(value = OBJECT, roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("registers.confirm-erasure")
    void confirm(Actor actor, String erasure);

    /** Lists up to 500 erasures, undecided ones first, then newest first. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    List<Erasure> list(Actor actor);

    /** Returns the receipt of the latest record that reports the erasure as done. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    Receipt certificate(Actor actor, String erasure);

    /**
     * @param subject the id in the subject key store
     * @param key the entry's key as it was entered; empty once it is erased
     */
    record Erasure(
            String id,
            String register,
            String subject,
            Optional<String> key,
            LegalBasis legalBasis,
            State state,
            String requestedBy,
            Instant requestedAt,
            String decidedBy,
            Optional<Instant> decidedAt,
            Optional<Instant> erasedAt,
            List<String> purged,
            List<String> pending)
            implements ErasureService.Progress {}
}
