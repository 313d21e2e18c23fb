package org.chancery.engine.api.cases;

import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;

/**
 * Lets the applicant of any service appeal against a refusal (invariant I13). The appeal is a case
 * of the process with the property {@code reviewsAppeals}. The original case never changes. Thread-safe.
 */
public interface AppealService {

    /** The days after the decision within which the applicant may appeal. */
    int PERIOD_DAYS = 60;

    /** The personal text field of the appeal's start form. */
    String GROUNDS = "grounds";

    /**
     * Returns what the user can do about a case's decision, and the appeals that the case is linked to. It is empty for
     * a case that they may not see.
     */
    @Permission(OBJECT)
    @AllowsAgents
    Overview overview(Actor actor, @RouteByCase String caseNumber);

    /**
     * Opens an appeal against the decision in the user's own case.
     *
     * @throws EngineException.NotPermitted if there is no refusal, the period is over, or no process reviews
     *     appeals
     * @throws EngineException.AlreadyDone if an appeal is open or has been decided
     */
    @Permission(OBJECT)
    @Command(value = "appeals.lodge", executor = Command.Executor.ORIGIN)
    @AllowsAgents
    void lodge(Actor actor, @RouteByCase String caseNumber, String grounds);

    /**
     * Returns the answers in the user's own case, as JSON values for the service's current form. Consents and erased
     * values are left out.
     */
    @Permission(OBJECT)
    @AllowsAgents
    Map<String, Object> answers(Actor actor, @RouteByCase String caseNumber);

    /**
     * Makes the user's new application the one that follows their upheld appeal. Does nothing unless the appeal against
     * {@code caseNumber} waits for one.
     *
     * @throws EngineException.NotFound unless the new case is the user's, of the same service, and later than the appeal
     */
    @Permission(OBJECT)
    @Command(value = "appeals.continue", executor = Command.Executor.ORIGIN)
    @AllowsAgents
    void continueWith(Actor actor, @RouteByCase String caseNumber, String newCase);

    /**
     * @param original the number of the case whose decision is challenged
     * @param newCase the number of the case in which the office decides again
     * @param awaitsApplication whether it was upheld, but the applicant must send the application themselves
     */
    record Appeal(
            String number,
            String definitionId,
            CaseService.Status status,
            String original,
            String service,
            Optional<String> newCase,
            boolean awaitsApplication) {}

    /**
     * @param ownCase whether the user is the applicant
     * @param appealBy the end of the period, if the user can appeal now
     * @param canApplyAgain whether it is the user's, was refused or withdrawn, and does not continue in an appeal or a new case
     * @param against the latest appeal against this case
     * @param origin the appeal that this case is, or that it follows
     */
    record Overview(
            boolean ownCase,
            Optional<Instant> appealBy,
            boolean canApplyAgain,
            Optional<Appeal> against,
            Optional<Appeal> origin) {}
}
