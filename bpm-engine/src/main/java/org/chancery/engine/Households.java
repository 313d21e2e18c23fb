package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Erasures.Ground;
import org.chancery.engine.Erasures.State;
import org.chancery.ledger.Receipt;

/**
 * The households that devices have had, and the erasure of what a device reported of one of them (ADR 0056). The engine
 * knows of a household only its place in the row; which devices are in dwellings, the twin knows.
 *
 * <p>An erasure goes as {@linkplain Erasures that of a person} does: one data officer requests it, another confirms, the
 * key is destroyed, a record tells so. Records commit to device and tenancy, and tell neither. Thread-safe; errors are
 * {@link EngineException}s.
 */
public interface Households extends HouseholdKeys {

    /**
     * One household at one device.
     *
     * @param number from 1
     * @param since empty for the first
     * @param until empty for the present one
     * @param erased whether its key is destroyed
     * @param erasure id of the one that was requested and not declined; told to data officers only
     */
    record Tenancy(
            int number, Optional<Instant> since, Optional<Instant> until, boolean erased, Optional<String> erasure) {}

    /** The erasure of one tenancy. */
    record Erasure(
            String id,
            String device,
            int tenancy,
            Ground ground,
            State state,
            String requestedBy,
            Instant requestedAt,
            String decidedBy,
            Optional<Instant> decidedAt,
            Optional<Instant> erasedAt,
            List<String> purged,
            List<String> pending)
            implements Erasures.Course {

        public Erasure {
            purged = List.copyOf(purged);
            pending = List.copyOf(pending);
        }
    }

    /**
     * The present one first; none if no such device was ever enrolled. For administrators, city operators, auditors and
     * data officers.
     */
    List<Tenancy> tenancies(Actor actor, String device);

    /**
     * A new household moves in: what the device reports from now on is sealed under another key. For administrators, city
     * operators and data officers.
     *
     * @param ending the tenancy that ends, so that two who enter the same move make one
     * @throws EngineException.AlreadyDone if it has ended before
     */
    @Changes
    void moveIn(Actor actor, String device, int ending);

    /**
     * Requests the erasure of a tenancy, as a data officer.
     *
     * @param ground not {@link Ground#RETENTION_ENDED}: nothing states how long readings are kept
     * @return the erasure's id
     */
    @Changes
    String request(Actor actor, String device, int tenancy, Ground ground);

    /** Takes a request back, or declines it, as a data officer. */
    @Changes
    void decline(Actor actor, String erasureId);

    /**
     * Confirms the request of another data officer. If the tenancy is the present one, the next begins by the same record.
     * Then it is carried out, as by {@link Erasures#confirm}: what is left of that, the leader does by itself.
     */
    @Changes
    void confirm(Actor actor, String erasureId);

    /** For data officers. */
    Optional<Erasure> erasure(Actor actor, String erasureId);

    /** For data officers: those that wait for a decision first, then newest first, at most 500. */
    List<Erasure> erasures(Actor actor);

    /**
     * For data officers: the receipt of the newest record that the key is destroyed. It discloses device and tenancy to
     * whoever holds it.
     *
     * @throws EngineException.NotFound as long as it is not carried out
     */
    Receipt certificate(Actor actor, String erasureId);
}
