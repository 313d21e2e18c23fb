package org.chancery.engine.api.cases;

import static org.chancery.engine.api.Actor.Role.APPLICANT;
import static org.chancery.engine.api.Actor.Role.CLERK;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.audit.CaseProofPage;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.ledger.Receipt;

/** Starts and queries cases. A case is an application being processed by a service. */
public interface CaseService {

    /** Maximum number of cases in one response. */
    int MAX_RESULTS = 500;

    /**
     * Submits an application. Fields that the form marks as personal are encrypted with their data subject's key before
     * the process engine sees them.
     *
     * <p><b>The scope of an idempotency key</b> is one applicant in one {@linkplain ShardRegistry shard}, where it
     * never opens a second case. An identical retry reaches the same shard through any node, even if its jurisdiction
     * has since been given its own shard. A call may be routed to another shard if its form has a different
     * jurisdiction or a new model reads the jurisdiction from a different field. Such a call is checked against the
     * first only if this node's replica of the first shard already has that case. Otherwise it opens a new case: a
     * shard never waits for another to accept an application (ADR 0028).
     *
     * @param idempotencyKey a retry with the same key and actor returns the original case; use a random UUID, because
     *     it keys the hash that identifies the submitted data
     * @throws EngineException.AlreadyDone if the key was used for different data; the details contain the {@code case}
     * @return the case number
     */
    @Permission(roles = APPLICANT, denial = "case.applicants-only")
    @Command(value = "cases.start", onRetry = "start")
    String start(Actor actor, String service, Map<String, Object> form, String idempotencyKey);

    /**
     * Checks an application as {@link #start} does, without submitting it.
     *
     * @throws EngineException.InvalidInput with every problem
     */
    @Permission(roles = {APPLICANT, CLERK})
    void validate(Actor actor, String service, Map<String, Object> form);

    /**
     * Like {@link #start}, for a citizen at the counter. The case belongs to the applicant, and its first record names
     * the clerk as the actor. The clerk gets its tracking code and no other access, and may never work on it. The
     * idempotency key and the hourly limit are the clerk's.
     *
     * @param clerk must {@linkplain Actor#worksAtCounter work at the counter}
     * @param applicant the actor of an enabled citizen's account; see {@link AccountService#identifyCitizen}
     */
    @Permission(value = OBJECT, roles = CLERK, denial = "case.counter-only")
    @Command(value = "cases.start-on-behalf", onRetry = "startOnBehalf")
    String startOnBehalf(Actor clerk, Actor applicant, String service, Map<String, Object> form, String idempotencyKey);

    /**
     * Like {@link #start}, for a company or person whom the user represents. The case belongs to the principal, and its
     * records name both.
     *
     * @param principalId see {@link MandateService#listPrincipals}
     * @throws EngineException.NotPermitted unless the user may act for the principal in this service now
     */
    @Permission(value = OBJECT, roles = APPLICANT, denial = "case.applicants-only")
    @Command(value = "cases.start-for-principal", onRetry = "startForPrincipal")
    String startForPrincipal(
            Actor agent, String principalId, String service, Map<String, Object> form, String idempotencyKey);

    /** Returns the applicant of a case, if the user acts for them in it. */
    @Permission(OBJECT)
    Optional<Principal> findPrincipal(Actor actor, @RouteByCase String caseNumber);

    /** Returns who submitted a case for its applicant. Empty unless the user did so at the counter, or may see the case. */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<CounterFiling> findCounterFiling(Actor actor, @RouteByCase String caseNumber);

    /**
     * Ends the user's own application with the status {@link Status#WITHDRAWN}. Its tasks and timers are cancelled, and
     * no step of its model runs.
     *
     * @throws EngineException.NotPermitted if the user did not apply for the case, or it has an outcome, has had a
     *     lasting effect or is suspended
     * @throws EngineException.AlreadyDone if the case has ended
     */
    @Permission(OBJECT)
    @Command("cases.withdraw")
    @AllowsAgents
    void withdraw(Actor actor, @RouteByCase String caseNumber);

    /** Returns whether the user could {@link #withdraw} the case now. */
    @Permission(OBJECT)
    @AllowsAgents
    boolean canWithdraw(Actor actor, @RouteByCase String caseNumber);

    /**
     * Lists the cases visible to the user, including those of their principals, newest first. {@code query} matches the number or title; an empty query
     * matches all.
     */
    @Permission(OBJECT)
    List<Summary> list(Actor actor, String query, int offset, int limit);

    /** Returns a case that the user may see, without its fields. Unlike {@link #view}, this is no read of personal data. */
    @Permission(OBJECT)
    @AllowsAgents
    Summary summary(Actor actor, @RouteByCase String caseNumber);

    /** Returns what a case waits for this user to do, most urgent first. Optional tasks are not listed. */
    @Permission(OBJECT)
    @AllowsAgents
    List<NextAction> nextActions(Actor actor, @RouteByCase String caseNumber);

    /** Returns a case, limited to what the user may see. */
    @Permission(OBJECT)
    @AllowsAgents
    View view(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns the case as of one of its records, rebuilt from the ledger alone. Current permissions and erasures apply.
     *
     * @param leaf index of the record, as returned by {@link #auditTrail}
     * @throws EngineException.NotFound if the case has no record at that index
     */
    @Permission(OBJECT)
    @AllowsAgents
    View view(Actor actor, @RouteByCase String caseNumber, long leaf);

    /**
     * Returns the case's transitions with their ledger indexes, oldest first. Only auditors get the events of register
     * lookups and access logs, because those show whether an entry exists.
     */
    @Permission(OBJECT)
    @AllowsAgents
    List<Step> auditTrail(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns the receipt for one of the case's records. It discloses the committed values that the user may see,
     * including personal fields. The others are withheld, but their positions are proven.
     */
    @Permission(OBJECT)
    @AllowsAgents
    Receipt receipt(Actor actor, @RouteByCase String caseNumber, long leaf);

    /**
     * Re-evaluates the decisions in one of the case's records, in their original order. Read-only.
     *
     * @throws EngineException.NotFound if the case has no record at that index
     */
    @Permission(OBJECT)
    @AllowsAgents
    List<DecisionReevaluation> reevaluateDecisions(Actor actor, @RouteByCase String caseNumber, long leaf);

    /**
     * Exports the case for third parties: the receipts of all its records, with the form values that the user may see.
     * Personal fields and other withheld values are not disclosed, but their positions are proven.
     */
    @Permission(OBJECT)
    @AllowsAgents
    CaseProofPage proofPage(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns the receipt, without values, of the latest status record of the case that a leaf belongs to. Empty if the
     * leaf belongs to no case or the case has no status record. It opens only that status.
     *
     * @param caseName the case's pseudonym, which only the holders of its receipts know. The result is empty if it is
     *     wrong, unless the leaf is public and belongs to only one case. It is also empty for a confidential leaf that has no status of the case.
     */
    @Permission(PUBLIC)
    Optional<Receipt> latestStatus(long leaf, String caseName);

    /** The person ids of the clerk or agent who submitted an application, and of its applicant. */
    record CounterFiling(String clerk, String applicant) {}

    /** The public status of a case. */
    enum Status {
        OPEN,
        SUPPLEMENT_ASKED,
        GRANTED,
        GRANTED_IN_PART,
        REFUSED,
        WITHDRAWN,
        /** Cut short by a terminate end event or an interrupting event, without a decision. */
        TERMINATED,
        /** Ran to its end, but the model did not state an outcome. */
        COMPLETED
    }

    /**
     * @param promised the deadline promised by the authority, according to the legal clock
     * @param statutory the deadline required by law
     */
    record Summary(
            String number,
            String service,
            String title,
            Status status,
            Instant started,
            Optional<Instant> ended,
            Optional<Instant> promised,
            Optional<Instant> statutory) {}

    /**
     * @param tokens ids of the currently active diagram elements
     * @param passed ids of the elements and flows already passed
     * @param incidents failure reason by element id
     * @param fields the entered and decided values, in form order
     */
    record View(
            Summary summary,
            String definitionId,
            List<String> tokens,
            List<String> passed,
            Map<String, String> incidents,
            List<Field> fields) {}

    /**
     * A field of a case.
     *
     * @param name the field key; each entry in a list of persons is a separate field, e.g. {@code holders[0]}
     * @param labels label by language tag
     * @param value the value as text; empty if hidden or erased
     * @param state whether it is shown, hidden from this user or permanently erased
     */
    record Field(
            String name, Map<String, String> labels, Optional<String> value, State state, Verification verification) {

        public Field(String name, Map<String, String> labels, Optional<String> value, State state) {
            this(name, labels, value, state, Verification.NOT_APPLICABLE);
        }

        public Field with(Verification checked) {
            return new Field(name, labels, value, state, checked);
        }

        /** Whether a clerk can rely on a person's name or number. */
        public enum Verification {
            /** The field is not an identity, or the view is of the past. */
            NOT_APPLICABLE,
            /** That person's own account is verified with this value now, and they took part themselves. */
            VERIFIED,
            TYPED
        }

        public enum State {
            SHOWN,
            HIDDEN,
            ERASED
        }
    }

    /**
     * A transition in the audit trail.
     *
     * @param leaf ledger index
     * @param at when it was decided, UTC
     * @param transition 'started', 'completed', 'assigned', …
     * @param element diagram element id, empty if none
     * @param elementName the element's name, empty if none
     * @param actor person id, empty for the engine itself
     * @param organisation organisation code, empty for the engine itself
     * @param details typed facts: variable names, the decision and its matched rules, …
     */
    record Step(
            long leaf,
            Instant at,
            String transition,
            String element,
            String elementName,
            String actor,
            String organisation,
            Map<String, Object> details) {}
}
