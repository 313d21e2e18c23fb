package org.chancery.console.editor;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.editor.FileEditor.Mark;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.ModelFiles;

/** Lists a file's check results. Checks run in the background, one at a time, and skip intermediate saves. */
class FindingList extends RemarkList {

    private static final long serialVersionUID = 1;
    private static final int MOST_LISTED = 200;

    private final transient Bench bench;
    private final transient Runnable found;
    private transient OpenDraft open;
    private transient List<Mark> marks = List.of();
    private String file = "";
    private boolean busy;

    /** The latest result, which covers all files of its revision. */
    private transient Checked last;

    private record Checked(ModelFiles files, Verdict verdict) {}

    FindingList(Bench bench, Consumer<String> select, Runnable found) {
        super("edit-findings", select);
        this.bench = bench;
        this.found = found;
    }

    List<Mark> marks() {
        return marks;
    }

    void check(OpenDraft draft, String shown) {
        if (!shown.equals(file)) {
            marks = List.of();
            setSummaryText(getTranslation("edit.findings.checking"));
            setContent(new Div());
        }
        open = draft;
        file = shown;
        getElement().setAttribute("aria-busy", "true");
        if (busy) {
            return;
        }
        if (last != null && last.files().equals(open.files())) {
            show(last.verdict());
            settled();
        } else {
            begin(UI.getCurrent(), open.actor(), open.files());
        }
    }

    private void begin(UI page, Actor actor, ModelFiles files) {
        busy = true;
        Thread.ofVirtual().name("checks").start(() -> {
            Runnable showing = checked(actor, files);
            try {
                page.access(() -> {
                    busy = false;
                    if (files.equals(open.files())) {
                        showing.run();
                        settled();
                    } else if (isAttached()) {
                        begin(page, actor, open.files());
                    }
                });
            } catch (UIDetachedException gone) {
                return; // the page was closed
            }
        });
    }

    private void settled() {
        getElement().removeAttribute("aria-busy");
        found.run();
    }

    private Runnable checked(Actor actor, ModelFiles files) {
        try {
            Verdict verdict = bench.workbench().checks().of(actor, files);
            return () -> {
                last = new Checked(files, verdict);
                show(verdict);
            };
        } catch (RuntimeException e) {
            EngineException refusal = e instanceof EngineException own ? own : new EngineException.Failed("checks", e);
            return () -> {
                marks = List.of();
                getElement().removeAttribute("data-found");
                setSummaryText(getTranslation("edit.findings.failed"));
                setContent(new Div(bench.refusals().notice(refusal, getLocale())));
            };
        }
    }

    private void show(Verdict verdict) {
        List<Mark> errors = marks(verdict.errors(), Mark.Kind.ERROR);
        List<Mark> warnings = marks(verdict.warnings(), Mark.Kind.WARNING);
        marks = Stream.concat(errors.stream(), warnings.stream()).toList();
        getElement().setAttribute("data-found", !errors.isEmpty() ? "errors" : marks.isEmpty() ? "none" : "warnings");
        setSummaryText(getTranslation(
                marks.isEmpty() ? "edit.findings.none" : "edit.findings", errors.size(), warnings.size()));
        Map<String, String> texts = open.texts(getLocale());
        UnorderedList list = new UnorderedList();
        marks.stream().limit(MOST_LISTED).forEach(mark -> list.add(item(mark, texts)));
        Anchor all = new Anchor(
                Tab.CHECKS.address(open.id()),
                getTranslation(
                        "edit.findings.all",
                        verdict.errors().size(),
                        verdict.warnings().size()));
        setContent(new Div(list, new Paragraph(all)));
    }

    private List<Mark> marks(List<Finding> findings, Mark.Kind kind) {
        Map<String, String> texts = open.texts(getLocale());
        return findings.stream()
                .filter(finding -> finding.resource().equals(file))
                .map(finding -> new Mark(finding.element(), kind, bench.finding(finding, texts, getLocale())))
                .toList();
    }

    private ListItem item(Mark mark, Map<String, String> texts) {
        Span kind = new Span(getTranslation("edit.mark." + mark.kind()));
        kind.getElement().setAttribute("data-kind", mark.kind().name());
        return new ListItem(kind, place(mark.element(), texts), new Paragraph(mark.text()));
    }
}
