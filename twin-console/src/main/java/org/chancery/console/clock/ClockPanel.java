package org.chancery.console.clock;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Actor;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.EngineException;

/** Shows a case's legal clock and why the case is waiting, with clock actions for authorised users. */
public class ClockPanel extends Section {

    private static final long serialVersionUID = 1;
    private static final Duration PACE = Duration.ofSeconds(20);

    private final transient ClockPanels with;
    private transient Optional<Instant> stepDue;
    private final Div line = new Div();
    private final Paragraph why = new Paragraph();
    private final Div dates = new Div();
    private final Div result = new Div();
    private final ClockActs acts;
    private final NativeDetails more = new NativeDetails();
    private String number = "";
    private transient Optional<Standing> shown = Optional.empty();

    /** @param stepDue the due time of the accompanying task, if its limit is measured in hours */
    ClockPanel(ClockPanels with, Optional<Instant> stepDue) {
        this.with = with;
        this.stepDue = stepDue;
        this.acts = new ClockActs(with, this::act);
        addClassName("clock");
        getElement().setAttribute("aria-label", getTranslation("clock.title"));
        line.addClassName("clock-line");
        why.addClassName("clock-why");
        result.addClassName("clock-result");
        result.getElement().setAttribute("tabindex", "-1");
        more.setContent(new Div(dates, acts));
        add(line, why, result, more);
        setVisible(false);
        with.live().refresh(this, this::follow);
        if (stepDue.isPresent()) {
            with.live().every(PACE, this, () -> shown.ifPresent(this::drawLine));
        }
    }

    /** @param caseNumber empty to show nothing */
    public void show(String caseNumber) {
        if (!caseNumber.equals(number)) {
            result.removeAll();
        }
        number = caseNumber;
        draw(standing());
    }

    /** Redraws only if this case or its clock changed; counting the queue on every change would be too costly. */
    private void follow() {
        Optional<Standing> now = standing();
        if (!now.equals(shown)) {
            draw(now);
        }
    }

    private Optional<Standing> standing() {
        try {
            return number.isEmpty() ? Optional.empty() : with.deadlines().standing(SignedIn.actor(), number);
        } catch (EngineException.NotFound unseen) { // a task's assignee may lack access to its case
            number = "";
            return Optional.empty();
        }
    }

    private void draw(Optional<Standing> standing) {
        shown = standing;
        // drop it permanently: if the case's dates move, the old one would look like the step's own
        standing.ifPresent(known ->
                stepDue = stepDue.filter(due -> !due.equals(known.promised()) && !due.equals(known.statutory())));
        ClockWords words = with.words(getLocale());
        Optional<String> sentence = number.isEmpty()
                ? Optional.empty()
                : why(words, standing.filter(known -> hours(known).isEmpty()));
        setVisible(standing.isPresent() || sentence.isPresent());
        why.setText(sentence.orElse(""));
        why.setVisible(sentence.isPresent());
        dates.removeAll();
        line.setVisible(standing.isPresent());
        more.setVisible(standing.isPresent());
        standing.ifPresent(known -> {
            drawLine(known);
            dates.add(facts(known, words), course(known, words));
            acts.show(number, known);
            more.setSummaryText(getTranslation(acts.isVisible() ? "clock.more.acts" : "clock.more"));
        });
    }

    /** Returns the step's own due time, unless the clock is paused. */
    private Optional<Instant> hours(Standing standing) {
        return stepDue.filter(due -> standing.state() != State.PAUSED);
    }

    private void drawLine(Standing standing) {
        ClockWords words = with.words(getLocale());
        Optional<Instant> due = hours(standing);
        Instant now = with.clock().instant();
        State state =
                due.map(by -> now.isAfter(by) ? State.LATE : State.ON_TIME).orElse(standing.state());
        getElement().setAttribute("data-state", state.name());
        line.removeAll();
        if (due.isPresent()) {
            line.add(new ClockTag(state, getTranslation("clock.step." + state)), new Span(words.step(due.get(), now)));
        } else {
            line.add(new ClockTag(standing, words));
            words.left(standing).ifPresent(left -> line.add(new Span(left)));
        }
    }

    private Optional<String> why(ClockWords words, Optional<Standing> standing) {
        Actor reader = SignedIn.actor();
        return with.deadlines().waiting(reader, number).map(waiting -> {
            String step = waiting.element().isEmpty()
                    ? ""
                    : with.models()
                            .element(waiting.definitionId(), waiting.element(), waiting.elementName(), getLocale());
            return words.why(waiting, step, standing);
        });
    }

    private Facts facts(Standing standing, ClockWords words) {
        String latest = standing.state() == State.PAUSED ? ".latest" : "";
        Facts facts = new Facts()
                .fact(getTranslation("clock.promised" + latest), words.due(standing.promised()))
                .fact(getTranslation("clock.statutory" + latest), words.due(standing.statutory()));
        standing.limits()
                .ifPresent(limits -> facts.fact(
                        getTranslation("clock.limits"),
                        getTranslation(
                                "clock.limits.text", words.days(limits.promised()), words.days(limits.statutory()))));
        return facts;
    }

    /** Lists the clock's pauses, extension and escalations. */
    private UnorderedList course(Standing standing, ClockWords words) {
        UnorderedList course = new UnorderedList();
        for (Pause pause : standing.pauses()) {
            boolean lasts = standing.state() == State.PAUSED
                    && pause.equals(standing.pauses().getLast());
            course.add(new ListItem(words.pause(pause, lasts)));
        }
        standing.limits()
                .filter(limits -> standing.extended())
                .ifPresent(limits ->
                        course.add(new ListItem(getTranslation("clock.was-extended", words.days(limits.added())))));
        for (Limit limit : Limit.values()) {
            Optional.ofNullable(standing.escalated().get(limit))
                    .ifPresent(at -> course.add(new ListItem(getTranslation(
                            "clock.escalated." + limit, with.time().minute(at, getLocale())))));
        }
        if (standing.provisional()) {
            course.add(new ListItem(getTranslation("clock.provisional")));
        }
        course.setVisible(course.getComponentCount() > 0);
        return course;
    }

    /** @param done the key of the success message */
    private void act(Runnable act, String done) {
        result.removeAll();
        try {
            act.run();
            draw(standing());
            ClockWords words = with.words(getLocale());
            String text = shown.map(now -> getTranslation(done + ".text", words.due(now.statutory())))
                    .orElse("");
            result.add(new Notice(Notice.Kind.DONE, getTranslation(done), text));
        } catch (EngineException.InvalidInput missing) {
            result.add(new Notice(
                    Notice.Kind.PROBLEM,
                    getTranslation("clock.pause.choose"),
                    String.join(" ", with.refusals().problems(missing, getLocale()))));
        } catch (EngineException refusal) {
            result.add(with.refusals().notice(refusal, getLocale()));
            follow();
        }
        result.getElement().callJsFunction("focus"); // the pressed button may have been removed
    }
}
