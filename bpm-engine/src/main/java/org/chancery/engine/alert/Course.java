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
 * An alert and its steps up to a given time. The first step raised it.
 *
 * @param ends end times of its cases that had ended by then, by case number
 */
record Course(String id, Breach breach, List<Entry> entries, Map<String, Instant> ends) {

    /** The acknowledgement timeout for each priority. */
    private static final List<Duration> PATIENCE =
            List.of(Duration.ofMinutes(5), Duration.ofMinutes(15), Duration.ofHours(1), Duration.ofHours(4));

    /** Initial delay before another case is opened. It doubles, so staff who declined are asked less often. */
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

    /** Returns whether the alert was acknowledged since its last manual escalation. */
    boolean isAcknowledged() {
        return last(Kind.ACKNOWLEDGED, Kind.ESCALATED)
                .filter(entry -> entry.kind() == Kind.ACKNOWLEDGED)
                .isPresent();
    }

    /** Returns the step that needs this operator's attention, ignoring silences; see {@link Alerts#calls}. */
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

    /** Returns the number of cases that the alert has opened or joined. */
    long cases() {
        return of(Kind.CASE_OPENED, Kind.CASE_JOINED).count();
    }

    /** Returns the silence step in effect at the given time. */
    Optional<Entry> silence(Instant moment) {
        return last(Kind.SILENCED).filter(entry -> end(entry).isAfter(moment));
    }

    /**
     * Returns whether automatic escalation is due. It happens only once, or a faulty lamp left overnight would rank
     * with a traffic jam. The timeout restarts on manual escalation and when a silence ends.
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
