package org.chancery.features.city.api;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.ledger.Receipt;

/**
 * Manages device tenancies and the erasure of a tenancy's readings (ADR 0056). The engine knows a household only by its
 * sequence number; the twin knows which devices are in dwellings.
 *
 * <p>Erasure works like {@linkplain ErasureService that of a person}: one data officer requests it, another confirms,
 * the key is destroyed and this is recorded. Records commit to the device and tenancy without disclosing them.
 * Thread-safe; methods throw {@link EngineException}.
 */
public interface HouseholdService extends HouseholdKeyProvider {

    /**
     * One household's use of a device.
     *
     * @param number starts at 1
     * @param since empty for the first tenancy
     * @param until empty for the current tenancy
     * @param erased whether its key is destroyed
     * @param erasure id of a requested erasure that was not declined; returned only to data officers
     */
    record Tenancy(
            int number, Optional<Instant> since, Optional<Instant> until, boolean erased, Optional<String> erasure) {}

    /**
     * Returns a device's tenancies, current first; empty if the device was never enrolled. Restricted to
     * administrators, city operators, auditors and data officers.
     */
    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR, AUDITOR, DATA_OFFICER},
            denial = "households.read-not-permitted")
    List<Tenancy> tenancies(Actor actor, String device);

    /**
     * Starts a new tenancy, so that later readings are encrypted with a new key. Restricted to administrators, city
     * operators and data officers.
     *
     * @param ending the tenancy that ends; prevents two users from recording the same move twice
     * @throws EngineException.AlreadyDone if that tenancy has already ended
     */
    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR, DATA_OFFICER},
            denial = "households.move-not-permitted")
    @Command("households.move-in")
    void moveIn(Actor actor, String device, int ending);

    /**
     * Requests the erasure of a tenancy. Restricted to data officers.
     *
     * @param legalBasis must not be {@link LegalBasis#RETENTION_ENDED}, because readings have no defined retention
     *     period
     * @return the erasure id
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("households.request-erasure")
    String requestErasure(Actor actor, String device, int tenancy, LegalBasis legalBasis);

    /** Withdraws or declines a request. Restricted to data officers. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("households.decline-erasure")
    void declineErasure(Actor actor, String erasureId);

    /**
     * Confirms another data officer's request. If the tenancy is current, the same record starts the next one. The
     * erasure then runs as in {@link ErasureService#confirm}, and the leader finishes any remaining steps
     * automatically.
     */
    @Permission(value = OBJECT, roles = DATA_OFFICER, denial = "erasure.officers-only")
    @Command("households.confirm-erasure")
    void confirmErasure(Actor actor, String erasureId);

    /** Finds an erasure. Its scope is the device and its item the tenancy's number. Restricted to data officers. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    Optional<SubjectErasure> findErasure(Actor actor, String erasureId);

    /** Lists up to 500 erasures, undecided ones first, then newest first. Restricted to data officers. */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    List<SubjectErasure> erasures(Actor actor);

    /**
     * Returns the receipt for the latest record that the key is destroyed. It discloses the device and tenancy to its
     * holder. Restricted to data officers.
     *
     * @throws EngineException.NotFound if the erasure has not been executed yet
     */
    @Permission(roles = DATA_OFFICER, denial = "erasure.officers-only")
    Receipt certificate(Actor actor, String erasureId);
}
