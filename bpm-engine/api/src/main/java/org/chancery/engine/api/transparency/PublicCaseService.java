package org.chancery.engine.api.transparency;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.sla.SlaPolicy;

/** Provides what people without an account may learn about services and cases. Thread-safe. */
public interface PublicCaseService {

    /** The event with a service's {@code cases}, {@code onTime}, {@code late} and {@code medianHours}. */
    String SERVICE_TIMES = "service-times-published";

    /** The period that {@link #SERVICE_TIMES} covers. */
    Duration PERFORMANCE_PERIOD = Duration.ofDays(90);

    /** Returns what a service's models say about applying for it. */
    @Permission(PUBLIC)
    Guide guide(@RouteById String definitionId);

    /** Returns the code with which anyone can {@link #track} a case. Empty unless the user is its applicant or applied for them. */
    @Permission(OBJECT)
    Optional<String> findTrackingCode(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns a case's status and dates. Its title is left empty.
     *
     * @param code case, spaces and hyphens are ignored
     * @throws EngineException.NotFound if there is no such case or the code is wrong, without saying which
     */
    @Permission(PUBLIC)
    CaseService.Summary track(@RouteByCase String caseNumber, String code);

    /** Returns whether a case waits for its applicant to act. Takes the same code as {@link #track}, and fails alike. */
    @Permission(PUBLIC)
    boolean waitsForApplicant(@RouteByCase String caseNumber, String code);

    /**
     * Returns the latest published figures by service.
     *
     * @param eventType {@link #SERVICE_TIMES}, or a feature's type
     * @throws EngineException.NotCurrent if a shard is unavailable
     */
    @Permission(PUBLIC)
    Map<String, PublishedTotals> publishedTotals(String eventType);

    /**
     * @param fields the required fields of the application form, except file fields
     * @param documents its file fields
     * @param departments the groups that have a task, in the model's order
     * @param limits those of the first step that starts a legal clock
     * @param legalBasis the provisions that the process names
     */
    record Guide(
            List<Field> fields,
            List<DeclaredDocument> documents,
            List<String> departments,
            Optional<SlaPolicy> limits,
            List<String> legalBasis) {}

    /** @param label the untranslated label */
    record Field(String key, String label) {}

    /** A file field of the application form. */
    record DeclaredDocument(Field field, Need need) {}

    /** Says when an applicant must attach a document. */
    enum Need {
        ALWAYS,
        /** It depends on other answers. */
        SOMETIMES,
        OPTIONAL
    }
}
