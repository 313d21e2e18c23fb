package org.chancery.ledger;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.ledger.ToldDays.Period;

/**
 * Replays one case's legal clock from its public transitions and recomputes the due dates (ADR 0033). Used by witnesses
 * and the verifier, not by the engine. Not thread-safe.
 */
public final class ToldClock {

    /** Upper bound on transaction duration and on clock skew between members. */
    private static final Duration LEEWAY = Duration.ofMinutes(10);

    private static final int MOST_GROUNDS = 32;

    /** @param until the actual or latest permitted end */
    public record Pause(String ground, Instant from, Instant until) {}

    /** The due dates of the two time limits. */
    public record Dates(Instant promised, Instant statutory) {}

    /** The kinds of violation. */
    public enum Fault {
        /**
         * A date differs from the one computed from limits, pauses and calendar. Details: {@code told},
         * {@code expected}.
         */
        DATE,
        /**
         * A pause for an unlisted or already used reason ({@code ground}), while paused, or after the statutory due
         * date.
         */
        PAUSE,
        /** An extension that is not allowed, repeated, or after the statutory due date. */
        EXTENSION,
        /** A stated start or end ({@code told}) gains time compared with the record's timestamp ({@code at}). */
        TIME,
        /** An escalation that is repeated, or before the due date. */
        ESCALATION,
        /** The transition is malformed, out of sequence, or changes the clock without stating its due dates. */
        INCOMPLETE
    }

    /** @param details the values listed for the violation type */
    public record Objection(Fault fault, Map<String, String> details) {}

    /** The parameters recorded when a clock starts. */
    private record Terms(
            Instant from,
            ZoneId zone,
            LocalTime closing,
            String office,
            Period promised,
            Period statutory,
            Optional<Period> extension,
            Map<String, Period> grounds) {}

    private final List<Pause> pauses = new ArrayList<>();
    private final Set<String> escalated = new HashSet<>();
    private final List<Objection> objections = new ArrayList<>();
    private Optional<Terms> terms = Optional.empty();
    private Optional<Dates> dates = Optional.empty();
    private boolean paused;
    private boolean justPaused;
    private boolean extended;
    private boolean datesOwed;

    /** Returns whether transitions of this type affect the clock. */
    public static boolean concerns(String type) {
        return switch (type) {
            case "clock-started",
                    "clock-paused",
                    "clock-resumed",
                    "clock-lapsed",
                    "clock-extended",
                    "clock-escalated",
                    "deadlines" -> true;
            default -> false;
        };
    }

    /**
     * Applies the case's next {@linkplain #concerns clock transition}. Due dates of a case without a clock cannot be
     * checked and are ignored.
     *
     * @param recorded the record's timestamp
     * @return the violations found
     */
    public List<Objection> told(Map<String, Object> transition, Instant recorded) {
        objections.clear();
        try {
            switch (text(transition, "type")) {
                case "clock-started" -> started(transition, recorded);
                case "clock-paused" -> paused(transition, recorded);
                case "clock-resumed", "clock-lapsed" -> resumed(transition, recorded);
                case "clock-extended" -> extended(recorded);
                case "clock-escalated" -> escalated(text(transition, "limit"), recorded);
                default -> terms.ifPresent(known -> counted(known, transition));
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            object(Fault.INCOMPLETE, Map.of());
        }
        return List.copyOf(objections);
    }

    /** Ends the current record, checking that any clock change was followed by its due dates. */
    public Optional<Objection> endOfRecord() {
        boolean owed = datesOwed;
        datesOwed = false;
        return owed ? Optional.of(new Objection(Fault.INCOMPLETE, Map.of())) : Optional.empty();
    }

    /** Returns the recomputed due dates, not the recorded ones; empty if the case has no clock. */
    public Optional<Dates> dates() {
        return dates;
    }

    /** Returns the pauses since the clock was last started, oldest first. */
    public List<Pause> pauses() {
        return List.copyOf(pauses);
    }

    /** Returns the responsible department; empty if the case has no clock. */
    public Optional<String> office() {
        return terms.map(Terms::office);
    }

    private void started(Map<String, Object> told, Instant recorded) {
        Map<String, Period> grounds = new HashMap<>();
        Map<?, ?> listed = object(told, "grounds");
        require(listed.size() <= MOST_GROUNDS);
        listed.forEach((ground, longest) -> grounds.put(String.valueOf(ground), Period.of(String.valueOf(longest))));
        Terms begun = new Terms(
                Instant.parse(text(told, "from")),
                ZoneId.of(text(told, "zone")),
                LocalTime.parse(text(told, "closing")),
                text(told, "office"),
                Period.of(text(told, "promised")),
                Period.of(text(told, "statutory")),
                Optional.of(text(told, "extension"))
                        .filter(text -> !text.isEmpty())
                        .map(Period::of),
                grounds);
        notAfter(begun.from(), recorded);
        terms = Optional.of(begun);
        dates = Optional.empty();
        pauses.clear();
        escalated.clear();
        paused = false;
        justPaused = false;
        extended = false;
        datesOwed = true;
    }

    private void paused(Map<String, Object> told, Instant recorded) {
        require(dates.isPresent() && pauses.size() < MOST_GROUNDS);
        Pause pause =
                new Pause(text(told, "ground"), Instant.parse(text(told, "from")), Instant.parse(text(told, "until")));
        boolean listed = terms.orElseThrow().grounds().containsKey(pause.ground());
        if (!listed
                || pauses.stream().anyMatch(before -> before.ground().equals(pause.ground()))
                || paused && !pause.from().isAfter(pauses.getLast().until())
                || pause.from().isAfter(dates.get().statutory())) {
            object(Fault.PAUSE, Map.of("ground", pause.ground()));
        }
        if (pause.from().isBefore(recorded.minus(LEEWAY))) {
            object(Fault.TIME, Map.of("told", pause.from().toString(), "at", recorded.toString()));
        }
        notAfter(pause.from(), recorded);
        pauses.add(pause);
        paused = true;
        justPaused = listed;
        datesOwed = true;
    }

    private void resumed(Map<String, Object> told, Instant recorded) {
        require(paused);
        Instant until = Instant.parse(text(told, "until"));
        Pause last = pauses.removeLast();
        notAfter(until, recorded);
        if (until.isAfter(last.until())) {
            differs(until, last.until());
        }
        pauses.add(new Pause(last.ground(), last.from(), until.isAfter(last.until()) ? last.until() : until));
        paused = false;
        datesOwed |= until.isBefore(last.until());
    }

    private void extended(Instant recorded) {
        require(dates.isPresent());
        if (extended
                || terms.orElseThrow().extension().isEmpty()
                || recorded.minus(LEEWAY).isAfter(dates.get().statutory())) {
            object(Fault.EXTENSION, Map.of());
        }
        extended = true;
        datesOwed = true;
    }

    private void escalated(String limit, Instant recorded) {
        require(dates.isPresent() && (limit.equals("PROMISED") || limit.equals("STATUTORY")));
        Instant due =
                limit.equals("PROMISED") ? dates.get().promised() : dates.get().statutory();
        if (!escalated.add(limit) || recorded.plus(LEEWAY).isBefore(due)) {
            object(Fault.ESCALATION, Map.of());
        }
    }

    private void counted(Terms known, Map<String, Object> told) {
        datesOwed = false;
        ToldDays days = new ToldDays(known.zone(), known.closing(), days(told, "off"), days(told, "work"));
        if (justPaused) {
            justPaused = false;
            Pause pause = pauses.getLast();
            Instant latest = days.end(pause.from(), known.grounds().get(pause.ground()), List.of());
            if (paused) {
                differs(pause.until(), latest);
            }
            if (pause.until().isAfter(latest)) {
                pauses.set(pauses.size() - 1, new Pause(pause.ground(), pause.from(), latest));
            }
        }
        int more = extended ? known.extension().map(Period::days).orElse(0) : 0;
        Period law =
                new Period(known.statutory().days() + more, known.statutory().kind());
        Instant statutory = days.end(known.from(), law, pauses);
        Instant promised = days.end(known.from(), known.promised(), pauses);
        dates = Optional.of(new Dates(promised.isAfter(statutory) ? statutory : promised, statutory));
        Map<?, ?> facts = object(told, "facts");
        differs(Instant.parse(text(facts, "promised")), dates.get().promised());
        differs(Instant.parse(text(facts, "statutory")), statutory);
    }

    private void differs(Instant told, Instant expected) {
        if (!told.equals(expected)) {
            object(Fault.DATE, Map.of("told", told.toString(), "expected", expected.toString()));
        }
    }

    private void notAfter(Instant told, Instant recorded) {
        if (told.isAfter(recorded.plus(LEEWAY))) {
            object(Fault.TIME, Map.of("told", told.toString(), "at", recorded.toString()));
        }
    }

    private void object(Fault fault, Map<String, String> details) {
        objections.add(new Objection(fault, details));
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException("inconsistent with earlier transitions");
        }
    }

    private static Set<LocalDate> days(Map<String, Object> told, String member) {
        return told.get(member) instanceof List<?> days
                ? days.stream().map(day -> LocalDate.parse(String.valueOf(day))).collect(Collectors.toSet())
                : Set.of();
    }

    private static Map<?, ?> object(Map<String, Object> told, String member) {
        return told.get(member) instanceof Map<?, ?> members ? members : Map.of();
    }

    private static String text(Map<?, ?> told, String member) {
        return told.get(member) instanceof String text ? text : "";
    }
}
