package org.chancery.console.sla;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.State;
import org.chancery.engine.api.sla.SlaService.WaitState;

/** Formats the legal clock, with the same wording for applicants, clerks and supervisors. */
public record SlaFormatter(MessageBundles texts, DateTimeFormats time, Locale locale) {

    /** Returns a short label to accompany the status colour. */
    public String state(SlaStatus status) {
        if (status.state() == State.PAUSED && status.pastPromise()) {
            return message("clock.state.paused-late");
        }
        boolean pastStatutory = status.state() == State.LATE && status.pastStatutory();
        return message(pastStatutory ? "clock.state.past-law" : "clock.state." + status.state());
    }

    /** Formats the time left until the promised deadline or, once that has passed, the statutory one. */
    public Optional<String> remaining(SlaStatus status) {
        return status.remaining()
                .map(days -> message(status.pastPromise() ? "clock.left.law" : "clock.left", days(days)));
    }

    /** Formats the time left for a step whose limit is measured in hours. */
    String stepRemaining(Instant due, Instant now) {
        Duration remaining = Duration.between(now, due);
        return remaining.isNegative()
                ? message("clock.step.was-due", due(due))
                : message("clock.step.left", remaining.toHours(), remaining.toMinutesPart(), time.timeOfDay(due));
    }

    public String days(SlaPolicy.Days days) {
        String kind = days.kind() == SlaPolicy.Kind.WORKING ? "clock.working" : "clock.calendar";
        return message(days.count() == 1 ? kind + ".one" : kind, String.valueOf(days.count()));
    }

    /** Formats a deadline's date and time of day. */
    public String due(Instant at) {
        return message("clock.due", time.longDate(at, locale), time.timeOfDay(at));
    }

    public String pauseReason(SlaPolicy.PauseReason reason) {
        return message("clock.ground." + reason);
    }

    /** @param ongoing whether the clock is still paused */
    String describePause(Pause pause, boolean ongoing) {
        String from = time.dateTime(pause.from(), locale);
        String until = time.dateTime(pause.until(), locale);
        String text =
                message(ongoing ? "clock.pause.lasts" : "clock.pause.was", pauseReason(pause.reason()), from, until);
        return pause.reason().isSpecialProcedure() ? message("clock.pause.special", text) : text;
    }

    /**
     * Explains in one sentence why a case is waiting.
     *
     * @param step the name of the element at which it waits
     */
    public String describeWaiting(WaitState waiting, String step, Optional<SlaStatus> status) {
        String at = describeStep(waiting, step);
        if (waiting.others() > 0 && waiting.reason() != WaitState.Reason.SUSPENDED) {
            at = message(waiting.others() == 1 ? "waiting.others.one" : "waiting.others", at, waiting.others());
        }
        Optional<String> by = waiting.due()
                .filter(due ->
                        waiting.reason() == WaitState.Reason.APPLICANT || waiting.reason() == WaitState.Reason.PARTY)
                .map(due -> message("waiting.by", day(due)))
                .or(() -> status.map(this::describeDeadline));
        return by.isPresent() ? message("waiting.both", at, by.get()) : message("waiting.alone", at);
    }

    private String describeStep(WaitState waiting, String step) {
        String office = texts.find("org." + waiting.group(), locale).orElse(waiting.group());
        return switch (waiting.reason()) {
            case SUSPENDED -> message("waiting.suspended");
            case STUCK -> step.isEmpty() ? message("waiting.stuck.unnamed") : message("waiting.stuck", step);
            case APPLICANT ->
                message(
                        (waiting.mine() ? "waiting.you" : "waiting.applicant")
                                + (waiting.template().equals(WaitState.REQUEST) ? ".request" : ""),
                        step);
            case PARTY -> message(waiting.mine() ? "waiting.you" : "waiting.party", step);
            case IN_PROGRESS -> message("waiting.in-hand", step, office);
            case SYSTEM ->
                texts.find("waiting.for." + waiting.template(), locale)
                        .orElseGet(() ->
                                step.isEmpty() ? message("waiting.system.unnamed") : message("waiting.system", step));
            case QUEUE ->
                switch (waiting.ahead()) {
                    case 0 -> message("waiting.next", step, office);
                    case 1 -> message("waiting.queue.one", step, office);
                    case SlaService.MAX_RESULTS -> message("waiting.queue.long", step, office, waiting.ahead());
                    default -> message("waiting.queue", step, office, waiting.ahead());
                };
        };
    }

    private String describeDeadline(SlaStatus status) {
        if (status.state() == State.PAUSED) {
            Pause pause = status.pauses().getLast();
            return message("waiting.paused", pauseReason(pause.reason()), day(pause.until()));
        }
        if (status.pastStatutory()) {
            return message("waiting.past-law", day(status.statutory()));
        }
        return status.pastPromise()
                ? message("waiting.late", day(status.statutory()))
                : message("waiting.promised", day(status.promised()));
    }

    private String day(Instant at) {
        return time.longDate(at, locale);
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
