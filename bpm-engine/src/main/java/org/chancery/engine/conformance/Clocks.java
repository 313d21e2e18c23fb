package org.chancery.engine.conformance;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.conformance.Node.Trigger;

/** Checks when timers and conditional events may fire. Dates are ISO 8601, as in BPMN timer definitions. */
final class Clocks {

    /** A transition without its own time is within a second of its record's time, and so was its start. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private static final Pattern VARIABLE = Pattern.compile("[#$]\\{\\s*([A-Za-z_]\\w*)\\s*}");

    /** Upper bound for clock skew between cluster members. */
    private static final Duration DIFFERENCE = Duration.ofMinutes(15);

    private static final Pattern REPEATED = Pattern.compile("R(\\d{0,9})/(.*)");

    private final Feel feel;
    private final Findings findings;
    /** The fired timer with the latest due date. */
    private Optional<Fired> fired = Optional.empty();

    private record Fired(Node timer, Instant due) {}

    Clocks(Feel feel, Findings findings) {
        this.feel = feel;
        this.findings = findings;
    }

    /** Checks that an event's timer was due or its condition was met. */
    void check(Step step, Node node, Instant since, Scope scope) {
        check(step, node, since, scope, 1);
    }

    /** @param time the occurrence number, starting at 1 */
    void check(Step step, Node node, Instant since, Scope scope, int time) {
        objection(step, node, since, scope, time).ifPresentOrElse(findings::add, () -> came(node, since, scope, time));
    }

    /** Records a valid occurrence of an event. */
    void came(Node node, Instant since, Scope scope, int time) {
        if (node.triggeredBy(Trigger.TIMER)) {
            dues(node, since, scope, time)
                    .min(Comparator.naturalOrder())
                    .filter(due ->
                            fired.filter(before -> !before.due().isBefore(due)).isEmpty())
                    .ifPresent(due -> fired = Optional.of(new Fired(node, due)));
        }
    }

    /** Reports a timer that has fired but is still not due at this record's time, whatever time was claimed then. */
    void passes(Step step) {
        fired.filter(one -> step.recorded().isBefore(one.due().minus(DIFFERENCE)))
                .ifPresent(one -> {
                    findings.add(tooEarly(step, one.timer(), one.due(), step.recorded()));
                    fired = Optional.empty();
                });
    }

    /** Returns whether a non-interrupting event may occur this often: a timer once, or up to its repeat count. */
    boolean mayCome(Node node, Scope scope, int time) {
        if (time == 1 || !node.triggeredBy(Trigger.TIMER)) {
            return true;
        }
        String text = text(node, scope).orElse("R/");
        Matcher repeated = REPEATED.matcher(text);
        if (repeated.matches()) {
            return repeated.group(1).isEmpty() || time <= Integer.parseInt(repeated.group(1));
        }
        return !text.startsWith("P") && moment(text, Instant.EPOCH, 1).isEmpty();
    }

    /** Returns the finding for an event occurring at this step; empty if it was due or its condition was met. */
    Optional<Finding> objection(Step step, Node node, Instant since, Scope scope) {
        return objection(step, node, since, scope, 1);
    }

    private Optional<Finding> objection(Step step, Node node, Instant since, Scope scope, int time) {
        if (node.triggeredBy(Trigger.TIMER)) {
            return timer(step, node, dues(node, since, scope, time).min(Comparator.naturalOrder()));
        }
        return node.triggeredBy(Trigger.CONDITION)
                ? node.event().condition().flatMap(condition -> condition(step, node, condition, scope))
                : Optional.empty();
    }

    private Optional<Finding> timer(Step step, Node node, Optional<Instant> due) {
        if (due.isEmpty()) {
            Set<String> facts = variable(node).map(Set::of).orElse(Set.of());
            return Optional.of(findings.unjudgedOf(step, node.id(), "timer", facts));
        }
        return step.at().plus(TOLERANCE).isBefore(due.get())
                ? Optional.of(tooEarly(step, node, due.get(), step.at()))
                : Optional.empty();
    }

    private Finding tooEarly(Step step, Node timer, Instant due, Instant at) {
        return findings.deviationOf(step, timer.id(), "too-early", Map.of("due", due.toString(), "at", at.toString()));
    }

    private Optional<Finding> condition(Step step, Node node, Expression condition, Scope scope) {
        Truth met = feel.evaluate(condition, scope.view());
        if (!met.known()) {
            return Optional.of(findings.unjudgedOf(step, node.id(), met.reason(), met.missing()));
        }
        return met.no()
                ? Optional.of(findings.deviationOf(
                        step, node.id(), "condition-not-met", Map.of("condition", condition.text())))
                : Optional.empty();
    }

    /** Returns the possible due dates. A timer running during a migration either retains its date or restarts. */
    private static Stream<Instant> dues(Node node, Instant since, Scope scope, int time) {
        Stream<Instant> own = due(node, since, scope, time).stream();
        return scope.carried
                .filter(carried -> since.isBefore(carried.at()))
                .map(carried -> Stream.concat(
                        Stream.concat(own, due(node, carried.at(), scope, time).stream()),
                        Optional.ofNullable(carried.was().get(node.id()))
                                .flatMap(was -> due(was, since, scope, time))
                                .stream()))
                .orElse(own);
    }

    /** Returns when a timer fires next; empty if it does not or public facts do not determine it. */
    Optional<Instant> next(Node node, Instant since, Scope scope, Coming so) {
        if (so.times() == 0) {
            return dues(node, since, scope, 1).max(Comparator.naturalOrder());
        }
        return due(node, since, scope, so.times() + 1)
                // the engine does not catch up on missed occurrences
                .flatMap(due -> due.isAfter(so.last()) ? Optional.of(due) : due(node, so.last(), scope, 1))
                .filter(due ->
                        end(node, since, scope).filter(end -> end.isBefore(due)).isEmpty());
    }

    /** Returns the last due date of a timer with a repeat count; empty if it is unbounded. */
    private static Optional<Instant> end(Node node, Instant since, Scope scope) {
        return text(node, scope)
                .map(REPEATED::matcher)
                .filter(repeated -> repeated.matches() && !repeated.group(1).isEmpty())
                .flatMap(repeated -> moment(repeated.group(), since, Integer.parseInt(repeated.group(1))));
    }

    /** Returns the latest date among the recorded values, if any. */
    static Optional<Instant> latest(Collection<Object> told) {
        return told.stream()
                .filter(String.class::isInstance)
                .filter(text -> !((String) text).startsWith("P"))
                .flatMap(text -> moment((String) text, Instant.EPOCH, 1).stream())
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> due(Node node, Instant since, Scope scope, int time) {
        return text(node, scope).flatMap(text -> moment(text, since, time));
    }

    /** Returns the timer's definition; empty if it is not public. */
    private static Optional<String> text(Node node, Scope scope) {
        return variable(node).isEmpty()
                ? Optional.of(node.event().detail())
                : variable(node)
                        .map(name -> scope.known().get(name))
                        .filter(String.class::isInstance)
                        .map(String.class::cast);
    }

    private static Optional<String> variable(Node node) {
        Matcher matcher = VARIABLE.matcher(node.event().detail());
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the due date of the given occurrence; empty if the format is unsupported. */
    private static Optional<Instant> moment(String text, Instant since, int time) {
        try {
            Matcher repeated = REPEATED.matcher(text);
            if (repeated.matches()) {
                return repeated.group(2).startsWith("P")
                        ? Optional.of(after(repeated.group(2), since, time))
                        : Optional.empty();
            }
            return Optional.of(
                    text.startsWith("P")
                            ? after(text, since, 1)
                            : OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static Instant after(String period, Instant since, int times) {
        boolean calendar = period.matches("P[^T]*[YMW].*");
        return calendar
                ? since.atZone(ZoneOffset.UTC)
                        .plus(Period.parse(period).multipliedBy(times))
                        .toInstant()
                : since.plus(Duration.parse(period).multipliedBy(times));
    }
}
