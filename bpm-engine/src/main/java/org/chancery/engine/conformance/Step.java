package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A transition in a public record, with defaults inherited from the record.
 *
 * @param at its claimed time, capped at the record's time
 * @param recorded the record's time
 * @param visit the activity instance's tag; empty if it has none or is the case's root process
 * @param scope the enclosing activity instance's tag; empty for the root process
 */
record Step(
        long leaf,
        int number,
        Instant at,
        Instant recorded,
        String type,
        String caseName,
        String element,
        String visit,
        String scope,
        Optional<ModelRef> model,
        List<String> flows,
        Map<String, Object> facts,
        Optional<Who> actor,
        Map<String, Object> members) {

    /** A queued transaction waits only seconds. */
    private static final Duration SOON = Duration.ofMinutes(1);

    /** Upper bound for the duration of a transaction and for clock skew between members. */
    static final Duration LONGEST = Duration.ofMinutes(10);

    private static final String FRAME = "#multiInstanceBody";

    /** The actor's organisation and per-case key. */
    record Who(String organisation, String key) {}

    /** Returns the time from which periods count: the claimed time if close to the record's, else the record's. */
    Instant since() {
        boolean soon = Duration.between(at, recorded).compareTo(SOON) <= 0;
        return soon ? at : recorded;
    }

    /** Returns the start time for timers that this step sets. Excessive backdating cannot make them fire early. */
    Instant begun() {
        return Duration.between(at, recorded).compareTo(LONGEST) <= 0 ? at : recorded;
    }

    /** Returns this step with its times raised to the log's lower bound, if it was recorded earlier. */
    Step notBefore(Instant known) {
        return recorded.isBefore(known)
                ? new Step(
                        leaf,
                        number,
                        at.isBefore(known) ? known : at,
                        known,
                        type,
                        caseName,
                        element,
                        visit,
                        scope,
                        model,
                        flows,
                        facts,
                        actor,
                        members)
                : this;
    }

    /** Returns whether the step refers to a multi-instance body. */
    boolean isFrame() {
        return element.endsWith(FRAME);
    }

    /** Returns the element's id in the model, without the multi-instance body suffix. */
    String node() {
        return unframed(element);
    }

    /** Like {@link #node}, for the source element of a recorded flow. */
    String from() {
        return unframed(text("from"));
    }

    static String unframed(String id) {
        return id.endsWith(FRAME) ? id.substring(0, id.length() - FRAME.length()) : id;
    }

    String text(String member) {
        return members.get(member) instanceof String text ? text : "";
    }

    List<String> texts(String member) {
        return members.get(member) instanceof List<?> list
                ? list.stream().map(Objects::toString).toList()
                : List.of();
    }

    @SuppressWarnings("unchecked")
    Map<String, Object> object(String member) {
        return members.get(member) instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }
}
