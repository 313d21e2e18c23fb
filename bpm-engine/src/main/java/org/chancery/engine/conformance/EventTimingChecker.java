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
import org.chancery.engine.conformance.ProcessNode.Trigger;

/** Checks when timers and conditional events may fire. Dates are ISO 8601, as in BPMN timer definitions. */
final class EventTimingChecker {

    /** A transition without its own time is within a second of its record's time, and so was its start. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private static final Pattern VARIABLE = Pattern.compile("[#$]\\{\\s*([A-Za-z_]\\w*)\\s*}");

    /** Upper bound for clock skew between cluster members. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private static final Pattern REPEATED = Pattern.compile("R(\\d{0,9})/(.*)");

    private final FeelEvaluator feel;
    private final FindingCollector findings;
    /** The fired timer with the latest due date. */
    private Optional<Fired> fired = Optional.empty();

    private record Fired(ProcessNode timer, Instant due) {}

    EventTimingChecker(FeelEvaluator feel, FindingCollector findings) {
        this.feel = feel;
        this.findings = findings;
    }

    /** Checks that an event's timer was due or its condition was met. */
    void check(RecordStep step, ProcessNode node, Instant since, ReplayScope scope) {
        check(step, node, since, scope, 1);
    }

    /** @param occurrence the occurrence number, starting at 1 */
    void check(RecordStep step, ProcessNode node, Instant since, ReplayScope scope, int occurrence) {
        findViolation(step, node, since, scope, occurrence)
                .ifPresentOrElse(findings::add, () -> recordOccurrence(node, since, scope, occurrence));
    }

    /** Records a valid occurrence of an event. */
    void recordOccurrence(ProcessNode node, Instant since, ReplayScope scope, int occurrence) {
        if (node.isTriggeredBy(Trigger.TIMER)) {
            possibleDueDates(node, since, scope, occurrence)
                    .min(Comparator.naturalOrder())
                    .filter(due ->
                            fired.filter(before -> !before.due().isBefore(due)).isEmpty())
                    .ifPresent(due -> fired = Optional.of(new Fired(node, due)));
        }
    }

    /** Reports a timer that has fired but is still not due at this record's time, whatever time was claimed then. */
    void observeTime(RecordStep step) {
        fired.filter(last -> step.recorded().isBefore(last.due().minus(MAX_CLOCK_SKEW)))
                .ifPresent(last -> {
                    findings.add(tooEarly(step, last.timer(), last.due(), step.recorded()));
                    fired = Optional.empty();
                });
    }

    /** Returns whether a non-interrupting event may occur this often: a timer once, or up to its repeat count. */
    boolean canOccur(ProcessNode node, ReplayScope scope, int occurrence) {
        if (occurrence == 1 || !node.isTriggeredBy(Trigger.TIMER)) {
            return true;
        }
        String text = definition(node, scope).orElse("R/");
        Matcher repeated = REPEATED.matcher(text);
        if (repeated.matches()) {
            return repeated.group(1).isEmpty() || occurrence <= Integer.parseInt(repeated.group(1));
        }
        return !text.startsWith("P") && parseDueDate(text, Instant.EPOCH, 1).isEmpty();
    }

    /** Returns the finding for an event occurring at this step; empty if it was due or its condition was met. */
    Optional<CheckerFinding> findViolation(RecordStep step, ProcessNode node, Instant since, ReplayScope scope) {
        return findViolation(step, node, since, scope, 1);
    }

    private Optional<CheckerFinding> findViolation(
            RecordStep step, ProcessNode node, Instant since, ReplayScope scope, int occurrence) {
        if (node.isTriggeredBy(Trigger.TIMER)) {
            return checkTimer(
                    step, node, possibleDueDates(node, since, scope, occurrence).min(Comparator.naturalOrder()));
        }
        return node.isTriggeredBy(Trigger.CONDITION)
                ? node.event().condition().flatMap(condition -> checkCondition(step, node, condition, scope))
                : Optional.empty();
    }

    private Optional<CheckerFinding> checkTimer(RecordStep step, ProcessNode node, Optional<Instant> due) {
        if (due.isEmpty()) {
            Set<String> facts = variable(node).map(Set::of).orElse(Set.of());
            return Optional.of(findings.newUnchecked(step, node.id(), "timer", facts));
        }
        return step.at().plus(TOLERANCE).isBefore(due.get())
                ? Optional.of(tooEarly(step, node, due.get(), step.at()))
                : Optional.empty();
    }

    private CheckerFinding tooEarly(RecordStep step, ProcessNode timer, Instant due, Instant at) {
        return findings.newDeviation(step, timer.id(), "too-early", Map.of("due", due.toString(), "at", at.toString()));
    }

    private Optional<CheckerFinding> checkCondition(
            RecordStep step, ProcessNode node, ModelExpression condition, ReplayScope scope) {
        ExpressionResult met = feel.evaluate(condition, scope.evaluationFacts());
        if (!met.known()) {
            return Optional.of(findings.newUnchecked(step, node.id(), met.reason(), met.missing()));
        }
        return met.isFalse()
                ? Optional.of(findings.newDeviation(
                        step, node.id(), "condition-not-met", Map.of("condition", condition.text())))
                : Optional.empty();
    }

    /** Returns the possible due dates. A timer running during a migration either retains its date or restarts. */
    private static Stream<Instant> possibleDueDates(
            ProcessNode node, Instant since, ReplayScope scope, int occurrence) {
        Stream<Instant> own = dueDate(node, since, scope, occurrence).stream();
        return scope.migration
                .filter(migration -> since.isBefore(migration.at()))
                .map(migration -> Stream.concat(
                        Stream.concat(own, dueDate(node, migration.at(), scope, occurrence).stream()),
                        Optional.ofNullable(migration.previousNodes().get(node.id()))
                                .flatMap(oldNode -> dueDate(oldNode, since, scope, occurrence))
                                .stream()))
                .orElse(own);
    }

    /** Returns when a timer fires next; empty if it does not or public facts do not determine it. */
    Optional<Instant> nextDueDate(ProcessNode node, Instant since, ReplayScope scope, EventOccurrences occurrences) {
        if (occurrences.count() == 0) {
            return possibleDueDates(node, since, scope, 1).max(Comparator.naturalOrder());
        }
        return dueDate(node, since, scope, occurrences.count() + 1)
                // the engine does not catch up on missed occurrences
                .flatMap(due -> due.isAfter(occurrences.last())
                        ? Optional.of(due)
                        : dueDate(node, occurrences.last(), scope, 1))
                .filter(due -> lastDueDate(node, since, scope)
                        .filter(end -> end.isBefore(due))
                        .isEmpty());
    }

    /** Returns the last due date of a timer with a repeat count; empty if it is unbounded. */
    private static Optional<Instant> lastDueDate(ProcessNode node, Instant since, ReplayScope scope) {
        return definition(node, scope)
                .map(REPEATED::matcher)
                .filter(repeated -> repeated.matches() && !repeated.group(1).isEmpty())
                .flatMap(repeated -> parseDueDate(repeated.group(), since, Integer.parseInt(repeated.group(1))));
    }

    /** Returns the latest date among the recorded values, if any. */
    static Optional<Instant> latestDate(Collection<Object> values) {
        return values.stream()
                .filter(String.class::isInstance)
                .filter(text -> !((String) text).startsWith("P"))
                .flatMap(text -> parseDueDate((String) text, Instant.EPOCH, 1).stream())
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> dueDate(ProcessNode node, Instant since, ReplayScope scope, int occurrence) {
        return definition(node, scope).flatMap(text -> parseDueDate(text, since, occurrence));
    }

    /** Returns the timer's definition; empty if it is not public. */
    private static Optional<String> definition(ProcessNode node, ReplayScope scope) {
        return variable(node).isEmpty()
                ? Optional.of(node.event().detail())
                : variable(node)
                        .map(name -> scope.visibleFacts().get(name))
                        .filter(String.class::isInstance)
                        .map(String.class::cast);
    }

    private static Optional<String> variable(ProcessNode node) {
        Matcher matcher = VARIABLE.matcher(node.event().detail());
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the due date of the given occurrence; empty if the format is unsupported. */
    private static Optional<Instant> parseDueDate(String text, Instant since, int occurrence) {
        try {
            Matcher repeated = REPEATED.matcher(text);
            if (repeated.matches()) {
                return repeated.group(2).startsWith("P")
                        ? Optional.of(addPeriod(repeated.group(2), since, occurrence))
                        : Optional.empty();
            }
            return Optional.of(
                    text.startsWith("P")
                            ? addPeriod(text, since, 1)
                            : OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static Instant addPeriod(String period, Instant since, int times) {
        boolean calendar = period.matches("P[^T]*[YMW].*");
        return calendar
                ? since.atZone(ZoneOffset.UTC)
                        .plus(Period.parse(period).multipliedBy(times))
                        .toInstant()
                : since.plus(Duration.parse(period).multipliedBy(times));
    }
}
