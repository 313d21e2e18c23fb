package org.chancery.engine.spi.conformance;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a module's rules on a witness. It sees every readable record once, in order, on one thread. A finding that names
 * a case counts against that case's certificate.
 */
public interface ModuleChecker {

    /** The type of an additional event, after the transition that ends a case. */
    String CASE_ENDED = "(case ended)";

    /** Returns the findings of one record. Its events are untrusted input. */
    List<CheckerFinding> check(List<Event> events);

    /** Called after {@link #check}, for each case in which any rule has found a deviation or an unchecked step. */
    default void onFinding(String caseName) {}

    /** Called when a case's only findings are moves and migrations, and two people have recorded the last of them. */
    default void onCleared(String caseName) {}

    /** Writes all state to the store, from which a new checker must resume. */
    void save();

    /** The checker's own persistent state. After a restart it has the content of the last {@link #save}. */
    interface Store {

        Optional<byte[]> get(String name);

        void put(String name, byte[] value);
    }

    /**
     * A transition of a record.
     *
     * @param number its position in the record
     * @param recorded the record's time
     * @param caseName the case's pseudonym; empty if it has none
     * @param members its JSON members
     * @param task for the start of a task that calls a handler or template, what the model says about it
     * @param participant who the record's actor is in the case: {@code applicant} or a party's name; otherwise empty
     * @param uncheckable whether its case can no longer be replayed, so that the starts of its tasks are unknown
     */
    record Event(
            long leaf,
            int number,
            Instant recorded,
            String type,
            String caseName,
            Map<String, Object> members,
            Optional<Task> task,
            String participant,
            boolean uncheckable) {

        /** The member that marks a published event. */
        public static final String PUBLIC = "public";

        /** The value of {@link #PUBLIC} in a record of release 1.0.0, which showed every event. */
        public static final String ALWAYS_PUBLIC = "always";

        /** Returns whether the event is published although it must not be, or the reverse. */
        public boolean hasWrongAudience(boolean mustBePublished) {
            return isPublished() != mustBePublished && !predatesConfidentiality();
        }

        /** Returns whether its record has the format of release 1.0.0. */
        public boolean predatesConfidentiality() {
            return ALWAYS_PUBLIC.equals(members.get(PUBLIC));
        }

        /** Returns whether anyone can read the event in the log, with or without its case. */
        public boolean isPublished() {
            return members.containsKey(PUBLIC);
        }

        /** Returns a member that is an object of whole numbers; empty if it is missing or anything else. */
        public Map<String, Long> wholeNumbers(String member) {
            Map<String, Long> numbers = new HashMap<>();
            if (members.get(member) instanceof Map<?, ?> object
                    && object.values().stream().allMatch(value -> value instanceof Integer || value instanceof Long)) {
                object.forEach((name, value) -> numbers.put(name.toString(), ((Number) value).longValue()));
            }
            return numbers;
        }

        /** Returns a member; empty if it is missing or not a string. */
        public String text(String member) {
            return textOf(members.get(member));
        }
    }

    /**
     * @param process the key of the process that contains it
     * @param template the name that it calls
     * @param properties its extension properties
     * @param facts the public variables that it can read, as case values
     */
    record Task(
            String process,
            String element,
            String template,
            Map<String, String> properties,
            Map<String, Object> facts) {}

    /**
     * Reads a member as text, exactly as the engine does. Otherwise a number in place of a string could mean one thing to
     * the organisation that signs a record, and another to the checker.
     */
    static String textOf(@Nullable Object member) {
        return member instanceof String || member instanceof Number || member instanceof Boolean
                ? member.toString()
                : "";
    }
}
