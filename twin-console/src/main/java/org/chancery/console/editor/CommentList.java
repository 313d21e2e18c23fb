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
import org.chancery.console.editor.FileEditor.Mark;
import org.chancery.console.shell.Field;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Comment;
import org.chancery.engine.EngineException;

/** Lists a file's comments, unresolved ones first, with a form for commenting on the selected element. */
class CommentList extends RemarkList {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Predicate<Runnable> attempt;
    private final transient Runnable changed;
    private final UnorderedList list = new UnorderedList();
    private final Paragraph about = new Paragraph();
    private final Field text;
    private final Div form;
    private transient OpenDraft open;
    private transient List<Comment> comments = List.of();
    private String file = "";
    private String element = "";

    /** @param attempt runs an engine command and returns whether it succeeded */
    CommentList(Bench bench, Predicate<Runnable> attempt, Consumer<String> select, Runnable changed) {
        super("edit-comments", select);
        this.bench = bench;
        this.attempt = attempt;
        this.changed = changed;
        text = Field.text("comment-text", getTranslation("edit.comment.text"), "");
        text.control().setAttribute("rows", "2").setAttribute("maxlength", String.valueOf(Drafts.LONGEST_COMMENT));
        NativeButton add = new NativeButton(getTranslation("edit.comment.add"), click -> comment());
        add.setId("add-comment");
        add.addClassName("action");
        about.setId("comment-about");
        form = new Div(text, add, about);
        form.addClassName("comment-form");
        setContent(new Div(form, list));
        bench.live().refresh(this, this::follow);
    }

    List<Mark> marks() {
        return comments.stream()
                .filter(comment -> comment.resolvedBy().isEmpty())
                .map(comment -> new Mark(
                        comment.element(),
                        Mark.Kind.COMMENT,
                        bench.person(comment.by(), getLocale()) + ": " + comment.text()))
                .toList();
    }

    void show(OpenDraft draft, String shown) {
        open = draft;
        about(shown.equals(file) ? element : "");
        file = shown;
        form.setVisible(draft.draft().state() == Drafts.State.OPEN);
        list(read());
    }

    /** @param selected empty for the whole file */
    void about(String selected) {
        element = selected;
        about.setText(getTranslation(
                "edit.comment.about",
                selected.isEmpty() ? getTranslation("edit.whole-file") : name(selected, open.texts(getLocale()))));
    }

    /** Refreshes the selected element's name, which a save may have changed. */
    void nameAnew() {
        about(element);
    }

    private void comment() {
        if (attempt.test(() -> drafts().comment(open.actor(), open.id(), file, element, text.value()))) {
            text.clear();
            follow();
        }
    }

    private void follow() {
        try {
            List<Comment> now = open == null ? comments : read();
            if (!now.equals(comments)) {
                list(now);
            }
        } catch (EngineException unanswered) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private List<Comment> read() {
        return drafts().comments(open.actor(), open.id()).stream()
                .filter(comment -> comment.file().equals(file))
                .sorted(Comparator.comparing(comment -> comment.resolvedBy().isPresent()))
                .toList();
    }

    private void list(List<Comment> now) {
        comments = now;
        Map<String, String> texts = open.texts(getLocale());
        list.removeAll();
        now.forEach(comment -> list.add(item(comment, texts)));
        setSummaryText(getTranslation("edit.comments", marks().size()));
        changed.run();
    }

    private ListItem item(Comment comment, Map<String, String> texts) {
        Span by = new Span(
                bench.person(comment.by(), getLocale()) + " · " + bench.time().minute(comment.at(), getLocale()));
        by.addClassName("muted");
        ListItem item = new ListItem(place(comment.element(), texts), by);
        comment.resolvedBy()
                .ifPresentOrElse(
                        person -> item.add(
                                new Span(getTranslation("edit.comment.resolved", bench.person(person, getLocale())))),
                        () -> item.add(resolving(comment)));
        item.setClassName("resolved", comment.resolvedBy().isPresent());
        item.add(new Paragraph(comment.text()));
        return item;
    }

    private NativeButton resolving(Comment comment) {
        NativeButton resolve = new NativeButton(getTranslation("edit.comment.resolve"), click -> {
            attempt.test(() -> drafts().resolve(open.actor(), open.id(), comment.id()));
            follow();
        });
        resolve.addClassNames("link", "resolve");
        resolve.setVisible(form.isVisible()
                && (open.actor().is(Actor.Role.ANALYST) || open.actor().is(Actor.Role.ADMINISTRATOR)));
        return resolve;
    }

    private Drafts drafts() {
        return bench.workbench().drafts();
    }
}
