package org.chancery.engine.api.cases;

import static org.chancery.engine.api.Actor.Role.APPLICANT;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Keeps an applicant's unsent applications, one per service. Thread-safe.
 *
 * <p>A draft may name people who never get a key in a case, and the ledger retains its ciphertext. So each draft is
 * encrypted with the applicant's key and with a key of its own, which is erased within an hour of the draft's end.
 */
public interface ApplicationDraftService {

    /** How long a draft is kept after it was last saved. */
    Duration RETENTION = Duration.ofDays(30);

    /** Returns the user's drafts, the most recently saved first. */
    @Permission(value = SELF, roles = APPLICANT, denial = "case.applicants-only")
    List<Draft> list(Actor actor);

    /**
     * Replaces the user's draft for a service, without validating it.
     *
     * @param values JSON values by field key
     * @throws EngineException.NotFound if there is no such service
     * @throws EngineException.NotPermitted if the draft is too long or the user's {@link UploadQuota} is exhausted; the
     *     previous draft is retained
     */
    @Permission(value = SELF, roles = APPLICANT, denial = "case.applicants-only")
    @Command("application-drafts.save")
    void save(Actor actor, String service, Map<String, Object> values);

    /** Deletes the user's draft for a service, if there is one. */
    @Permission(value = SELF, roles = APPLICANT, denial = "case.applicants-only")
    @Command("application-drafts.delete")
    void delete(Actor actor, String service);

    record Draft(String service, Map<String, Object> values, Instant expiresAt) {}
}
