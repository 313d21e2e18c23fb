package org.chancery.features.city.api;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.api.Permission.Check.NODE;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.TwinTopics;

/** Lets the twin open city cases, evaluate active decisions and execute external tasks. */
public interface CityCaseService {

    /** The variable of every city case that holds the id of its subject entity. */
    String SUBJECT = "subject";

    /** The result that describes a city case's subject in words and becomes its title. */
    String PLACE = "place";

    /**
     * Evaluates the active version of a decision. Read-only.
     *
     * @throws EngineException.NotFound if no version is active
     */
    @Permission(NODE)
    DecisionResult evaluateDecision(String decision, Map<String, Object> inputs);

    /** Returns the domain files of each deployed pack that has any. */
    @Permission(NODE)
    List<ModelFiles> domainFiles();

    /**
     * Opens a case without an applicant. The process must have the {@code camunda:property} {@code exOfficio} =
     * {@code true} and no start form. The actor does not become a party to the case and may work on it.
     *
     * @param actor the twin or a city operator
     * @param facts small, typed, non-personal values, including {@link #SUBJECT}
     * @param key the idempotency key
     * @return the record id; see {@link #findCaseNumber}
     */
    @Permission(roles = CITY_OPERATOR, denial = "city.start-not-permitted")
    @Command("city-cases.open")
    String open(Actor actor, String service, Map<String, Object> facts, String key);

    /** Returns the number of the case opened with this idempotency key. */
    @Permission(
            roles = {CITY_OPERATOR, ANALYST, AUDITOR, ADMINISTRATOR},
            denial = "city.read-not-permitted")
    Optional<String> findCaseNumber(Actor actor, String key);

    /**
     * Returns the cases open at a given time, in their state at that time.
     *
     * @param moment empty for now
     */
    @Permission(
            roles = {CITY_OPERATOR, ANALYST, AUDITOR, ADMINISTRATOR},
            denial = "city.read-not-permitted")
    List<CityCase> cases(Actor actor, Optional<Instant> moment);

    /**
     * @param tokens ids of the active diagram elements
     * @param due the earliest task-level due date among its open tasks; case-level limits are monitored by supervisors
     */
    record CityCase(
            String number,
            String service,
            String definitionId,
            String subject,
            Instant started,
            List<String> tokens,
            Optional<Instant> due) {

        public boolean isOverdue(Instant moment) {
            return due.filter(moment::isAfter).isPresent();
        }
    }

    /**
     * Fetches and locks external tasks of these topics for the twin, on the leader. Writes nothing if there are none.
     *
     * @param lockDuration the time after which the tasks can be fetched again
     */
    @Permission(NODE)
    List<Job> fetchAndLock(Set<String> topics, Duration lockDuration, int limit);

    /**
     * @param id stable across retries, different for each activity instance
     * @param variables the variables visible to the element; only its {@code workerInputs} if the case has an applicant
     * @param properties the element's {@code camunda:property} values
     */
    record Job(
            String id,
            String topic,
            String caseNumber,
            String element,
            Map<String, Object> variables,
            Map<String, String> properties) {

        /**
         * Returns the entity id in the input of a {@link TwinTopics#READ} job.
         *
         * @throws IllegalStateException if the input holds no id
         */
        public String entity() {
            String input = properties.getOrDefault("workerInputs", "").strip();
            if (variables.get(input) instanceof String id) {
                return id;
            }
            throw new IllegalStateException("workerInputs must name one variable, which holds the id of an entity");
        }
    }

    /**
     * Completes a job. For a {@link TwinTopics#READ} job, the same record states what was read and for what purpose.
     *
     * @param results small, typed, non-personal values that become case variables, or {@link PersonalValue} values
     */
    @Permission(NODE)
    void complete(Job job, Map<String, Object> results);

    /**
     * A result stored as a personal field, which the case's forms can show, instead of as a variable. It is encrypted
     * with the applicant's key, or a substitute key if there is no applicant. Nothing is stored for an erased person.
     *
     * @param text the value in form input format; empty clears the field
     */
    record PersonalValue(String text) {
        @Override
        public String toString() {
            return "personal";
        }
    }

    /**
     * Reports a failure. The job is retried after a delay; the third failure creates an incident.
     *
     * @param reason must not identify a person
     */
    @Permission(NODE)
    void fail(Job job, String reason);

    /**
     * Returns applications closed as fully or partly granted since the given time, earliest first. The twin uses this
     * to show them in the city.
     *
     * @param facts names of the variables to include
     */
    @Permission(NODE)
    List<Grant> grants(Instant since, Set<String> facts, int limit);

    /** @param issued the number that the 'issue' template entered in each register */
    record Grant(
            String caseNumber, String service, Instant at, Map<String, String> issued, Map<String, String> facts) {}

    /**
     * Returns every text value that a city case's variable has held, oldest first; empty for a case with an applicant.
     * The twin uses this to retain content that such a case references by hash.
     */
    @Permission(NODE)
    List<Value> valueHistory(String caseNumber, String variable);

    record Value(String text, Instant since) {}

    /**
     * Returns the cases that have read an entity, newest first. Also available to data officers, who erase the data
     * that those cases received.
     */
    @Permission(
            roles = {DATA_OFFICER, CITY_OPERATOR, ANALYST, AUDITOR, ADMINISTRATOR},
            denial = "city.read-not-permitted")
    List<Access> accesses(Actor actor, String entity, int limit);

    record Access(String caseNumber, String purpose, List<String> attributes, Instant at) {}

    /**
     * Returns the effects measured by closed cases, newest first. Needs no authorisation. A case reports its effect in
     * the variables {@code effectOf}, {@code effectBefore} and {@code effectAfter}.
     */
    @Permission(NODE)
    List<Effect> effects(int limit);

    /** Returns only the {@link #effects} of public cases, whose leaves show them to anyone. */
    @Permission(NODE)
    List<Effect> publishedEffects(int limit);

    /**
     * @param metric the measured attribute, such as {@code travelTime}
     * @param baseline the variable {@code effectWithout}: the forecast without intervention, not a measurement
     * @param leaf index of the record that contains the effect
     */
    record Effect(
            String caseNumber,
            String service,
            String subject,
            String metric,
            double before,
            double after,
            Optional<Double> baseline,
            Instant at,
            long leaf) {}
}
