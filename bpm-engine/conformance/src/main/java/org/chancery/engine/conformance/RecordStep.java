package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.engine.spi.conformance.ModuleChecker;

/**
 * A transition in a public record, with defaults inherited from the record.
 *
 * @param at its claimed time, capped at the record's time
 * @param recorded the record's time
 * @param instance the activity instance's tag; empty if it has none or is the case's root process
 * @param scope the enclosing activity instance's tag; empty for the root process
 */
record RecordStep(
        long leaf,
        int number,
        Instant at,
        Instant recorded,
        String type,
        String caseName,
        String element,
        String instance,
        String scope,
        Optional<ModelRef> model,
        List<String> flows,
        Map<String, Object> facts,
        Optional<StepActor> actor,
        Map<String, Object> members) {

    /** A queued transaction waits only seconds. */
    private static final Duration MAX_RECORDING_DELAY = Duration.ofMinutes(1);

    /** Upper bound for the duration of a transaction and for clock skew between members. */
    static final Duration MAX_TIME_SKEW = Duration.ofMinutes(10);

    private static final String BODY_SUFFIX = "#multiInstanceBody";

    /** The actor's organisation and per-case key. */
    record StepActor(String organisation, String key) {}

    /** Returns the time from which periods count: the claimed time if close to the record's, else the record's. */
    Instant effectiveTime() {
        boolean plausible = Duration.between(at, recorded).compareTo(MAX_RECORDING_DELAY) <= 0;
        return plausible ? at : recorded;
    }

    /** Returns the start time for timers that this step sets. Excessive backdating cannot make them fire early. */
    Instant timerStart() {
        return Duration.between(at, recorded).compareTo(MAX_TIME_SKEW) <= 0 ? at : recorded;
    }

    /** Returns this step with its times raised to the log's lower bound, if it was recorded earlier. */
    RecordStep notBefore(Instant lowerBound) {
        return recorded.isBefore(lowerBound)
                ? new RecordStep(
                        leaf,
                        number,
                        at.isBefore(lowerBound) ? lowerBound : at,
                        lowerBound,
                        type,
                        caseName,
                        element,
                        instance,
                        scope,
                        model,
                        flows,
                        facts,
                        actor,
                        members)
                : this;
    }

    /** Returns whether the step refers to a multi-instance body. */
    boolean isMultiInstanceBody() {
        return element.endsWith(BODY_SUFFIX);
    }

    /** Returns the element's id in the model, without the multi-instance body suffix. */
    String node() {
        return stripBodySuffix(element);
    }

    /** Like {@link #node}, for the source element of a recorded flow. */
    String from() {
        return stripBodySuffix(text("from"));
    }

    static String stripBodySuffix(String id) {
        return id.endsWith(BODY_SUFFIX) ? id.substring(0, id.length() - BODY_SUFFIX.length()) : id;
    }

    String text(String member) {
        return ModuleChecker.textOf(members.get(member));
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

    /** Returns a copy of the finding that is located at this step. */
    CheckerFinding locate(CheckerFinding finding) {
        return new CheckerFinding(
                finding.kind(),
                finding.caseName(),
                leaf(),
                number(),
                finding.element(),
                finding.code(),
                finding.details());
    }
}
