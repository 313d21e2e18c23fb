package org.chancery.console.editor;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.editor.DraftFileEditor.Marker;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService.Result;

/** Lists a file's check results. Checks run in the background, one at a time, and skip intermediate saves. */
class EditorFindingList extends EditorAnnotationList {

    private static final int MAX_LISTED = 200;

    private final transient WorkbenchContext context;
    private final transient Runnable onUpdate;
    private transient DraftSession currentDraft;
    private transient List<Marker> markers = List.of();
    private String file = "";
    private boolean busy;

    /** The latest result, which covers all files of its revision. */
    private transient CachedResult last;

    private record CachedResult(ModelFiles files, Result result) {}

    EditorFindingList(WorkbenchContext context, Consumer<String> onSelect, Runnable onUpdate) {
        super("edit-findings", onSelect);
        this.context = context;
        this.onUpdate = onUpdate;
    }

    List<Marker> markers() {
        return markers;
    }

    void check(DraftSession draft, String fileName) {
        if (!fileName.equals(file)) {
            markers = List.of();
            setSummaryText(getTranslation("edit.findings.checking"));
            setContent(new Div());
        }
        currentDraft = draft;
        file = fileName;
        getElement().setAttribute("aria-busy", "true");
        if (busy) {
            return;
        }
        if (last != null && last.files().equals(currentDraft.files())) {
            show(last.result());
            finish();
        } else {
            startCheck(UI.getCurrent(), currentDraft.actor(), currentDraft.files());
        }
    }

    private void startCheck(UI ui, Actor actor, ModelFiles files) {
        busy = true;
        Supplier<Result> check = () -> context.workbench().checks().check(actor, files);
        Consumer<Result> onResult = result -> {
            last = new CachedResult(files, result);
            show(result);
        };
        new BackgroundTask<>("checks", check, onResult, this::showError).start(ui, render -> {
            busy = false;
            if (files.equals(currentDraft.files())) {
                render.run();
                finish();
            } else if (isAttached()) {
                startCheck(ui, actor, currentDraft.files());
            }
        });
    }

    private void showError(EngineException error) {
        markers = List.of();
        getElement().removeAttribute("data-found");
        setSummaryText(getTranslation("edit.findings.failed"));
        setContent(new Div(context.errors().banner(error, getLocale())));
    }

    private void finish() {
        getElement().removeAttribute("aria-busy");
        onUpdate.run();
    }

    private void show(Result result) {
        List<Marker> errors = toMarkers(result.errors(), Marker.Kind.ERROR);
        List<Marker> warnings = toMarkers(result.warnings(), Marker.Kind.WARNING);
        markers = Stream.concat(errors.stream(), warnings.stream()).toList();
        getElement().setAttribute("data-found", !errors.isEmpty() ? "errors" : markers.isEmpty() ? "none" : "warnings");
        setSummaryText(getTranslation(
                markers.isEmpty() ? "edit.findings.none" : "edit.findings", errors.size(), warnings.size()));
        Map<String, String> texts = currentDraft.texts(getLocale());
        UnorderedList list = new UnorderedList();
        markers.stream().limit(MAX_LISTED).forEach(marker -> list.add(item(marker, texts)));
        Anchor all = new Anchor(
                DraftTab.CHECKS.url(currentDraft.id()),
                getTranslation(
                        "edit.findings.all",
                        result.errors().size(),
                        result.warnings().size()));
        setContent(new Div(list, new Paragraph(all)));
    }

    private List<Marker> toMarkers(List<Finding> findings, Marker.Kind kind) {
        Map<String, String> texts = currentDraft.texts(getLocale());
        return findings.stream()
                .filter(finding -> finding.resource().equals(file))
                .map(finding -> new Marker(finding.element(), kind, context.formatFinding(finding, texts, getLocale())))
                .toList();
    }

    private ListItem item(Marker marker, Map<String, String> texts) {
        Span kind = new Span(getTranslation("edit.mark." + marker.kind()));
        kind.getElement().setAttribute("data-kind", marker.kind().name());
        return new ListItem(kind, elementLink(marker.element(), texts), new Paragraph(marker.text()));
    }
}
