package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Mending running cases: incidents, variables, tokens, versions (ADR 0035). For process operators and administrators;
 * auditors read batches, and order those that {@linkplain Act#records record deviations}. Anybody else gets {@link
 * EngineException.NotPermitted}, and so does whoever would change a case of their own. Each act is a named transition
 * with role and ground. None takes a step from the person who has to do it. Thread-safe.
 */
public interface Operations {

    /** Why it is done. A code, since it stands in public records for ever. */
    enum Ground {
        FAULT_MENDED,
        FAULT_SOUGHT,
        WRONG_VALUE,
        MODEL_CORRECTED,
        LAW_CHANGED,
        DEPARTMENT_ASKED,
        MAINTENANCE
    }

    /** What is stuck, by cause; the most incidents first. */
    List<Cause> causes(Actor actor);

    /** The oldest incidents of a cause, at most {@link Cases#MOST}; none if it is gone. */
    List<Incident> incidents(Actor actor, String cause, int limit);

    /** Where in the code a job failed, without any exception's words; empty for a worker's task. */
    Optional<String> trace(Actor actor, String incident);

    /**
     * Tells other operators something about a cause, instead of what was told before. It is sealed, and gone once its
     * author or a person of the cause's oldest hundred cases is erased.
     *
     * @throws EngineException.InvalidInput unless it names nobody: see {@link Seals#propose}
     */
    @Changes
    void note(Actor actor, String cause, String text);

    /**
     * Gives a failed job or a worker's task one more attempt.
     *
     * @throws EngineException.AlreadyDone if it is not stuck any more
     */
    @Changes
    void retry(Actor actor, String incident, Ground ground);

    /** A case as far as it can be changed by hand. */
    Course course(Actor actor, String caseNumber);

    /**
     * Corrects a variable of the case's own process; the record commits to both values.
     *
     * @param before as {@link Variable#value} told it
     * @throws EngineException.AlreadyDone if it has another value by now
     * @throws EngineException.NotPermitted if it has a {@link Lock}
     */
    @Changes
    void edit(Actor actor, String caseNumber, String name, String before, String after, Ground ground);

    /**
     * Cancels, adds or moves tokens. Witnesses name this a deviation, which two persons have to record.
     *
     * @throws EngineException.AlreadyDone if the case stands elsewhere by now
     * @throws EngineException.NotPermitted if it would pass a task, a decision or a deadline, carry out a decision
     *     again, or end the case
     */
    @Changes
    void modify(Actor actor, String caseNumber, Move move, Ground ground);

    /**
     * Takes a running case that is not decided back to its beginning, with what was entered; otherwise as {@link #modify}.
     *
     * @param seen {@link Course#tokens}
     */
    @Changes
    void restart(Actor actor, String caseNumber, List<String> seen, Ground ground);

    /** Halts a case with the processes that it called, or lets it go on. Its legal clock runs on. */
    @Changes
    void suspend(Actor actor, String caseNumber, boolean suspended, Ground ground);

    /** Each service with its versions, by key. */
    List<Service> services(Actor actor);

    /** Stops a service from taking applications, in all its versions and shards, or lets it take them again. */
    @Changes
    void suspendService(Actor actor, String service, boolean suspended, Ground ground);

    /** What a {@linkplain Request#migration migration} would do to the elements at which cases stand. */
    List<Mapping> mappings(Actor actor, Request migration);

    /**
     * Exactly what a request would reach now. Nothing is changed.
     *
     * @throws EngineException.NotPermitted for a migration that one of its {@link #mappings} blocks
     */
    DryRun dryRun(Actor actor, Request request);

    /**
     * Orders what a dry run showed, and nothing that came since. Whoever leads works it off, each item once and in a
     * record of its own, in the name of this person.
     *
     * @param batch a random UUID; a repeated call with it orders nothing more
     */
    @Changes
    void order(Actor actor, String batch, DryRun shown, Ground ground);

    /** The newest hundred, newest first. */
    List<Batch> batches(Actor actor);

    /** Empty if there is none of this id. */
    Optional<Batch> batch(Actor actor, String batch);

    /** Items that were refused, and those that were retried and are stuck again. */
    List<Failure> failures(Actor actor, String batch);

    /** @throws EngineException.AlreadyDone if the batch is in no state for it */
    @Changes
    void steer(Actor actor, String batch, Steering how, Ground ground);

    /** Who failed. */
    enum Source {
        JOB,
        WORKER,
        /** A message of another case, which is offered again by itself. */
        MESSAGE
    }

    /**
     * Incidents at one element of one process, of any version, that failed in the same way.
     *
     * @param definitionId one of the versions, for the element's name
     * @param failure which exception, and where; it names nobody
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

        public Cause with(Optional<Note> told) {
            return new Cause(id, service, definitionId, element, source, failure, count, first, last, told);
        }
    }

    /** @param by person id */
    record Note(String text, String by, Instant at) {}

    /**
     * @param id of what failed: the same however often it does
     * @param caseNumber empty for a process that belongs to no case
     */
    record Incident(String id, String caseNumber, String element, Source source, Instant at) {}

    /**
     * @param tokens elements at which it stands, sorted; one for each token
     * @param targets elements before which a token may be put, if the right ones are cancelled
     */
    record Course(
            String definitionId,
            int version,
            boolean ended,
            boolean suspended,
            List<String> tokens,
            List<String> targets,
            List<Incident> incidents,
            List<Variable> variables) {}

    /** @param value as text, a moment as ISO 8601; empty if it has none, or if it is personal or the engine's own */
    record Variable(String name, String value, Optional<Lock> lock) {}

    /** Why a variable is not an operator's to change. */
    enum Lock {
        RESERVED,
        PERSONAL,
        /** An official enters it, or has completed a task that showed it; or no form takes it in: the office computes it. */
        DECIDED,
        /** A condition, a decision, a timer or an assignment reads it. */
        STEERS,
        /** A list. */
        UNTYPED
    }

    /**
     * @param seen {@link Course#tokens}
     * @param cancel elements whose tokens all go
     * @param begin elements before which one is put
     */
    record Move(List<String> seen, List<String> cancel, List<String> begin) {}

    /** @param versions newest first */
    record Service(String key, boolean suspended, List<Version> versions) {}

    /** @param open cases that run under it or have called it, the suspended ones among them */
    record Version(int number, String definitionId, long open, long suspended) {}

    /**
     * One element at which cases stand.
     *
     * @param target what it becomes; empty if nothing does
     * @param choices what it may be mapped to; none if the new version has it under the same id
     * @param obstacle message code of why this blocks the migration
     */
    record Mapping(
            String element, long cases, Optional<String> target, List<String> choices, Optional<String> obstacle) {}

    /** What a batch does to each item. */
    enum Act {
        RETRY,
        MIGRATE,
        SUSPEND,
        RESUME,
        /** {@link Seals#propose} for the deviation that a migration has left, with the name of the order's ground. */
        PROPOSE,
        /** {@link Seals#confirm} of that, if it is the ground of this order too. */
        CONFIRM;

        /** Whether it is a step of recording deviations: auditors and administrators order and steer those. */
        public boolean records() {
            return this == PROPOSE || this == CONFIRM;
        }
    }

    /**
     * What is asked of many at once; made by one of its factories.
     *
     * @param subject id of a cause or of a migration's batch, or key of a process
     * @param renamed element of the old version to the one that takes its place
     */
    record Request(Act act, String subject, int from, int to, Map<String, String> renamed) {

        public Request {
            renamed = Map.copyOf(renamed);
        }

        public static Request retry(String cause) {
            return new Request(Act.RETRY, cause, 0, 0, Map.of());
        }

        public static Request migration(String service, int from, int to, Map<String, String> renamed) {
            return new Request(Act.MIGRATE, service, from, to, renamed);
        }

        public static Request suspension(String service, int version, boolean suspended) {
            return new Request(suspended ? Act.SUSPEND : Act.RESUME, service, version, 0, Map.of());
        }

        /** Reaches what this migration has done, but for the cases that a {@link #confirmation} has reached. */
        public static Request proposal(Batch migration) {
            Request done = migration.request();
            return new Request(Act.PROPOSE, migration.id(), done.from(), done.to(), done.renamed());
        }

        /** Reaches those of them for which a ground was given. */
        public static Request confirmation(Batch proposal) {
            Request given = proposal.request();
            return new Request(Act.CONFIRM, given.subject(), given.from(), given.to(), given.renamed());
        }
    }

    /**
     * @param items at most {@link #MOST} of each shard, the oldest
     * @param left how many more match, for a further batch
     */
    record DryRun(Request request, List<Item> items, long left) {
        public static final int MOST = 2_000;
    }

    /** @param id of an incident, or a case's number */
    record Item(String shard, String id, String caseNumber) {}

    /** Of a batch; what several shards work on has the first state that any of them has. */
    enum State {
        RUNNING,
        PAUSED,
        CANCELLED,
        FINISHED
    }

    /** What can be done to a batch. */
    enum Steering {
        PAUSE,
        RESUME,
        /** What was done stays done. */
        CANCEL,
        /** Its {@link #failures} are tried again, in the name of whoever asks for that. */
        REPEAT;

        public boolean fits(State state) {
            return switch (this) {
                case PAUSE -> state == State.RUNNING;
                case RESUME -> state == State.PAUSED;
                case CANCEL -> state == State.RUNNING || state == State.PAUSED;
                case REPEAT -> state == State.FINISHED;
            };
        }
    }

    /**
     * @param service key of the process that it is about
     * @param by person id
     */
    record Batch(
            String id,
            Request request,
            String service,
            Ground ground,
            String by,
            Instant at,
            State state,
            long total,
            long done,
            long failed) {}

    /**
     * @param code of the refusal's text
     * @param element that the text names; empty if it names none
     */
    record Failure(String caseNumber, String code, String element) {}
}
