package org.chancery.engine.spi.cases;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;

/**
 * A row of {@code CH_CASE}.
 *
 * @param rootId id of the root process instance; empty only while the case is starting
 * @param applicant person id
 * @param org the organisation that the applicant acted for
 * @param idempotencyKey hash of the applicant and the caller's idempotency key
 * @param contentHash hash of the submitted data, keyed with the caller's key
 */
public record CaseEntity(
        String number,
        String rootId,
        String service,
        String definitionId,
        String title,
        String applicant,
        String org,
        CaseService.Status status,
        Instant startedAt,
        Optional<Instant> endedAt,
        Optional<Instant> promisedAt,
        Optional<Instant> statutoryAt,
        String idempotencyKey,
        String contentHash) {

    /** Returns whether the case was opened without an applicant. */
    public boolean isExOfficio() {
        return isExOfficio(applicant);
    }

    static boolean isExOfficio(String applicant) {
        return applicant.equals(Actor.TWIN.personId()) || applicant.equals(Actor.NO_APPLICANT);
    }

    public boolean isOpenedByTwin() {
        return applicant.equals(Actor.TWIN.personId());
    }

    public CaseService.Summary summary() {
        return new CaseService.Summary(number, service, title, status, startedAt, endedAt, promisedAt, statutoryAt);
    }
}
