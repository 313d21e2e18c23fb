package org.chancery.engine.api.admin;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;

/**
 * Repairs running cases: incidents, variables, tokens and versions (ADR 0035). Restricted to process operators and
 * administrators; auditors can read batches and submit those that
 * {@linkplain BatchAction#recordsDeviations record deviations}. Other users, and anyone changing their own case, get
 * {@link EngineException.NotPermitted}.
 *
 * <p>Each command is recorded as a named transition with the actor's role and reason. No command can bypass a step that
 * a person must perform. Thread-safe.
 */
public interface ProcessAdminService {

    /** The reason for an intervention. It is a code because it appears permanently in public records. */
    enum Reason {
        FAULT_MENDED,
        FAULT_SOUGHT,
        WRONG_VALUE,
        MODEL_CORRECTED,
        LAW_CHANGED,
        DEPARTMENT_ASKED,
        MAINTENANCE
    }

    /** Returns the incidents grouped by cause, largest group first. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    List<Cause> causes(Actor actor);

    /** Returns up to {@link CaseService#MAX_RESULTS} of a cause's oldest incidents; empty if the cause is resolved. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    List<Incident> incidents(Actor actor, String cause, int limit);

    /** Returns a failed job's stack trace without exception messages; empty for an external task. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    Optional<String> stackTrace(Actor actor, @RouteById String incident);

    /**
     * Saves a note on a cause for other operators, replacing the previous one. It is encrypted, and becomes unreadable
     * when its author or a person in the cause's oldest 100 cases is erased.
     *
     * @throws EngineException.InvalidInput if the text may identify a person; see
     *     {@link CaseCertificationService#propose}
     */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.save-note")
    void saveNote(Actor actor, String cause, String text);

    /**
     * Gives a failed job or external task one more attempt.
     *
     * @throws EngineException.AlreadyDone if the incident is already resolved
     */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.retry")
    void retry(Actor actor, @RouteById String incident, Reason reason);

    /** Returns the parts of a case's state that an operator can change. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    ExecutionState executionState(Actor actor, @RouteByCase String caseNumber);

    /**
     * Corrects a variable in the case's root process. The record commits to the old and new values.
     *
     * @param before the expected current value, from {@link Variable#value}
     * @throws EngineException.AlreadyDone if the value has changed since
     * @throws EngineException.NotPermitted if the variable has a {@link Lock}
     */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.edit-variable")
    void editVariable(
            Actor actor, @RouteByCase String caseNumber, String name, String before, String after, Reason reason);

    /**
     * Cancels, adds or moves tokens. Witnesses report this as a deviation, which two people must record.
     *
     * @throws EngineException.AlreadyDone if the tokens have moved since
     * @throws EngineException.NotPermitted if it would skip a task, decision or deadline, carry out a decision again,
     *     or end the case
     */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.modify")
    void modify(Actor actor, @RouteByCase String caseNumber, Modification modification, Reason reason);

    /**
     * Restarts a running, undecided case with its entered data; otherwise like {@link #modify}.
     *
     * @param expectedTokens the expected {@link ExecutionState#tokens}
     */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.restart")
    void restart(Actor actor, @RouteByCase String caseNumber, List<String> expectedTokens, Reason reason);

    /** Suspends or resumes a case and its called processes. Its legal clock keeps running. */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.set-case-suspended")
    void setCaseSuspended(Actor actor, @RouteByCase String caseNumber, boolean suspended, Reason reason);

    /** Returns each service with its versions, sorted by key. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    List<Service> services(Actor actor);

    /** Suspends or resumes new applications for a service, in all versions and shards. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    @Command("admin.set-service-suspended")
    void setServiceSuspended(Actor actor, String service, boolean suspended, Reason reason);

    /** Previews how a {@linkplain Request#migration migration} would map the elements with active cases. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR},
            denial = "operation.role")
    List<Mapping> mappings(Actor actor, Request migration);

    /**
     * Returns exactly the items that a request would affect now. Read-only.
     *
     * @throws EngineException.NotPermitted if one of a migration's {@link #mappings} blocks it
     */
    @Permission(OBJECT)
    DryRun dryRun(Actor actor, Request request);

    /**
     * Submits a batch with exactly the items of a dry run. The leader processes each item once, in its own record, on
     * behalf of the actor.
     *
     * @param batch a random UUID that serves as the idempotency key
     */
    @Permission(OBJECT)
    @Command("admin.submit-batch")
    void submitBatch(Actor actor, String batch, DryRun dryRun, Reason reason);

    /** Returns the latest 100 batches, newest first. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR, AUDITOR},
            denial = "operation.role")
    List<Batch> batches(Actor actor);

    /** Finds a batch by id. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR, AUDITOR},
            denial = "operation.role")
    Optional<Batch> findBatch(Actor actor, String batch);

    /** Returns the items that were rejected, or were retried and failed again. */
    @Permission(
            roles = {ADMINISTRATOR, PROCESS_OPERATOR, AUDITOR},
            denial = "operation.role")
    List<Failure> failures(Actor actor, String batch);

    /** @throws EngineException.AlreadyDone if the batch's state does not allow the operation */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, PROCESS_OPERATOR, AUDITOR},
            denial = "operation.role")
    @Command("admin.control-batch")
    void controlBatch(Actor actor, String batch, BatchControl control, Reason reason);

    /** The source of an incident. */
    enum Source {
        JOB,
        WORKER,
        /** A message from another case. It is redelivered automatically. */
        MESSAGE,
        /** A task that no member of staff may take. The incident ends once someone may. */
        TASK;

        /** Returns whether an operator can retry the step. */
        public boolean isRetryable() {
            return this == JOB || this == WORKER;
        }
    }

    /**
     * A group of incidents with the same failure at the same element of a process, in any version.
     *
     * @param definitionId one of the versions, used to look up the element's name
     * @param failure the exception type and location; contains no personal data
     */
    record Cause(
            String id,
            String service,
            String definitionId,
            String element,
            Source source,
            String failure,
            long count,
            Instant first,
            Instant last,
            Optional<Note> note) {

        public Cause withNote(Optional<Note> newNote) {
            return new Cause(id, service, definitionId, element, source, failure, count, first, last, newNote);
        }
    }

    /** @param by person id */
    record Note(String text, String by, Instant at) {}

    /**
     * @param id id of the failed item; stable across repeated failures
     * @param caseNumber empty if the process belongs to no case
     */
    record Incident(String id, String caseNumber, String element, Source source, Instant at) {}

    /**
     * @param tokens the active elements, sorted, one entry per token
     * @param targets the elements before which a token may be started, provided the right tokens are cancelled
     */
    record ExecutionState(
            String definitionId,
            int version,
            boolean ended,
            boolean suspended,
            List<String> tokens,
            List<String> targets,
            List<Incident> incidents,
            List<Variable> variables) {}

    /** @param value the value as text, with instants in ISO 8601; empty if it is null, personal or internal */
    record Variable(String name, String value, Optional<Lock> lock) {}

    /** The reason an operator may not change a variable. */
    enum Lock {
        RESERVED,
        PERSONAL,
        /** An official enters it or has completed a task that showed it, or it is computed and in no form. */
        DECIDED,
        /** A condition, a decision, a timer or an assignment reads it. */
        CONTROLS_FLOW,
        /** A list. */
        UNTYPED
    }

    /**
     * @param expectedTokens the expected {@link ExecutionState#tokens}
     * @param cancel the elements whose tokens are all cancelled
     * @param startBefore the elements before which a token is started
     */
    record Modification(List<String> expectedTokens, List<String> cancel, List<String> startBefore) {}

    /** @param versions newest first */
    record Service(String key, boolean suspended, List<Version> versions) {}

    /** @param open the number of cases that run under or have called this version, including suspended ones */
    record Version(int number, String definitionId, long open, long suspended) {}

    /**
     * The migration of one element with active cases.
     *
     * @param target the element it maps to; empty if none
     * @param choices the possible targets; empty if the new version has the same id
     * @param obstacle message code of the problem that blocks the migration
     */
    record Mapping(
            String element, long cases, Optional<String> target, List<String> choices, Optional<String> obstacle) {}

    /** The action that a batch applies to each item. */
    enum BatchAction {
        RETRY,
        MIGRATE,
        SUSPEND,
        RESUME,
        /**
         * Calls {@link CaseCertificationService#propose} for a migration's deviation, with the name of the batch's
         * reason.
         */
        PROPOSE,
        /** Calls {@link CaseCertificationService#confirm} for that proposal, if its reason matches this batch's. */
        CONFIRM;

        /** Returns whether the action records deviations. Auditors and administrators manage such batches. */
        public boolean recordsDeviations() {
            return this == PROPOSE || this == CONFIRM;
        }
    }

    /**
     * A batch request. Create it with one of the factory methods.
     *
     * @param subject a cause id, a migration's batch id or a process key
     * @param renamed maps elements of the old version to their replacements
     */
    record Request(BatchAction act, String subject, int from, int to, Map<String, String> renamed) {

        public Request {
            renamed = Map.copyOf(renamed);
        }

        public static Request retry(String cause) {
            return new Request(BatchAction.RETRY, cause, 0, 0, Map.of());
        }

        public static Request migration(String service, int from, int to, Map<String, String> renamed) {
            return new Request(BatchAction.MIGRATE, service, from, to, renamed);
        }

        public static Request suspension(String service, int version, boolean suspended) {
            return new Request(suspended ? BatchAction.SUSPEND : BatchAction.RESUME, service, version, 0, Map.of());
        }

        /** Selects the cases that a batch migrated without approval, except those already covered by a {@link #confirmation}. */
        public static Request proposal(Batch migration) {
            Request done = migration.request();
            return new Request(BatchAction.PROPOSE, migration.id(), done.from(), done.to(), done.renamed());
        }

        /** Selects the migrated cases for which a reason was proposed. */
        public static Request confirmation(Batch proposal) {
            Request given = proposal.request();
            return new Request(BatchAction.CONFIRM, given.subject(), given.from(), given.to(), given.renamed());
        }
    }

    /**
     * @param items the oldest items, at most {@link #MAX_ITEMS} per shard
     * @param remaining the number of further matches, which need another batch
     * @param refused the cases that must stay on their version, at most {@link #MAX_ITEMS} per shard; they are not items
     * @param deviations the items whose migration is not approved, with the reason. They are not final, and their
     *     payments are not sent, until two people have recorded the migration.
     */
    record DryRun(Request request, List<Item> items, long remaining, List<Failure> refused, List<Failure> deviations) {
        public static final int MAX_ITEMS = 2_000;

        public DryRun(Request request, List<Item> items, long remaining) {
            this(request, items, remaining, List.of(), List.of());
        }
    }

    /** @param id an incident id or a case number */
    record Item(String shard, String id, String caseNumber) {}

    /** The state of a batch. Across shards, the first state in this order that any shard has applies. */
    enum State {
        RUNNING,
        PAUSED,
        CANCELLED,
        FINISHED
    }

    /** An operation on a batch. */
    enum BatchControl {
        PAUSE,
        RESUME,
        /** Stops the batch without undoing completed items. */
        CANCEL,
        /** Retries the batch's {@link #failures} on behalf of the caller. */
        REPEAT;

        public boolean isAllowedIn(State state) {
            return switch (this) {
                case PAUSE -> state == State.RUNNING;
                case RESUME -> state == State.PAUSED;
                case CANCEL -> state == State.RUNNING || state == State.PAUSED;
                case REPEAT -> state == State.FINISHED;
            };
        }
    }

    /**
     * @param service key of the affected process
     * @param by person id
     */
    record Batch(
            String id,
            Request request,
            String service,
            Reason ground,
            String by,
            Instant at,
            State state,
            long total,
            long done,
            long failed) {}

    /**
     * @param code the error's message code
     * @param element the element that the message refers to; empty if none
     */
    record Failure(String caseNumber, String code, String element) {}
}
