package org.chancery.engine.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Alerts.Breach;
import org.chancery.engine.Alerts.State;
import org.chancery.engine.Alerts.Step;

/**
 * An alert with its steps up to some moment, the first of which raised it.
 *
 * @param ends of those of its cases that had ended by then, by their numbers
 */
record Course(String id, Breach breach, List<Entry> entries, Map<String, Instant> ends) {

    /** How long an alert of each priority waits to be acknowledged. */
    private static final List<Duration> PATIENCE =
            List.of(Duration.ofMinutes(5), Duration.ofMinutes(15), Duration.ofHours(1), Duration.ofHours(4));

    /** Between a case and the next. It doubles, so that whoever said no is asked ever more seldom. */
    private static final Duration RESPITE = Duration.ofMinutes(15);

    private static final int MOST_DOUBLINGS = 4;

    /** @param detail the assignee, the end of a silence or the number of the case; otherwise empty */
    record Entry(Kind kind, Instant at, String by, String reason, String detail) {

        Step step() {
            return new Step(kind.type(), at, by, reason);
        }
    }

    Alert at(Instant moment) {
        return new Alert(
                id,
                breach.rule(),
                breach.subject(),
                breach.members(),
                priority(),
                state(moment),
                escalations(),
                entries.getFirst().at(),
                breach.value(),
                breach.threshold(),
                breach.evidence(),
                last(Kind.ASSIGNED).map(Entry::detail),
                silence(moment).map(Course::end),
                caseNumber(),
                nextCase());
    }

    State state(Instant moment) {
        if (last(Kind.CLEARED, Kind.LAPSED).isPresent()) {
            return State.CLEARED;
        }
        if (silence(moment).isPresent()) {
            return State.SILENCED;
        }
        return isAcknowledged() ? State.ACKNOWLEDGED : State.RAISED;
    }

    /** Since it was last escalated. */
    boolean isAcknowledged() {
        return last(Kind.ACKNOWLEDGED, Kind.ESCALATED)
                .filter(entry -> entry.kind() == Kind.ACKNOWLEDGED)
                .isPresent();
    }

    /** The step that asks for this operator, silence aside; see {@link Alerts#calls}. */
    Optional<Entry> calling(String person) {
        Optional<Entry> assigned = last(Kind.ASSIGNED)
                .filter(entry -> entry.detail().equals(person))
                .filter(entry -> entries.subList(entries.lastIndexOf(entry), entries.size()).stream()
                        .noneMatch(later ->
                                later.kind() == Kind.ACKNOWLEDGED && later.by().equals(person)));
        Optional<Entry> escalated = last(Kind.ESCALATED, Kind.OVERDUE).filter(entry -> !isAcknowledged());
        return Stream.concat(assigned.stream(), escalated.stream())
                .filter(entry -> !entry.by().equals(person))
                .findFirst();
    }

    int priority() {
        return Math.max(1, breach.priority() - escalations());
    }

    Optional<String> caseNumber() {
        return last(Kind.CASE_OPENED, Kind.CASE_JOINED).map(Entry::detail);
    }

    /** See {@link Alert#nextCase}. */
    Optional<Instant> nextCase() {
        return caseNumber()
                .filter(number -> last(Kind.CLEARED, Kind.LAPSED).isEmpty())
                .map(ends::get)
                .map(ended -> ended.plus(RESPITE.multipliedBy(1L << Math.min(cases() - 1, MOST_DOUBLINGS))));
    }

    /** How many it has opened or joined. */
    long cases() {
        return of(Kind.CASE_OPENED, Kind.CASE_JOINED).count();
    }

    /** The step whose silence lasts at this moment. */
    Optional<Entry> silence(Instant moment) {
        return last(Kind.SILENCED).filter(entry -> end(entry).isAfter(moment));
    }

    /**
     * Once, or every lamp that is left overnight would rank with a jam. The wait begins anew with an escalation by hand,
     * and when a silence ends.
     */
    boolean isOverdue(Instant now) {
        Instant since = Stream.concat(
                        of(Kind.RAISED, Kind.ESCALATED).map(Entry::at), last(Kind.SILENCED).map(Course::end).stream())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return state(now) == State.RAISED
                && last(Kind.OVERDUE).isEmpty()
                && !now.isBefore(since.plus(PATIENCE.get(priority() - 1)));
    }

    Optional<Entry> last(Kind... kinds) {
        return of(kinds).reduce((earlier, later) -> later);
    }

    private int escalations() {
        return (int) of(Kind.ESCALATED, Kind.OVERDUE).count();
    }

    private Stream<Entry> of(Kind... kinds) {
        List<Kind> meant = List.of(kinds);
        return entries.stream().filter(entry -> meant.contains(entry.kind()));
    }

    private static Instant end(Entry silence) {
        return Instant.parse(silence.detail());
    }
}
