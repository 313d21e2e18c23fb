package org.chancery.engine.spi.module;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.api.erasure.SubjectErasure.Target;
import org.chancery.ledger.Receipt;

/**
 * Erases a module's subject keys that belong to no case. One person requests an erasure and another confirms it; the key
 * is then destroyed. Each step is recorded, with pseudonyms that are specific to the erasure. The module authorises the
 * callers. Thread-safe; methods throw {@link EngineException}.
 */
public interface SubjectErasureWorkflow {

    /**
     * @param locator finds the target within the request's transaction, or throws
     * @return the erasure's id
     */
    String request(Actor actor, LegalBasis legalBasis, Function<Connection, Target> locator);

    /** Withdraws or declines a request. */
    void decline(Actor actor, String id);

    /**
     * Confirms another person's request and executes it. The leader retries an execution that fails.
     *
     * @param consequence makes the module's own changes in the transaction of the confirmation
     */
    void confirm(Actor actor, String id, BiConsumer<Connection, Target> consequence);

    /**
     * Requests, confirms and executes an erasure for the owner of the data, whom no row or record names. Witnesses accept
     * this only for the kind {@code vault}.
     *
     * @param locator finds the target and makes the module's own changes. It may run again after a conflict.
     */
    void eraseForOwner(Function<Connection, Target> locator);

    /** Returns the subject's erasure that was not declined. */
    Optional<SubjectErasure> findActive(Connection connection, String subject);

    /** Lists up to 500 erasures, undecided ones first, then newest first. */
    List<SubjectErasure> list();

    /** Returns the receipt of the latest record that reports the erasure as done, with its private values disclosed. */
    Receipt certificate(String id);

    Optional<SubjectErasure> findById(String id);
}
