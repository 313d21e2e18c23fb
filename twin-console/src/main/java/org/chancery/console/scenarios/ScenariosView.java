package org.chancery.console.scenarios;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios.Report;

/** Shows a draft's scenarios. The URL holds the open {@code file}, and {@code record} during a recording. */
@Route("workbench/scenarios")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class ScenariosView extends DraftScreen {

    private static final long serialVersionUID = 1;

    private final transient Results results = new Results();
    private final Div progress = new Div();
    private final Div summary = new Div();
    private final Div coverage = new Div();
    private final Action runAll = new Action("run-all", t("scenarios.run-all"), this::runAll).primary();
    private final Action runOne = new Action("run-one", t("scenarios.run-one"), this::runOne).primary();
    private final AtomicBoolean wanted = new AtomicBoolean();
    private transient OpenDraft draft;
    private transient Optional<ScenarioText> text = Optional.empty();
    private transient Optional<Recording> recording = Optional.empty();
    private transient Report shown;
    private ScenarioList list;

    /**
     * A recording survives a save in another window, unless the save changes the models.
     *
     * @param of the draft id, model hash and file
     */
    private record Recording(List<String> of, Component content) {}

    public ScenariosView(Bench bench) {
        super(Tab.SCENARIOS, bench);
        progress.getElement().setAttribute("role", "status");
        addDetachListener(left -> wanted.set(false));
    }

    @Override
    protected Component content(OpenDraft open) {
        draft = open;
        follow();
        Set<String> files = scenarios();
        Optional<String> chosen = parameter("file").filter(files::contains);
        if (parameter("record").isPresent() && draft.mayEdit()) {
            return recorder(chosen);
        }
        recording = Optional.empty();
        prepare(draft.actor(), draft.files());
        text = chosen.or(() -> files.stream().findFirst()).map(this::editor);
        list = new ScenarioList(draft, text.map(ScenarioText::file).orElse(""));
        Div side = new Div(list);
        Div top = Action.row(runAll);
        runAll.setVisible(!files.isEmpty());
        if (draft.mayEdit()) {
            top.add(new Action("record", t("scenarios.record"), () -> go("record", "1")));
            Field name = Field.line("scenario-name", t("scenarios.add.name"), "");
            side.add(Action.row(name, new Action("scenario-add", t("scenarios.add"), () -> begin(name.value()))));
        }
        Div columns = new Div(side, text.<Component>map(editor -> editor).orElseGet(this::none));
        columns.addClassName("scenario-columns");
        shown = null;
        showResults();
        return new Div(invented(), top, progress, summary, columns, coverage);
    }

    /** Warms up while the user reads the page. Errors are reported when a scenario is run. */
    private void prepare(Actor actor, ModelFiles files) {
        Beside.run(
                () -> {
                    bench.workbench().scenarios().prepare(actor, files);
                    return files;
                },
                ready -> {},
                refusal -> {});
    }

    private Set<String> scenarios() {
        return draft.files().ending(ModelFiles.SCENARIO).keySet();
    }

    private void follow() {
        results.follow(draft.files(), bench.workbench().scenarios().shared(draft.files()));
    }

    private Paragraph invented() {
        Paragraph warning = new Paragraph(t("scenarios.invented"));
        warning.addClassName("scenario-invented");
        return warning;
    }

    private Paragraph none() {
        Paragraph none = new Paragraph(t("scenarios.none"));
        none.addClassName("empty");
        return none;
    }

    private ScenarioText editor(String file) {
        Div actions = Action.row(runOne);
        if (draft.mayEdit()) {
            if (!results.isShared(file)) {
                actions.add(new Action("record-on", t("scenarios.record.on"), () -> go("file", file, "record", "1")));
            }
            actions.add(new Action("scenario-remove", t("scenarios.remove"), () -> remove(file)));
        }
        return new ScenarioText(bench, draft, file, this::saveTyped, actions);
    }

    private Component recorder(Optional<String> from) {
        List<String> of = List.of(draft.id(), draft.files().hash(), from.orElse(""));
        if (recording.filter(known -> known.of().equals(of)).isEmpty()) {
            Recorder recorder = new Recorder(
                    bench,
                    draft,
                    from.map(ScenarioSummary::name).orElse(""),
                    from.map(draft.files().texts()::get).orElse(""),
                    (name, recorded) -> keep(name, recorded, from).ifPresent(file -> run(Set.of(file))));
            recording = Optional.of(new Recording(of, new Div(invented(), recorder)));
        }
        return recording.orElseThrow().content();
    }

    private void begin(String name) {
        keep(name, t("scenarios.starter") + "\n", Optional.empty());
    }

    /**
     * Saves a scenario under a name and opens it.
     *
     * @param replacing the only file that may be overwritten
     * @return the file name, or empty if saving was rejected
     */
    private Optional<String> keep(String name, String content, Optional<String> replacing) {
        String file = name + ModelFiles.SCENARIO;
        boolean taken = scenarios().contains(file) && !replacing.equals(Optional.of(file));
        if (name.isEmpty() || taken) {
            say(new Notice(Notice.Kind.PROBLEM, t(taken ? "scenarios.name.taken" : "scenarios.name.none"), ""));
        } else if (save(Map.of(file, content), Set.of())) {
            go("file", file);
            return Optional.of(file);
        }
        getElement().executeJs("this.scrollIntoView()"); // scroll to the error message
        return Optional.empty();
    }

    private void remove(String file) {
        if (save(Map.of(), Set.of(file))) {
            go();
            say(new Notice(
                    Notice.Kind.DONE, t("scenarios.removed", ScenarioSummary.name(file)), t("scenarios.removed.back")));
        }
    }

    /** @return whether the draft now contains the editor's text */
    private boolean saveTyped() {
        return text.filter(editor -> draft.mayEdit()
                        && !editor.typed().equals(draft.files().texts().get(editor.file())))
                .map(editor -> save(Map.of(editor.file(), editor.typed()), Set.of()))
                .orElse(true);
    }

    private boolean save(Map<String, String> written, Set<String> removed) {
        boolean saved = attempt(() -> draft.save(written, removed));
        if (saved) {
            showHead();
            follow();
            showStates();
        }
        return saved;
    }

    private void go(String... parameters) {
        Addresses.go(Tab.SCENARIOS.address(draft.id(), parameters));
    }

    private void runAll() {
        if (saveTyped()) {
            run(scenarios());
        }
    }

    /** Runs the open scenario, or all scenarios if the open file is shared by them. */
    private void runOne() {
        if (saveTyped()) {
            text.map(ScenarioText::file).ifPresent(file -> run(results.isShared(file) ? scenarios() : Set.of(file)));
        }
    }

    private void run(Set<String> chosen) {
        if (!runAll.isEnabled()) {
            return;
        }
        UI page = UI.getCurrent();
        ModelFiles files = draft.files();
        Actor actor = draft.actor();
        HtmlComponent bar = new HtmlComponent("progress");
        bar.getElement().setAttribute("aria-hidden", "true");
        Span words = new Span(t("scenarios.preparing"));
        running(true);
        progress.add(Action.row(bar, words, new Action("run-stop", t("scenarios.stop"), () -> wanted.set(false))));
        results.forget(chosen);
        showStates();
        AtomicInteger played = new AtomicInteger();
        Beside.run(
                () -> bench.workbench().scenarios().run(actor, files, chosen, (result, left) -> {
                    int done = played.incrementAndGet();
                    return Beside.tell(page, () -> {
                                bar.getElement()
                                        .setAttribute("max", "" + (done + left))
                                        .setAttribute("value", "" + done);
                                words.setText(t("scenarios.progress", done, done + left));
                                results.add(files, result);
                                showStates();
                            })
                            && wanted.get();
                }),
                report -> {
                    running(false);
                    results.add(files, report);
                    showResults();
                },
                refusal -> {
                    running(false);
                    say(bench.refusals().notice(refusal, getLocale()));
                });
    }

    private void running(boolean now) {
        wanted.set(now);
        runAll.setEnabled(!now);
        runOne.setEnabled(!now);
        progress.removeAll();
    }

    /** Applies only updates that do not shift the layout, since the user may be in the middle of a click. */
    private void showStates() {
        if (list != null) {
            list.show(results);
        }
        boolean outdated = shown != null && !shown.equals(results.report());
        Stream.of(summary, coverage).forEach(part -> part.setClassName("scenario-outdated", outdated));
        text.ifPresent(editor -> editor.outdate(results.of(editor.file())));
    }

    private void showResults() {
        shown = results.report();
        showStates();
        text.ifPresent(editor -> editor.show(results.of(editor.file())));
        summary.removeAll();
        coverage.removeAll();
        if (!shown.results().isEmpty() && runAll.isEnabled()) {
            summary.add(new ScenarioSummary(shown));
            if (!shown.reached().parts().isEmpty()) {
                coverage.add(new CoveragePanel(shown, draft.files(), draft.texts(getLocale())));
            }
        }
    }
}
