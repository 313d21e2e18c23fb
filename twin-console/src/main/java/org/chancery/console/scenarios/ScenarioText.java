package org.chancery.console.scenarios;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Scenarios;

/** Edits one scenario as text, and shows its result and the available phrases. */
final class ScenarioText extends Section {

    private static final long serialVersionUID = 1;
    private static final int FEWEST_ROWS = 8;
    private static final int MOST_ROWS = 20;
    private static final String VALUES = """
            key = value
            key += choice
            key + name: value; name: value
            key := {"any": "JSON"}""";

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final String file;
    private final Field text;
    private final Div outcome = new Div();
    private final HtmlContainer help;
    private transient Optional<Scenarios.Result> shown = Optional.empty();

    /** @param save called when the field loses focus after a change */
    ScenarioText(Bench bench, OpenDraft draft, String file, Runnable save, Div actions) {
        this.bench = bench;
        this.draft = draft;
        this.file = file;
        addClassName("scenario-text");
        String saved = draft.files().texts().get(file);
        text = Field.text(
                "scenario-text",
                getTranslation("scenarios.text"),
                draft.mayEdit() ? getTranslation("scenarios.text.hint") : "");
        text.set(saved);
        text.control()
                .setAttribute("rows", String.valueOf(Math.clamp(saved.lines().count() + 1, FEWEST_ROWS, MOST_ROWS)))
                .setAttribute("wrap", "off")
                .setAttribute("readonly", !draft.mayEdit())
                .addEventListener("change", left -> save.run());
        help = help();
        add(new H2(ScenarioSummary.name(file)), outcome, text, actions, help);
    }

    String file() {
        return file;
    }

    /** Returns the text without stripping it, so that line numbers stay correct. */
    String typed() {
        return text.control().getProperty("value", "");
    }

    /** Strikes out the result of an earlier text, leaving it in place. */
    void outdate(Optional<Scenarios.Result> now) {
        outcome.setClassName("scenario-outdated", !now.equals(shown));
    }

    void show(Optional<Scenarios.Result> result) {
        shown = result;
        outdate(result);
        outcome.removeAll();
        result.ifPresent(known -> outcome.add(known.failure()
                .map(this::failed)
                .orElseGet(() -> new Notice(
                        Notice.Kind.DONE, getTranslation("scenarios.passed", known.millis() / 1000.0), ""))));
    }

    private Notice failed(Scenarios.Failure failure) {
        Notice notice = new FailureNotice(failure, bench.refusals(), draft.texts(getLocale()));
        if (failure.line() > 0) {
            NativeButton go = new NativeButton(
                    getTranslation("scenarios.go-to-line", failure.line()), click -> select(failure.line()));
            go.addClassName("link");
            notice.add(go);
        }
        if (failure.reasons().getFirst().code().equals("scenario.not-understood")) {
            help.getElement().setAttribute("open", true);
        }
        return notice;
    }

    private void select(int line) {
        text.control().executeJs("""
                const lines = this.value.split('\\n');
                const from = lines.slice(0, $0 - 1).reduce((sum, line) => sum + line.length + 1, 0);
                this.focus();
                this.setSelectionRange(from, from + (lines[$0 - 1] ?? '').length);
                this.scrollTop = this.scrollHeight * $0 / lines.length - this.clientHeight / 2;""", line);
    }

    private HtmlContainer help() {
        Scenarios.Phrases phrases =
                bench.workbench().scenarios().phrases(getLocale().getLanguage());
        HtmlContainer summary = new HtmlContainer("summary");
        summary.setText(getTranslation("scenarios.help"));
        HtmlContainer details = new HtmlContainer("details", summary);
        details.addClassName("scenario-help");
        details.add(new Paragraph(getTranslation("scenarios.help.about")));
        details.add(new H3(getTranslation("scenarios.help.acts")), sentences(phrases.acts()));
        details.add(new H3(getTranslation("scenarios.help.expectations")), sentences(phrases.expectations()));
        details.add(
                new H3(getTranslation("scenarios.help.values")),
                sentences(VALUES.lines().toList()));
        return details;
    }

    private static UnorderedList sentences(List<String> wordings) {
        UnorderedList list = new UnorderedList();
        wordings.forEach(wording -> list.add(new ListItem(new Code(wording))));
        return list;
    }
}
