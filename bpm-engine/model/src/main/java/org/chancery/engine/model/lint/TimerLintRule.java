package org.chancery.engine.model.lint;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.model.timer.TimerSchedule;
import org.w3c.dom.Element;

/**
 * Checks that a timer has one ISO 8601 date, duration or cycle (§10.5.5, table 10.101). It uses the engine's parsers,
 * which would otherwise fail only when the first case reaches the timer.
 */
final class TimerLintRule {

    private static final Set<String> KINDS = Set.of("timeDate", "timeDuration", "timeCycle");

    private static final TimerSchedule SCHEDULE = new TimerSchedule(ZoneOffset.UTC);

    private TimerLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnNode node : scope.nodes()) {
            node.definition("timer").ifPresent(timer -> check(node, timer, report));
            Stream.of("dueDate", "followUpDate")
                    .flatMap(name -> BpmnDom.extension(node.element(), name).stream())
                    .filter(text -> !text.isEmpty() && !isParsable(text, TimerLintRule::parseDate))
                    .forEach(text -> report.add(node.element(), "unrunnable.date", text));
        }
    }

    private static void check(BpmnNode event, Element timer, LintReport report) {
        List<Element> times = BpmnDom.children(timer)
                .filter(at -> KINDS.contains(at.getLocalName()))
                .toList();
        if (times.size() > 1) {
            report.add(event, "bpmn.two-times");
        } else if (times.isEmpty() || times.getFirst().getTextContent().isBlank()) {
            report.add(event, "unrunnable.no-time");
        } else {
            checkValue(
                    event,
                    times.getFirst().getLocalName(),
                    times.getFirst().getTextContent().strip(),
                    report);
        }
    }

    private static void checkValue(BpmnNode event, String kind, String text, LintReport report) {
        if (kind.equals("timeDate") && !isParsable(text, TimerLintRule::parseDate)) {
            report.add(event.element(), "unrunnable.date", text);
        } else if (kind.equals("timeDuration") && !isParsable(text, TimerLintRule::parseDuration)) {
            report.add(event.element(), "unrunnable.duration", text);
        } else if (kind.equals("timeCycle")) {
            if (!isParsable(text, TimerLintRule::parseCycle)) {
                report.add(event.element(), "unrunnable.cycle", text);
            } else if (event.isInterrupting()
                    && !(event.is("startEvent") && event.scope().owner().isEmpty())) {
                report.add(event, "advice.cycle-once");
            }
        }
    }

    private static void parseDate(String text) {
        SCHEDULE.dueDate(text, Instant.EPOCH);
    }

    private static void parseDuration(String text) {
        parseDate(text.startsWith("P") ? text : "");
    }

    private static void parseCycle(String text) {
        SCHEDULE.first(text, Instant.EPOCH);
    }

    private static boolean isParsable(String text, Consumer<String> parser) {
        if (ExpressionSyntaxCheck.containsExpression(text)) {
            return true;
        }
        if (text.length() > TimerSchedule.MAX_LENGTH) {
            return false;
        }
        try {
            parser.accept(text);
            return true;
        } catch (RuntimeException unreadable) {
            return false;
        }
    }
}
