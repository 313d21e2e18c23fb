package org.chancery.console.scenarios;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.form.FormPanel;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Scenarios.Move;
import org.chancery.engine.Scenarios.Offer;
import org.chancery.engine.Scenarios.Position;
import org.chancery.engine.Scenarios.Scene;

/**
 * Records a scenario by running a case manually with the draft's forms. The text is the only state: each step replays
 * all of it, so no engine holds state for this window, and undo restores the previous text.
 */
final class Recorder extends Section {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Actor actor;
    private final transient ModelFiles files;
    private final transient Map<String, String> texts;
    private final ArrayDeque<Scene> scenes = new ArrayDeque<>();
    private final Div said = new Div();
    private final Div facts = new Div();
    private final Div doing = new Div();
    private final Div drawing = new Div();
    private final Pre written = new Pre();
    private final Field until;
    private final Action toTimer;
    private final Action back;
    private final Div stage;
    private FormPanel form;

    /**
     * @param from the text to continue from; empty for a new scenario
     * @param save receives the name and the text
     */
    Recorder(Bench bench, OpenDraft draft, String name, String from, BiConsumer<String, String> save) {
        this.bench = bench;
        this.actor = draft.actor();
        this.files = draft.files();
        this.texts = draft.texts(getLocale());
        setId("recorder");
        until = Field.line("record-until", getTranslation("scenarios.record.until"), "");
        until.control().setAttribute("type", "datetime-local");
        toTimer = new Action("record-timer", "", () -> scene().nextTimer().ifPresent(this::waitUntil));
        back = new Action("record-back", getTranslation("scenarios.record.back"), this::stepBack);
        Field called = Field.line("record-name", getTranslation("scenarios.name"), "");
        called.set(name);
        written.setId("record-text");
        written.getElement().setAttribute("tabindex", "0");
        Div clock = Action.row(
                until, new Action("record-wait", getTranslation("scenarios.record.wait"), this::waitAsTyped));
        Action keep = new Action(
                "record-save",
                getTranslation("scenarios.record.save"),
                () -> save.accept(called.value(), scene().text()));
        Div side = new Div(new H3(getTranslation("scenarios.record.clock")), facts, clock, Action.row(toTimer));
        side.add(
                new H3(getTranslation("scenarios.record.text")),
                written,
                Action.row(back),
                Action.row(called, keep.primary()));
        Div columns = new Div(doing, side);
        columns.addClassName("record-columns");
        stage = new Div(drawing, columns);
        stage.setVisible(false);
        said.getElement().setAttribute("role", "status").setAttribute("tabindex", "-1");
        Paragraph about = new Paragraph(getTranslation("scenarios.record.about") + " ");
        about.add(new Anchor(Tab.SCENARIOS.address(draft.id()), getTranslation("scenarios.record.leave")));
        add(new H2(getTranslation("scenarios.record")), about, said, stage);
        String language = getLocale().getLanguage();
        later(() -> begin(from, language));
    }

    /** A new scenario first sets the time, so that it gives the same result on any day. */
    private Scene begin(String from, String language) {
        Scenarios scenarios = bench.workbench().scenarios();
        Scene first = scenarios.play(actor, files, from);
        return from.isEmpty() && first.failure().isEmpty()
                ? scenarios.record(actor, files, from, new Move.Wait(first.now()), language)
                : first;
    }

    private Scene scene() {
        return scenes.getLast();
    }

    private Supplier<Scene> recording(Move move) {
        String text = scene().text();
        String language = getLocale().getLanguage();
        return () -> bench.workbench().scenarios().record(actor, files, text, move, language);
    }

    private void later(Supplier<Scene> work) {
        later(work, refusal -> say(bench.refusals().notice(refusal, getLocale())));
    }

    private void later(Supplier<Scene> work, Consumer<EngineException> refused) {
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        say(Action.row(progress, new Span(getTranslation("scenarios.record.playing"))));
        stage.setEnabled(false);
        Beside.run(work, this::arrive, refusal -> {
            stage.setEnabled(true);
            said.removeAll();
            refused.accept(refusal);
        });
    }

    private void say(Component what) {
        said.removeAll();
        said.add(what);
    }

    private void arrive(Scene next) {
        stage.setEnabled(true);
        said.removeAll();
        if (next.failure().isPresent()) {
            say(new FailureNotice(next.failure().get(), bench.refusals(), texts));
            said.getElement().executeJs("this.focus()");
        } else {
            scenes.add(next);
            show();
        }
    }

    private void stepBack() {
        scenes.removeLast();
        said.removeAll();
        show();
    }

    private void waitAsTyped() {
        try {
            waitUntil(LocalDateTime.parse(until.value())
                    .atZone(bench.time().zone())
                    .toInstant());
        } catch (DateTimeParseException incomplete) {
            say(new Notice(Notice.Kind.PROBLEM, getTranslation("scenarios.record.no-moment"), ""));
            said.getElement().executeJs("this.focus()");
        }
    }

    private void waitUntil(Instant moment) {
        later(recording(new Move.Wait(moment)));
    }

    private void show() {
        Scene scene = scene();
        stage.setVisible(true);
        back.setEnabled(scenes.size() > 1);
        written.setText(scene.text());
        written.getElement().executeJs("this.scrollTop = this.scrollHeight");
        until.set(LocalDateTime.ofInstant(scene.now(), bench.time().zone()).toString());
        toTimer.setVisible(scene.nextTimer().isPresent());
        scene.nextTimer().ifPresent(due -> toTimer.setText(getTranslation("scenarios.record.timer", minute(due))));
        Facts known = new Facts().fact(getTranslation("scenarios.record.now"), minute(scene.now()));
        drawing.removeAll();
        scene.position().ifPresent(position -> show(position, known));
        facts.removeAll();
        facts.add(known);
        offer(0);
    }

    private void show(Position position, Facts known) {
        Cases.Summary summary = position.summary();
        known.fact(getTranslation("case.status"), getTranslation("status." + summary.status()));
        summary.promised().ifPresent(due -> known.fact(getTranslation("scenarios.record.promised"), minute(due)));
        summary.statutory().ifPresent(due -> known.fact(getTranslation("scenarios.record.statutory"), minute(due)));
        Diagram diagram = new Diagram();
        diagram.show(
                position.diagram(),
                getTranslation("scenarios.record.diagram"),
                texts,
                position.tokens(),
                position.passed(),
                List.of());
        drawing.add(diagram);
    }

    /** Shows the available actions and the form of the selected one. */
    private void offer(int chosen) {
        List<Offer> offers = scene().offers();
        doing.removeAll();
        H3 heading = new H3(offers.isEmpty() ? getTranslation("scenarios.record.nothing") : title(offers.get(chosen)));
        heading.setId("record-doing");
        heading.getElement().setAttribute("tabindex", "-1");
        if (offers.size() > 1) {
            doing.add(choices(offers, chosen));
        }
        doing.add(heading);
        if (!offers.isEmpty()) {
            Offer offer = offers.get(chosen);
            form = new FormPanel(
                    bench.refusals(),
                    offer.form(),
                    offer.values(),
                    texts,
                    getTranslation("scenarios.record.do"),
                    values -> later(recording(new Move.Take(offer, values)), form::refuse));
            doing.add(form);
        }
        if (scenes.size() > 1) { // the pressed button was removed
            heading.getElement().executeJs("this.focus()");
        }
    }

    private Div choices(List<Offer> offers, int chosen) {
        Div choices = Action.row();
        choices.getElement()
                .setAttribute("role", "group")
                .setAttribute("aria-label", getTranslation("scenarios.record.open"));
        for (int i = 0; i < offers.size(); i++) {
            int index = i;
            Action choice = new Action("record-offer-" + i, title(offers.get(i)), () -> offer(index));
            choice.getElement()
                    .setAttribute("aria-pressed", String.valueOf(i == chosen))
                    .setAttribute("data-step", offers.get(i).what());
            choices.add(choice);
        }
        return choices;
    }

    private String title(Offer offer) {
        String name = texts.getOrDefault("element." + offer.what(), offer.name());
        return switch (offer.kind()) {
            case APPLICATION -> getTranslation("scenarios.record.application");
            case TASK -> name;
            case WORK -> getTranslation("scenarios.record.work", name);
            case MESSAGE -> getTranslation("scenarios.record.message", offer.name());
        };
    }

    private String minute(Instant moment) {
        return bench.time().minute(moment, getLocale());
    }
}
