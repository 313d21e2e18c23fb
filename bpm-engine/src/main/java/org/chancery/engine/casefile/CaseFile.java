package org.chancery.engine.casefile;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;

/**
 * A row of {@code CH_CASE}.
 *
 * @param rootId id of the root process instance; empty only while the case is starting
 * @param applicant person id
 * @param org the organisation that the applicant acted for
 * @param idempotencyKey hash of the applicant and the caller's idempotency key
 * @param filedContent hash of the submitted data, keyed with the caller's key
 */
public record CaseFile(
        String number,
        String rootId,
        String service,
        String definitionId,
        String title,
        String applicant,
        String org,
        Cases.Status status,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<Instant> promisedAt,
        Optional<Instant> statutoryAt,
        String idempotencyKey,
        String filedContent) {

    /** Returns whether the case was opened without an applicant. */
    public boolean isExOfficio() {
        return applicant.equals(ControlRoom.TWIN.personId());
    }

    public Cases.Summary summary() {
        return new Cases.Summary(number, service, title, status, startedAt, endedAt, promisedAt, statutoryAt);
    }
}
