package org.chancery.console.figures;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.diagram.Diagram.Mark;
import org.chancery.console.diagram.Diagram.Note;
import org.chancery.engine.Statistics.Present;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.Statistics.Step;

/** The metric that a heat map shows. */
enum Heat {
    DURATION,
    FREQUENCY,
    NOW;

    private static final int SHADES = 3;

    static Optional<Heat> of(String code) {
        return Stream.of(values()).filter(heat -> heat.code().equals(code)).findFirst();
    }

    /** Returns the value used in URLs. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    List<Mark> marks(List<Step> steps, Amounts amounts) {
        long most = steps.stream().mapToLong(Heat::runs).max().orElse(0);
        return steps.stream()
                .map(step -> switch (this) {
                    case DURATION -> duration(step, amounts);
                    case FREQUENCY -> frequency(step, most, amounts);
                    case NOW -> now(step, amounts);
                })
                .filter(mark -> !mark.notes().isEmpty())
                .toList();
    }

    /** Includes interrupted executions, since a case still reached the step. */
    static long runs(Step step) {
        return step.completed().count() + step.interrupted();
    }

    private static Mark duration(Step step, Amounts amounts) {
        Note note = of(step.standing(), amounts.time(step.completed().percentile(50)));
        boolean told =
                step.completed().count() > 0 && (step.work() || step.target().isPresent());
        return new Mark(step.element(), note.tone(), told ? List.of(note) : List.of());
    }

    private static Mark frequency(Step step, long most, Amounts amounts) {
        if (runs(step) == 0) {
            return new Mark(step.element(), "plain", List.of());
        }
        String tone = "often-" + Math.ceilDiv(SHADES * runs(step), most);
        return new Mark(step.element(), tone, List.of(new Note(tone, "", amounts.count(runs(step)))));
    }

    private static Mark now(Step step, Amounts amounts) {
        Present now = step.now();
        List<Note> notes = Stream.concat(
                        Stream.of(now.tokens()).filter(n -> n > 0).map(n -> tokens(amounts.count(n))),
                        Stream.of(now.incidents()).filter(n -> n > 0).map(n -> incidents(amounts.count(n))))
                .toList();
        return new Mark(step.element(), now.incidents() > 0 ? "over" : "often-1", notes);
    }

    static Note of(Standing standing, String text) {
        return switch (standing) {
            case UNJUDGED -> new Note("plain", "", text);
            case WITHIN -> new Note("within", "check", text);
            case SOMETIMES_OVER -> new Note("sometimes", "warning", text);
            case OVER -> new Note("over", "late", text);
        };
    }

    static Note tokens(String text) {
        return new Note("often-1", "clock", text);
    }

    static Note incidents(String text) {
        return new Note("over", "repair", text);
    }
}
