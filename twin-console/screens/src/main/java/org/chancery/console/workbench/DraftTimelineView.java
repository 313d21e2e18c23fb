package org.chancery.console.workbench;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.documentation.DocumentationLinks;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.DraftService.Revision;

/** Lists a draft's revisions to compare, restore or name, and offers to export, import into or discard the draft. */
@Route("workbench/timeline")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class DraftTimelineView extends AbstractDraftView {

    /** Older revisions are listed only if they are named, or if the URL contains {@code all}. */
    private static final int RECENT_REVISIONS = 30;

    private static final int MAX_FILES_LISTED = 3;

    public DraftTimelineView(WorkbenchContext context) {
        super(DraftTab.TIMELINE, context);
    }

    @Override
    protected Component createContent(DraftSession draft) {
        Div content = new Div(Widgets.hint(t("timeline.lead")));
        if (draft.canEdit()) {
            content.add(nameForm(draft));
        }
        List<Revision> all = drafts().revisions(draft.actor(), draft.id());
        List<Revision> listed = all.stream()
                .filter(revision -> parameter("all").isPresent()
                        || !revision.name().isEmpty()
                        || revision.number() > all.size() - RECENT_REVISIONS)
                .toList();
        content.add(revisionTable(draft, listed));
        if (listed.size() < all.size()) {
            content.add(new Paragraph(
                    new Anchor(DraftTab.TIMELINE.url(draft.id(), "all", "true"), t("timeline.all", all.size()))));
        }
        content.add(
                new H2(t("timeline.whole")),
                new Paragraph(
                        text(t("timeline.documentation", draft.draft().revision()) + " "),
                        new DocumentationLinks(draft.draft().latestRevision())));
        if (draft.canEdit()) {
            content.add(importSection(draft), discardSection(draft));
        }
        return content;
    }

    private Component nameForm(DraftSession draft) {
        LabelledField name = LabelledField.textInput(
                "revision-name", t("timeline.name", draft.draft().revision()), "");
        name.inputElement().setAttribute("maxlength", String.valueOf(DraftService.MAX_NAME_LENGTH));
        return Widgets.box(
                "revision-naming",
                name,
                button(
                        t("timeline.name.run"),
                        "action",
                        () -> drafts().nameRevision(draft.actor(), draft.draft().latestRevision(), name.value()),
                        t("timeline.named")));
    }

    private DataTable revisionTable(DraftSession draft, List<Revision> revisions) {
        DataTable rows = DataTable.translated(
                "workbench.tab.timeline", "timeline.revision", "timeline.saved", "timeline.what", "act.column");
        for (Revision revision : revisions) {
            Span name = Widgets.styled(new Span(revision.name()), "revision-name");
            rows.addRow(
                            new Span(text(revision.number() + " "), name),
                            new Div(
                                    new Div(context.time().dateTimeWithSeconds(revision.at(), getLocale())),
                                    text(context.personName(revision.by(), getLocale()))),
                            changeSummary(revision),
                            actions(draft, revision.number()))
                    .getElement()
                    .setAttribute("data-revision", String.valueOf(revision.number()));
        }
        return rows;
    }

    private Component changeSummary(Revision revision) {
        if (revision.number() == 1) {
            return text(t("timeline.begun"));
        }
        if (revision.restored().isPresent()) {
            return text(t("timeline.restored", revision.restored().get()));
        }
        return revision.changed().size() > MAX_FILES_LISTED
                ? text(t("timeline.files", revision.changed().size()))
                : new Code(String.join(", ", revision.changed()));
    }

    private Div actions(DraftSession draft, int number) {
        ModelRevisionRef.DraftRevision revision = new ModelRevisionRef.DraftRevision(draft.id(), number);
        Div actions = Widgets.box("links");
        if (number > 1) {
            actions.add(compareLink(
                    new ModelRevisionRef.DraftRevision(draft.id(), number - 1), revision, "timeline.compare.before"));
        }
        if (number < draft.draft().revision()) {
            actions.add(compareLink(revision, draft.draft().latestRevision(), "timeline.compare.now"));
            if (draft.canEdit()) {
                actions.add(button(
                        t("timeline.restore"),
                        "link",
                        () -> drafts().restore(draft.actor(), revision),
                        t("timeline.restore.done", number)));
            }
        }
        actions.add(Widgets.downloadLink(ModelExportController.url(revision), t("timeline.export")));
        return actions;
    }

    private Anchor compareLink(ModelRevisionRef before, ModelRevisionRef after, String key) {
        QueryParameters both = QueryParameters.simple(Map.of("before", before.text(), "after", after.text()));
        return new Anchor("workbench/compare?" + both.getQueryString(), t(key));
    }

    private Component importSection(DraftSession draft) {
        ModelFilePicker picker = new ModelFilePicker();
        return new NativeDetails(
                t("timeline.import"),
                new Div(
                        Widgets.hint(t("timeline.import.hint")),
                        picker,
                        button(
                                t("timeline.import.run"),
                                "action",
                                () -> draft.save(picker.importedFiles().texts(), Set.of()),
                                t("timeline.import.done"))));
    }

    private Component discardSection(DraftSession draft) {
        return new NativeDetails(
                t("timeline.discard"),
                new Div(
                        Widgets.hint(t("timeline.discard.hint")),
                        button(
                                t("timeline.discard.run"),
                                "action",
                                () -> drafts().discard(draft.actor(), draft.id()),
                                t("timeline.discard.done"))));
    }

    private NativeButton button(String text, String style, Runnable action, String successMessage) {
        NativeButton button = new NativeButton(text, click -> {
            if (tryExecute(action)) {
                reload();
                showMessage(MessageBanner.done(successMessage, ""));
            }
        });
        button.addClassName(style);
        return button;
    }

    private DraftService drafts() {
        return context.workbench().drafts();
    }
}
