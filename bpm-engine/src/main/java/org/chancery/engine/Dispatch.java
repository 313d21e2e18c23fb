package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cases of the city: how the twin opens them, asks the decisions in force, and works for them. */
public interface Dispatch {

    /** Variable of every such case: the id of the entity that it is about. */
    String SUBJECT = "subject";

    /** A result of this name says in words what such a case is about, and becomes its title. */
    String PLACE = "place";

    /** How the twin's topics begin. No worker outside gets them. */
    String TOPICS = "twin-";

    /**
     * Topic of the step that reads the twin, in any service. Its one {@code workerInputs} names the variable with an
     * entity's id, its {@code workerResults} the attributes.
     */
    String READ = "twin-read";

    /**
     * Evaluates the version of a decision that is in force. Nothing is written.
     *
     * @throws EngineException.NotFound if none is
     */
    Answer decide(String decision, Map<String, Object> inputs);

    /** @param rows the outputs of each row that was hit, beside the ids of these {@code rules} */
    record Answer(int version, String sha256, List<String> rules, List<Map<String, Object>> rows) {}

    /**
     * Opens a case of a service that nobody applies for: its process has the {@code camunda:property} {@code
     * exOfficio} = {@code true}, and no start form. Whoever opens it is no party to it, and may work on it.
     *
     * @param actor the twin, or a city operator
     * @param facts typed, small and of no person; {@link #SUBJECT} among them
     * @param key with which the same call opens no second case
     * @return the record's id; see {@link #caseOf}
     */
    @Changes
    String open(Actor actor, String service, Map<String, Object> facts, String key);

    /** The number of the case that was opened with this key. */
    Optional<String> caseOf(Actor actor, String key);

    /** Those that were open at a moment, as they stood then. @param moment empty for now */
    List<CityCase> cases(Actor actor, Optional<Instant> moment);

    /**
     * @param tokens where it stands in the diagram of its definition
     * @param due the earliest date that an open task has of its own; the case's limits have their supervisors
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
     * Takes external tasks of these topics for the twin, on the node that leads; nothing is written if there are none.
     *
     * @param lock after that they are handed out again
     */
    List<Job> take(Set<String> topics, Duration lock, int most);

    /**
     * @param id the same at each attempt, another at each visit of its element
     * @param variables those that its element sees; of a case that somebody applied for, its {@code workerInputs}
     * @param properties its element's {@code camunda:property}s
     */
    record Job(
            String id,
            String topic,
            String caseNumber,
            String element,
            Map<String, Object> variables,
            Map<String, String> properties) {

        /** Of a {@link #READ}: the id that its input holds. @throws IllegalStateException if it holds none */
        public String entity() {
            String input = properties.getOrDefault("workerInputs", "").strip();
            if (variables.get(input) instanceof String id) {
                return id;
            }
            throw new IllegalStateException("workerInputs must name one variable, which holds the id of an entity");
        }
    }

    /**
     * Of a {@link #READ} the same record tells what was read, and for which purpose.
     *
     * @param results typed, small and of no person, they become variables of the case; or {@link Personal}
     */
    void finish(Job job, Map<String, Object> results);

    /**
     * A result that becomes no variable but a personal field, which the case's forms can show: sealed under the key of its
     * applicant, or under the one that stands in where nobody applied. Of whoever was erased nothing is kept.
     *
     * @param text as forms type it; empty takes the field's value away
     */
    record Personal(String text) {
        @Override
        public String toString() {
            return "personal";
        }
    }

    /** It is tried again after a while; the third time it becomes an incident. @param reason names no person */
    void fail(Job job, String reason);

    /**
     * Cases of applicants that were closed as granted, in whole or in part, from this moment on; the earliest first. For the
     * twin, which shows them in the city.
     *
     * @param facts names of the variables that are wanted
     */
    List<Grant> grants(Instant since, Set<String> facts, int most);

    /** @param issued by register, the number that the template 'issue' entered there */
    record Grant(
            String caseNumber, String service, Instant at, Map<String, String> issued, Map<String, String> facts) {}

    /**
     * Each text that a variable of a case of the city has held, oldest first; none of an applicant's case. For the twin,
     * which keeps what such a case names by its hash.
     */
    List<Value> values(String caseNumber, String variable);

    record Value(String text, Instant since) {}

    /** Which cases have read an entity, newest first. For data officers too, who erase what these have got. */
    List<Access> accesses(Actor actor, String entity, int most);

    record Access(String caseNumber, String purpose, List<String> attributes, Instant at) {}

    /** The effects that closed cases have measured, newest first. Anybody may ask. A case tells its own by
     * the variables {@code effectOf}, {@code effectBefore} and {@code effectAfter}. */
    List<Effect> effects(int most);

    /**
     * @param what is measured, an attribute such as {@code travelTime}
     * @param without the variable {@code effectWithout}: no measurement, but what was forecast if nothing were done
     * @param leaf the record that tells it
     */
    record Effect(
            String caseNumber,
            String service,
            String subject,
            String what,
            double before,
            double after,
            Optional<Double> without,
            Instant at,
            long leaf) {}
}
