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
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Revision;
import org.chancery.engine.Edition;

/** Lists a draft's revisions to compare, restore or name, and offers to export, import into or discard the draft. */
@Route("workbench/timeline")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class TimelineView extends DraftScreen {

    private static final long serialVersionUID = 1;

    /** Older revisions are listed only if they are named, or if the URL contains {@code all}. */
    private static final int LATEST = 30;

    private static final int FILES_NAMED = 3;

    public TimelineView(Bench bench) {
        super(Tab.TIMELINE, bench);
    }

    @Override
    protected Component content(OpenDraft draft) {
        Div content = new Div(hint(t("timeline.lead")));
        if (draft.mayEdit()) {
            content.add(naming(draft));
        }
        List<Revision> all = drafts().timeline(draft.actor(), draft.id());
        List<Revision> listed = all.stream()
                .filter(revision -> parameter("all").isPresent()
                        || !revision.name().isEmpty()
                        || revision.number() > all.size() - LATEST)
                .toList();
        content.add(rows(draft, listed));
        if (listed.size() < all.size()) {
            content.add(new Paragraph(
                    new Anchor(Tab.TIMELINE.address(draft.id(), "all", "true"), t("timeline.all", all.size()))));
        }
        content.add(
                new H2(t("timeline.whole")),
                new Paragraph(
                        text(t("timeline.documentation", draft.draft().revision()) + " "),
                        new DocumentationLinks(draft.draft().last())));
        if (draft.mayEdit()) {
            content.add(importing(draft), discarding(draft));
        }
        return content;
    }

    private Component naming(OpenDraft draft) {
        Field name =
                Field.line("revision-name", t("timeline.name", draft.draft().revision()), "");
        name.control().setAttribute("maxlength", String.valueOf(Drafts.LONGEST_NAME));
        Div naming = new Div(
                name,
                button(
                        t("timeline.name.run"),
                        "action",
                        () -> drafts().name(draft.actor(), draft.draft().last(), name.value()),
                        t("timeline.named")));
        naming.addClassName("revision-naming");
        return naming;
    }

    private Rows rows(OpenDraft draft, List<Revision> revisions) {
        Rows rows = new Rows(
                t("workbench.tab.timeline"),
                List.of(t("timeline.revision"), t("timeline.saved"), t("timeline.what"), t("act.column")));
        for (Revision revision : revisions) {
            Span name = new Span(revision.name());
            name.addClassName("revision-name");
            rows.row(
                            new Span(text(revision.number() + " "), name),
                            new Div(
                                    new Div(bench.time().second(revision.at(), getLocale())),
                                    text(bench.person(revision.by(), getLocale()))),
                            what(revision),
                            acts(draft, revision.number()))
                    .getElement()
                    .setAttribute("data-revision", String.valueOf(revision.number()));
        }
        return rows;
    }

    private Component what(Revision revision) {
        if (revision.number() == 1) {
            return text(t("timeline.begun"));
        }
        if (revision.restored().isPresent()) {
            return text(t("timeline.restored", revision.restored().get()));
        }
        return revision.changed().size() > FILES_NAMED
                ? text(t("timeline.files", revision.changed().size()))
                : new Code(String.join(", ", revision.changed()));
    }

    private Div acts(OpenDraft draft, int number) {
        Edition.Drafted revision = new Edition.Drafted(draft.id(), number);
        Div acts = new Div();
        acts.addClassName("links");
        if (number > 1) {
            acts.add(comparison(new Edition.Drafted(draft.id(), number - 1), revision, "timeline.compare.before"));
        }
        if (number < draft.draft().revision()) {
            acts.add(comparison(revision, draft.draft().last(), "timeline.compare.now"));
            if (draft.mayEdit()) {
                acts.add(button(
                        t("timeline.restore"),
                        "link",
                        () -> drafts().restore(draft.actor(), revision),
                        t("timeline.restore.done", number)));
            }
        }
        Anchor export = new Anchor(EditionDownload.address(revision), t("timeline.export"));
        export.setRouterIgnore(true);
        export.getElement().setAttribute("download", true);
        acts.add(export);
        return acts;
    }

    private Anchor comparison(Edition before, Edition after, String key) {
        QueryParameters both = QueryParameters.simple(Map.of("before", before.text(), "after", after.text()));
        return new Anchor("workbench/compare?" + both.getQueryString(), t(key));
    }

    private Component importing(OpenDraft draft) {
        FileChoice choice = new FileChoice();
        return new NativeDetails(
                t("timeline.import"),
                new Div(
                        hint(t("timeline.import.hint")),
                        choice,
                        button(
                                t("timeline.import.run"),
                                "action",
                                () -> draft.save(choice.imported().texts(), Set.of()),
                                t("timeline.import.done"))));
    }

    private Component discarding(OpenDraft draft) {
        return new NativeDetails(
                t("timeline.discard"),
                new Div(
                        hint(t("timeline.discard.hint")),
                        button(
                                t("timeline.discard.run"),
                                "action",
                                () -> drafts().discard(draft.actor(), draft.id()),
                                t("timeline.discard.done"))));
    }

    private NativeButton button(String text, String look, Runnable act, String done) {
        NativeButton button = new NativeButton(text, click -> {
            if (attempt(act)) {
                show();
                say(new Notice(Notice.Kind.DONE, done, ""));
            }
        });
        button.addClassName(look);
        return button;
    }

    private static Paragraph hint(String text) {
        Paragraph hint = new Paragraph(text);
        hint.addClassName("hint");
        return hint;
    }

    private Drafts drafts() {
        return bench.workbench().drafts();
    }
}
