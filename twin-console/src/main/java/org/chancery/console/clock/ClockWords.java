package org.chancery.console.clock;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.Deadlines.Waiting;
import org.chancery.engine.Limits;

/** Formats the legal clock, with the same wording for applicants, clerks and supervisors. */
public record ClockWords(Texts texts, OfficeTime time, Locale locale) {

    /** Returns a short label to accompany the status colour. */
    public String state(Standing standing) {
        if (standing.state() == State.PAUSED && standing.pastPromise()) {
            return say("clock.state.paused-late");
        }
        boolean law = standing.state() == State.LATE && standing.pastLaw();
        return say(law ? "clock.state.past-law" : "clock.state." + standing.state());
    }

    /** Formats the time left until the promised deadline or, once that has passed, the statutory one. */
    public Optional<String> left(Standing standing) {
        return standing.left().map(days -> say(standing.pastPromise() ? "clock.left.law" : "clock.left", days(days)));
    }

    /** Formats the time left for a step whose limit is measured in hours. */
    String step(Instant due, Instant now) {
        Duration left = Duration.between(now, due);
        return left.isNegative()
                ? say("clock.step.was-due", due(due))
                : say("clock.step.left", left.toHours(), left.toMinutesPart(), time.hour(due));
    }

    public String days(Limits.Days days) {
        String kind = days.kind() == Limits.Kind.WORKING ? "clock.working" : "clock.calendar";
        return say(days.count() == 1 ? kind + ".one" : kind, String.valueOf(days.count()));
    }

    /** Formats a deadline's date and time of day. */
    public String due(Instant at) {
        return say("clock.due", time.day(at, locale), time.hour(at));
    }

    public String ground(Limits.Ground ground) {
        return say("clock.ground." + ground);
    }

    /** @param lasts whether the clock is still paused */
    String pause(Pause pause, boolean lasts) {
        String from = time.minute(pause.from(), locale);
        String until = time.minute(pause.until(), locale);
        String said = say(lasts ? "clock.pause.lasts" : "clock.pause.was", ground(pause.ground()), from, until);
        return pause.ground().isSpecialProcedure() ? say("clock.pause.special", said) : said;
    }

    /**
     * Explains in one sentence why a case is waiting.
     *
     * @param step the name of the element at which it waits
     */
    public String why(Waiting waiting, String step, Optional<Standing> standing) {
        String at = at(waiting, step);
        if (waiting.others() > 0 && waiting.reason() != Waiting.Reason.SUSPENDED) {
            at = say(waiting.others() == 1 ? "waiting.others.one" : "waiting.others", at, waiting.others());
        }
        Optional<String> by = waiting.due()
                .filter(due -> waiting.reason() == Waiting.Reason.APPLICANT)
                .map(due -> say("waiting.by", day(due)))
                .or(() -> standing.map(this::clock));
        return by.isPresent() ? say("waiting.both", at, by.get()) : say("waiting.alone", at);
    }

    private String at(Waiting waiting, String step) {
        String office = texts.find("org." + waiting.group(), locale).orElse(waiting.group());
        return switch (waiting.reason()) {
            case SUSPENDED -> say("waiting.suspended");
            case STUCK -> step.isEmpty() ? say("waiting.stuck.unnamed") : say("waiting.stuck", step);
            case APPLICANT -> say(waiting.mine() ? "waiting.you" : "waiting.applicant", step);
            case IN_HAND -> say("waiting.in-hand", step, office);
            case SYSTEM -> step.isEmpty() ? say("waiting.system.unnamed") : say("waiting.system", step);
            case QUEUE ->
                switch (waiting.ahead()) {
                    case 0 -> say("waiting.next", step, office);
                    case 1 -> say("waiting.queue.one", step, office);
                    case Deadlines.MOST -> say("waiting.queue.long", step, office, waiting.ahead());
                    default -> say("waiting.queue", step, office, waiting.ahead());
                };
        };
    }

    private String clock(Standing standing) {
        if (standing.state() == State.PAUSED) {
            Pause pause = standing.pauses().getLast();
            return say("waiting.paused", ground(pause.ground()), day(pause.until()));
        }
        if (standing.pastLaw()) {
            return say("waiting.past-law", day(standing.statutory()));
        }
        return standing.pastPromise()
                ? say("waiting.late", day(standing.statutory()))
                : say("waiting.promised", day(standing.promised()));
    }

    private String day(Instant at) {
        return time.day(at, locale);
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
