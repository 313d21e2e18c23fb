package org.chancery.features.access;

import static org.chancery.engine.api.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.ledger.Receipt;

/**
 * Erases the access log and the consents of an identity number, by destroying the log's key. The log of an account is erased
 * with the applicant. As in {@link ErasureService}, one data officer requests it and another confirms. Thread-safe.
 */
public interface LogErasureService {

    /**
     * @param caseNumber the case in which the person has asked for it
     * @return the erasure's id
     * @throws EngineException.NotPermitted if the number has no log
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("access.request-erasure")
    String request(Actor actor, String caseNumber, String identifier, LegalBasis legalBasis);

    /** Withdraws or declines a request. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("access.decline-erasure")
    void decline(Actor actor, String erasure);

    /** Confirms another officer's request and executes it. The leader retries what fails. */
    @Permission(value = OBJECT, roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("access.confirm-erasure")
    void confirm(Actor actor, String erasure);

    /** Lists up to 500 erasures, undecided ones first. The scope is the case, and the item is the number until it is erased. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    List<SubjectErasure> list(Actor actor);

    /** Returns the receipt of the latest record that reports the erasure as done. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    Receipt certificate(Actor actor, String erasure);
}
