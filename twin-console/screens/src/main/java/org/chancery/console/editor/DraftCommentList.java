package org.chancery.console.editor;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.chancery.console.editor.DraftFileEditor.Marker;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.DraftService.Comment;

/** Lists a file's comments, unresolved ones first, with a form for commenting on the selected element. */
class DraftCommentList extends EditorAnnotationList {

    private final transient WorkbenchContext context;
    private final transient Predicate<Runnable> executor;
    private final transient Runnable onChange;
    private final UnorderedList list = new UnorderedList();
    private final Paragraph targetLabel = new Paragraph();
    private final LabelledField text;
    private final Div form;
    private transient DraftSession currentDraft;
    private transient List<Comment> comments = List.of();
    private String file = "";
    private String element = "";

    /** @param executor runs an engine command and returns whether it succeeded */
    DraftCommentList(
            WorkbenchContext context, Predicate<Runnable> executor, Consumer<String> onSelect, Runnable onChange) {
        super("edit-comments", onSelect);
        this.context = context;
        this.executor = executor;
        this.onChange = onChange;
        text = LabelledField.textArea("comment-text", getTranslation("edit.comment.text"), "");
        text.inputElement()
                .setAttribute("rows", "2")
                .setAttribute("maxlength", String.valueOf(DraftService.MAX_COMMENT_LENGTH));
        NativeButton add = new ActionButton("add-comment", getTranslation("edit.comment.add"), this::addComment);
        targetLabel.setId("comment-about");
        form = Widgets.box("comment-form", text, add, targetLabel);
        setContent(new Div(form, list));
        context.live().subscribe(this, this::refresh);
    }

    List<Marker> markers() {
        return comments.stream()
                .filter(comment -> comment.resolvedBy().isEmpty())
                .map(comment -> new Marker(
                        comment.element(),
                        Marker.Kind.COMMENT,
                        context.personName(comment.by(), getLocale()) + ": " + comment.text()))
                .toList();
    }

    void show(DraftSession draft, String fileName) {
        currentDraft = draft;
        setTarget(fileName.equals(file) ? element : "");
        file = fileName;
        form.setVisible(draft.draft().state() == DraftService.State.OPEN);
        render(load());
    }

    /** @param selected empty for the whole file */
    void setTarget(String selected) {
        element = selected;
        targetLabel.setText(getTranslation(
                "edit.comment.about",
                selected.isEmpty()
                        ? getTranslation("edit.whole-file")
                        : elementName(selected, currentDraft.texts(getLocale()))));
    }

    /** Refreshes the selected element's name, which a save may have changed. */
    void refreshTargetName() {
        setTarget(element);
    }

    private void addComment() {
        if (executor.test(
                () -> drafts().addComment(currentDraft.actor(), currentDraft.id(), file, element, text.value()))) {
            text.clear();
            refresh();
        }
    }

    private void refresh() {
        try {
            List<Comment> latest = currentDraft == null ? comments : load();
            if (!latest.equals(comments)) {
                render(latest);
            }
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private List<Comment> load() {
        return drafts().comments(currentDraft.actor(), currentDraft.id()).stream()
                .filter(comment -> comment.file().equals(file))
                .sorted(Comparator.comparing(comment -> comment.resolvedBy().isPresent()))
                .toList();
    }

    private void render(List<Comment> latest) {
        comments = latest;
        Map<String, String> texts = currentDraft.texts(getLocale());
        list.removeAll();
        latest.forEach(comment -> list.add(item(comment, texts)));
        setSummaryText(getTranslation("edit.comments", markers().size()));
        onChange.run();
    }

    private ListItem item(Comment comment, Map<String, String> texts) {
        Span by = new Span(context.personName(comment.by(), getLocale()) + " · "
                + context.time().dateTime(comment.at(), getLocale()));
        by.addClassName("muted");
        ListItem item = new ListItem(elementLink(comment.element(), texts), by);
        comment.resolvedBy()
                .ifPresentOrElse(
                        person -> item.add(new Span(
                                getTranslation("edit.comment.resolved", context.personName(person, getLocale())))),
                        () -> item.add(resolveButton(comment)));
        item.setClassName("resolved", comment.resolvedBy().isPresent());
        item.add(new Paragraph(comment.text()));
        return item;
    }

    private NativeButton resolveButton(Comment comment) {
        NativeButton resolve = new NativeButton(getTranslation("edit.comment.resolve"), click -> {
            executor.test(() -> drafts().resolveComment(currentDraft.actor(), currentDraft.id(), comment.id()));
            refresh();
        });
        resolve.addClassNames("link", "resolve");
        resolve.setVisible(
                form.isVisible() && currentDraft.actor().hasAnyRole(Actor.Role.ANALYST, Actor.Role.ADMINISTRATOR));
        return resolve;
    }

    private DraftService drafts() {
        return context.workbench().drafts();
    }
}
