package org.chancery.audit;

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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.audit.RecordedCalendar.Period;

/**
 * Replays one case's legal clock from its public transitions and recomputes the due dates (ADR 0033). Used by witnesses
 * and the verifier, not by the engine. Not thread-safe.
 */
public final class SlaClockVerifier {

    /** Upper bound on transaction duration and on clock skew between members. */
    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    private static final int MAX_PAUSE_REASONS = 32;

    /** The only reason for which a case pauses its own clock. It may do so repeatedly. */
    private static final String AWAITING_APPLICANT = "SUPPLEMENT";

    /** @param until the actual or latest permitted end */
    public record Pause(String reason, Instant from, Instant until) {}

    /** The due dates of the two time limits. */
    public record DueDates(Instant promised, Instant statutory) {}

    /** The kinds of violation. */
    public enum ViolationType {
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
    public record Violation(ViolationType type, Map<String, String> details) {}

    /** The parameters recorded when a clock starts. */
    private record ClockTerms(
            Instant from,
            ZoneId zone,
            LocalTime closing,
            String office,
            Period promised,
            Period statutory,
            Optional<Period> extension,
            Map<String, Period> pauseReasons) {}

    private final List<Pause> pauses = new ArrayList<>();
    private final Set<String> escalated = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();
    private Optional<ClockTerms> terms = Optional.empty();
    private Optional<DueDates> dates = Optional.empty();
    private boolean paused;
    private boolean justPaused;
    private boolean extended;
    private boolean stopped;
    private boolean datesPending;

    /** Returns whether transitions of this type affect the clock. */
    public static boolean isClockTransition(String type) {
        return switch (type) {
            case "clock-started",
                    "clock-paused",
                    "clock-resumed",
                    "clock-lapsed",
                    "clock-extended",
                    "clock-escalated",
                    "clock-stopped",
                    "deadlines" -> true;
            default -> false;
        };
    }

    /** Returns whether the case itself has paused or resumed the clock, and not a member of staff. */
    public static boolean isAutomatic(Map<String, Object> transition) {
        return Boolean.TRUE.equals(transition.get("automatic"));
    }

    /**
     * Applies the case's next {@linkplain #isClockTransition clock transition}. Due dates of a case without a clock
     * cannot be checked and are ignored.
     *
     * @param recordedAt the record's timestamp
     * @return the violations found
     */
    public List<Violation> apply(Map<String, Object> transition, Instant recordedAt) {
        violations.clear();
        try {
            String type = text(transition, "type");
            require(!stopped || type.equals("clock-started") || terms.isEmpty());
            switch (type) {
                case "clock-stopped" -> stopped = true;
                case "clock-started" -> onStarted(transition, recordedAt);
                case "clock-paused" -> onPaused(transition, recordedAt);
                case "clock-resumed", "clock-lapsed" -> onResumed(transition, recordedAt);
                case "clock-extended" -> onExtended(recordedAt);
                case "clock-escalated" -> onEscalated(text(transition, "limit"), recordedAt);
                default -> terms.ifPresent(clockTerms -> checkDueDates(clockTerms, transition));
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            addViolation(ViolationType.INCOMPLETE, Map.of());
        }
        return List.copyOf(violations);
    }

    /** Ends the current record, checking that any clock change was followed by its due dates. */
    public Optional<Violation> endRecord() {
        boolean pending = datesPending;
        datesPending = false;
        return pending ? Optional.of(new Violation(ViolationType.INCOMPLETE, Map.of())) : Optional.empty();
    }

    /** Returns the recomputed due dates, not the recorded ones; empty if the case has no clock. */
    public Optional<DueDates> dates() {
        return dates;
    }

    /** Returns the pauses since the clock was last started, oldest first. */
    public List<Pause> pauses() {
        return List.copyOf(pauses);
    }

    /** Returns the responsible department; empty if the case has no clock. */
    public Optional<String> office() {
        return terms.map(ClockTerms::office);
    }

    private void onStarted(Map<String, Object> claimed, Instant recordedAt) {
        Map<String, Period> pauseReasons = new HashMap<>();
        Map<?, ?> listed = object(claimed, "grounds");
        require(listed.size() <= MAX_PAUSE_REASONS);
        listed.forEach(
                (reason, longest) -> pauseReasons.put(String.valueOf(reason), Period.of(String.valueOf(longest))));
        ClockTerms newTerms = new ClockTerms(
                Instant.parse(text(claimed, "from")),
                ZoneId.of(text(claimed, "zone")),
                LocalTime.parse(text(claimed, "closing")),
                text(claimed, "office"),
                Period.of(text(claimed, "promised")),
                Period.of(text(claimed, "statutory")),
                Optional.of(text(claimed, "extension"))
                        .filter(text -> !text.isEmpty())
                        .map(Period::of),
                pauseReasons);
        checkNotAfter(newTerms.from(), recordedAt);
        terms = Optional.of(newTerms);
        dates = Optional.empty();
        pauses.clear();
        escalated.clear();
        paused = false;
        justPaused = false;
        extended = false;
        stopped = false;
        datesPending = true;
    }

    private void onPaused(Map<String, Object> claimed, Instant recordedAt) {
        require(dates.isPresent() && pauses.size() < MAX_PAUSE_REASONS);
        Pause pause = new Pause(
                text(claimed, "ground"), Instant.parse(text(claimed, "from")), Instant.parse(text(claimed, "until")));
        boolean listed = terms.orElseThrow().pauseReasons().containsKey(pause.reason());
        if (!listed
                || (isAutomatic(claimed)
                        ? !pause.reason().equals(AWAITING_APPLICANT)
                        : pauses.stream().anyMatch(before -> before.reason().equals(pause.reason())))
                || paused && !pause.from().isAfter(pauses.getLast().until())
                || pause.from().isAfter(dates.get().statutory())) {
            addViolation(ViolationType.PAUSE, Map.of("ground", pause.reason()));
        }
        if (pause.from().isBefore(recordedAt.minus(TOLERANCE))) {
            addViolation(ViolationType.TIME, Map.of("told", pause.from().toString(), "at", recordedAt.toString()));
        }
        checkNotAfter(pause.from(), recordedAt);
        pauses.add(pause);
        paused = true;
        justPaused = listed;
        datesPending = true;
    }

    private void onResumed(Map<String, Object> claimed, Instant recordedAt) {
        require(paused);
        Instant until = Instant.parse(text(claimed, "until"));
        Pause last = pauses.removeLast();
        checkNotAfter(until, recordedAt);
        if (until.isAfter(last.until())) {
            checkDate(until, last.until());
        }
        pauses.add(new Pause(last.reason(), last.from(), until.isAfter(last.until()) ? last.until() : until));
        paused = false;
        datesPending |= until.isBefore(last.until());
    }

    private void onExtended(Instant recordedAt) {
        require(dates.isPresent());
        if (extended
                || terms.orElseThrow().extension().isEmpty()
                || recordedAt.minus(TOLERANCE).isAfter(dates.get().statutory())) {
            addViolation(ViolationType.EXTENSION, Map.of());
        }
        extended = true;
        datesPending = true;
    }

    private void onEscalated(String limit, Instant recordedAt) {
        require(dates.isPresent() && (limit.equals("PROMISED") || limit.equals("STATUTORY")));
        Instant due =
                limit.equals("PROMISED") ? dates.get().promised() : dates.get().statutory();
        if (!escalated.add(limit) || recordedAt.plus(TOLERANCE).isBefore(due)) {
            addViolation(ViolationType.ESCALATION, Map.of());
        }
    }

    private void checkDueDates(ClockTerms clockTerms, Map<String, Object> claimed) {
        datesPending = false;
        RecordedCalendar days = new RecordedCalendar(
                clockTerms.zone(), clockTerms.closing(), days(claimed, "off"), days(claimed, "work"));
        if (justPaused) {
            justPaused = false;
            Pause pause = pauses.getLast();
            Instant latest = days.end(
                    pause.from(),
                    Objects.requireNonNull(clockTerms.pauseReasons().get(pause.reason())),
                    List.of());
            if (paused) {
                checkDate(pause.until(), latest);
            }
            if (pause.until().isAfter(latest)) {
                pauses.set(pauses.size() - 1, new Pause(pause.reason(), pause.from(), latest));
            }
        }
        int extensionDays = extended ? clockTerms.extension().map(Period::days).orElse(0) : 0;
        Period statutoryPeriod = new Period(
                clockTerms.statutory().days() + extensionDays,
                clockTerms.statutory().kind());
        Instant statutory = days.end(clockTerms.from(), statutoryPeriod, pauses);
        Instant promised = days.end(clockTerms.from(), clockTerms.promised(), pauses);
        dates = Optional.of(new DueDates(promised.isAfter(statutory) ? statutory : promised, statutory));
        Map<?, ?> facts = object(claimed, "facts");
        checkDate(Instant.parse(text(facts, "promised")), dates.get().promised());
        checkDate(Instant.parse(text(facts, "statutory")), statutory);
    }

    private void checkDate(Instant claimed, Instant expected) {
        if (!claimed.equals(expected)) {
            addViolation(ViolationType.DATE, Map.of("told", claimed.toString(), "expected", expected.toString()));
        }
    }

    private void checkNotAfter(Instant claimed, Instant recordedAt) {
        if (claimed.isAfter(recordedAt.plus(TOLERANCE))) {
            addViolation(ViolationType.TIME, Map.of("told", claimed.toString(), "at", recordedAt.toString()));
        }
    }

    private void addViolation(ViolationType type, Map<String, String> details) {
        violations.add(new Violation(type, details));
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("inconsistent with earlier transitions");
        }
    }

    private static Set<LocalDate> days(Map<String, Object> claimed, String field) {
        return claimed.get(field) instanceof List<?> days
                ? days.stream().map(day -> LocalDate.parse(String.valueOf(day))).collect(Collectors.toSet())
                : Set.of();
    }

    private static Map<?, ?> object(Map<String, Object> claimed, String field) {
        return claimed.get(field) instanceof Map<?, ?> fields ? fields : Map.of();
    }

    private static String text(Map<?, ?> claimed, String field) {
        return claimed.get(field) instanceof String text ? text : "";
    }
}
