package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Plays scenarios in an engine that is thrown away; the office's ledger, cases and clock know nothing of it. That engine
 * has the node's works, checks and calendars, the files that are asked about, and the other services in force. Each
 * scenario finds it without a case.
 *
 * <p>For those who may read {@link Drafts}, and for any thread. A node plays two scenarios at a time; whoever has waited
 * a minute for a turn gets {@link EngineException.NotPermitted}.
 */
public interface Scenarios {

    /** Makes an engine ready for these files, which takes seconds at first; does nothing while a scenario is played. */
    void prepare(Actor actor, ModelFiles files);

    /** Plays each {@code .scenario} among the files against the others. */
    default Report run(Actor actor, ModelFiles files) {
        return run(actor, files, files.ending(ModelFiles.SCENARIO).keySet(), (result, left) -> true);
    }

    /**
     * Plays some of them. A {@linkplain #shared shared} file has no result.
     *
     * @param goOn is told each result and how many are still to come, on the calling thread; false ends the run
     */
    Report run(Actor actor, ModelFiles files, Set<String> chosen, BiPredicate<Result, Integer> goOn);

    /** Names of the {@code .scenario} files that only give the usual application to the others. */
    Set<String> shared(ModelFiles files);

    /** Plays a text, which may be empty, and tells what can be done next. */
    Scene play(Actor actor, ModelFiles files, String text);

    /**
     * Plays a text and one move more. The scene's text has that move, and as expectations what came of it.
     *
     * @param languageTag of the sentences that are added: {@code en}, or else Chinese
     * @throws EngineException.InvalidInput if the move's values do not fit its form
     */
    Scene record(Actor actor, ModelFiles files, String text, Move move, String languageTag);

    /** The language: each way to say something. */
    Phrases phrases(String languageTag);

    /** Sentences with their blanks in angle brackets. */
    record Phrases(List<String> acts, List<String> expectations) {}

    /**
     * @param results in the order of file names
     * @param whole all that the files have to be reached
     */
    record Report(List<Result> results, Coverage whole) {

        /** Without coverage. */
        public Report(List<Result> results) {
            this(results, Coverage.NONE);
        }

        /** By all scenarios together, those that failed as far as they came. */
        public Coverage reached() {
            return new Coverage(results.stream()
                    .flatMap(result -> result.reached().parts().stream())
                    .collect(Collectors.toSet()));
        }
    }

    /** @param millis how long it played, without making the engine ready */
    record Result(String file, Optional<Failure> failure, Coverage reached, long millis) {

        public boolean passed() {
            return failure.isEmpty();
        }
    }

    /**
     * The first step that did not hold.
     *
     * @param line from 1; 0 if it is no line's fault
     * @param text of that line
     * @param reasons the first says what happened; any others, why
     */
    record Failure(int line, String text, List<Reason> reasons) {}

    /**
     * @param about a field, or a file and its element; may be empty
     * @param code key of the text in the message bundle
     */
    record Reason(String about, String code, Map<String, Object> details) {}

    record Coverage(Set<Part> parts) {

        public static final Coverage NONE = new Coverage(Set.of());

        public Coverage {
            parts = Set.copyOf(parts);
        }

        public long count(Part.Kind kind) {
            return parts.stream().filter(part -> part.kind() == kind).count();
        }

        /** Those of one file. */
        public Coverage in(String file) {
            return new Coverage(
                    parts.stream().filter(part -> part.file().equals(file)).collect(Collectors.toSet()));
        }

        /** Sorted. */
        public List<String> ids() {
            return parts.stream().map(Part::id).sorted().toList();
        }
    }

    /** Something in a model that a case can reach. */
    record Part(String file, Kind kind, String id) {
        public enum Kind {
            ELEMENT,
            FLOW,
            RULE
        }
    }

    /**
     * Where a scenario has come to.
     *
     * @param now by its clock
     * @param position of the case that it is about; empty before one is filed, and if it failed
     * @param nextTimer the first minute at which a timer will have gone off
     */
    record Scene(
            String text,
            Optional<Failure> failure,
            Instant now,
            Optional<Position> position,
            List<Offer> offers,
            Optional<Instant> nextTimer) {}

    /**
     * @param diagram BPMN 2.0 XML
     * @param tokens ids of the elements where it stands
     * @param passed ids of the elements and flows that it has reached
     */
    record Position(Cases.Summary summary, String diagram, List<String> tokens, List<String> passed) {}

    /**
     * Something that can be done next.
     *
     * @param who of a task its group, as scenarios name it, or empty for the applicant; else empty
     * @param what key of the service, id of the step, or name of the message
     * @param name as the diagram has it
     * @param form form-js schema
     * @param values with which the form begins
     */
    record Offer(Kind kind, String who, String what, String name, String form, Map<String, Object> values) {
        public enum Kind {
            APPLICATION,
            TASK,
            WORK,
            MESSAGE
        }
    }

    sealed interface Move {

        /** @param values as the offer's form sends them */
        record Take(Offer offer, Map<String, Object> values) implements Move {}

        record Wait(Instant until) implements Move {}
    }
}
