package org.chancery.features.reports.console;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.diagram.BpmnViewer.Highlight;
import org.chancery.console.diagram.BpmnViewer.Note;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.features.reports.api.StatisticsService.CurrentLoad;
import org.chancery.features.reports.api.StatisticsService.Step;
import org.chancery.features.reports.api.StatisticsService.TargetStatus;

/** The metric that a heat map shows. */
enum HeatMapMode {
    DURATION,
    FREQUENCY,
    NOW;

    private static final int SHADES = 3;

    static Optional<HeatMapMode> fromCode(String code) {
        return Stream.of(values()).filter(mode -> mode.code().equals(code)).findFirst();
    }

    /** Returns the value used in URLs. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    List<Highlight> highlights(List<Step> steps, StatisticsFormatter formatter) {
        long max = steps.stream().mapToLong(HeatMapMode::executions).max().orElse(0);
        return steps.stream()
                .map(step -> switch (this) {
                    case DURATION -> duration(step, formatter);
                    case FREQUENCY -> frequency(step, max, formatter);
                    case NOW -> now(step, formatter);
                })
                .filter(highlight -> !highlight.notes().isEmpty())
                .toList();
    }

    /** Includes interrupted executions, since a case still reached the step. */
    static long executions(Step step) {
        return step.completed().count() + step.interrupted();
    }

    private static Highlight duration(Step step, StatisticsFormatter formatter) {
        Note note =
                statusNote(step.status(), formatter.duration(step.completed().percentile(50)));
        boolean visible = step.completed().count() > 0
                && (step.activity() || step.target().isPresent());
        return new Highlight(step.element(), note.tone(), visible ? List.of(note) : List.of());
    }

    private static Highlight frequency(Step step, long max, StatisticsFormatter formatter) {
        if (executions(step) == 0) {
            return new Highlight(step.element(), "plain", List.of());
        }
        String tone = "often-" + Math.ceilDiv(SHADES * executions(step), max);
        return new Highlight(step.element(), tone, List.of(new Note(tone, "", formatter.count(executions(step)))));
    }

    private static Highlight now(Step step, StatisticsFormatter formatter) {
        CurrentLoad now = step.current();
        List<Note> notes = Stream.concat(
                        Stream.of(now.tokens()).filter(n -> n > 0).map(n -> tokenNote(formatter.count(n))),
                        Stream.of(now.incidents()).filter(n -> n > 0).map(n -> incidentNote(formatter.count(n))))
                .toList();
        return new Highlight(step.element(), now.incidents() > 0 ? "over" : "often-1", notes);
    }

    static Note statusNote(TargetStatus status, String text) {
        return switch (status) {
            case NOT_ASSESSED -> new Note("plain", "", text);
            case WITHIN -> new Note("within", "check", text);
            case SOMETIMES_OVER -> new Note("sometimes", "warning", text);
            case OVER -> new Note("over", "late", text);
        };
    }

    static Note tokenNote(String text) {
        return new Note("often-1", "clock", text);
    }

    static Note incidentNote(String text) {
        return new Note("over", "repair", text);
    }
}
