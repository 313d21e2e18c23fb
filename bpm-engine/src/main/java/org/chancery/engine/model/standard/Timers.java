package org.chancery.engine.model.standard;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.operaton.bpm.engine.impl.calendar.CronTimer;
import org.operaton.bpm.engine.impl.calendar.DateTimeUtil;
import org.operaton.bpm.engine.impl.calendar.DurationHelper;
import org.w3c.dom.Element;

/**
 * Checks that a timer has one ISO 8601 date, duration or cycle (§10.5.5, table 10.101). It uses the engine's parsers,
 * which would otherwise fail only when the first case reaches the timer.
 */
final class Timers {

    private static final int LONGEST = 100;
    private static final Set<String> KINDS = Set.of("timeDate", "timeDuration", "timeCycle");

    /** With a zero period, the engine would loop forever while computing the next occurrence. */
    private static final Pattern STANDSTILL = Pattern.compile("R.*/P[0.TYMWDHS]*(/.*)?");

    private interface Parser {
        void parse(String text) throws Exception;
    }

    private Timers() {}

    static void check(Scope scope, Faults faults) {
        for (Node node : scope.nodes()) {
            node.definition("timer").ifPresent(timer -> check(node, timer, faults));
            Stream.of("dueDate", "followUpDate")
                    .flatMap(name -> Bpmn.extension(node.element(), name).stream())
                    .filter(text -> !text.isEmpty() && !reads(text, Timers::date))
                    .forEach(text -> faults.add(node.element(), "unrunnable.date", text));
        }
    }

    private static void check(Node event, Element timer, Faults faults) {
        List<Element> times = Bpmn.children(timer)
                .filter(at -> KINDS.contains(at.getLocalName()))
                .toList();
        if (times.size() > 1) {
            faults.add(event, "bpmn.two-times");
        } else if (times.isEmpty() || times.getFirst().getTextContent().isBlank()) {
            faults.add(event, "unrunnable.no-time");
        } else {
            read(
                    event,
                    times.getFirst().getLocalName(),
                    times.getFirst().getTextContent().strip(),
                    faults);
        }
    }

    private static void read(Node event, String kind, String text, Faults faults) {
        if (kind.equals("timeDate") && !reads(text, Timers::date)) {
            faults.add(event.element(), "unrunnable.date", text);
        } else if (kind.equals("timeDuration") && (text.startsWith("R") || !reads(text, DurationHelper::new))) {
            faults.add(event.element(), "unrunnable.duration", text);
        } else if (kind.equals("timeCycle")) {
            if (!reads(text, Timers::cycle)) {
                faults.add(event.element(), "unrunnable.cycle", text);
            } else if (event.interrupts()
                    && !(event.is("startEvent") && event.scope().holder().isEmpty())) {
                faults.add(event, "advice.cycle-once");
            }
        }
    }

    private static void date(String text) throws Exception {
        if (text.startsWith("P")) {
            new DurationHelper(text);
        } else {
            DateTimeUtil.parseDate(text);
        }
    }

    private static void cycle(String text) throws Exception {
        if (STANDSTILL.matcher(text).matches()) {
            throw new IllegalArgumentException("a cycle without a period");
        } else if (text.startsWith("R")) {
            new DurationHelper(text);
        } else {
            CronTimer.parse(text);
        }
    }

    private static boolean reads(String text, Parser parser) {
        if (Formulas.isComputed(text)) {
            return true;
        }
        if (text.length() > LONGEST) {
            return false;
        }
        try {
            parser.parse(text);
            return true;
        } catch (Exception unreadable) { // the engine's parsers declare Exception
            return false;
        }
    }
}
