package org.chancery.engine.api.erasure;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;

/** The erasure of one subject key that belongs to no case, such as that of a household or of a loaded entry. */
public record SubjectErasure(
        String id,
        Target target,
        LegalBasis legalBasis,
        State state,
        String requestedBy,
        Instant requestedAt,
        String decidedBy,
        Optional<Instant> decidedAt,
        Optional<Instant> erasedAt,
        List<String> purged,
        List<String> pending)
        implements ErasureService.Progress {

    /** Stands for both the requester and the confirmer when people erase their own vault. */
    public static final String OWNER = "owner";

    /**
     * What is erased. All three values are stored as given and outlive the erasure.
     *
     * @param subject the id in the subject key store
     * @param scope what holds the data, such as a device or a register
     * @param item which part of the scope, such as a tenancy's number
     */
    public record Target(String subject, String scope, String item) {}

    /** Returns a copy with the item in the form in which users read it. */
    public SubjectErasure withItem(String item) {
        return new SubjectErasure(
                id,
                new Target(target.subject, target.scope, item),
                legalBasis,
                state,
                requestedBy,
                requestedAt,
                decidedBy,
                decidedAt,
                erasedAt,
                purged,
                pending);
    }
}
