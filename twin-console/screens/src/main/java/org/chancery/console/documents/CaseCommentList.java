package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.api.document.DocumentService.State;

/** Lists a case's comments, oldest first, with a field for adding one. */
class CaseCommentList extends Div {

    private static final String ID = "comment-text";

    private final transient DocumentPanelFactory context;
    private final String number;
    private final transient Runnable onChange;
    private final Div list = new Div();
    private final Element text = new Element("textarea");
    private final DataSubjectSelector subjects = new DataSubjectSelector(
            getTranslation("papers.about.comment"), getTranslation("papers.about.comment.hint"));
    private final NativeDetails about = new NativeDetails(getTranslation("papers.about.open"), subjects);
    private final ActionFeedback feedback;
    private transient Optional<List<Comment>> shown = Optional.empty();

    CaseCommentList(DocumentPanelFactory context, String number, Runnable onChange) {
        this.context = context;
        this.number = number;
        this.onChange = onChange;
        addClassName("comments");
        feedback = new ActionFeedback(context.errors);
        NativeButton send = new ActionButton(getTranslation("papers.comment.send"), this::submit);
        add(list, feedback, field());
        addMentionSelect();
        add(about, send);
    }

    private Div field() {
        NativeLabel label = new NativeLabel(getTranslation("papers.comment.label"));
        label.setFor(ID);
        text.setAttribute("id", ID).setAttribute("rows", "3");
        text.setAttribute("maxlength", String.valueOf(DocumentService.MAX_COMMENT_LENGTH));
        text.addPropertyChangeListener("value", "change", change -> {});
        Div field = Widgets.box("ground-field", label);
        field.getElement().appendChild(text);
        return field;
    }

    private void addMentionSelect() {
        Map<String, String> options = new LinkedHashMap<>();
        for (UserAccount colleague : context.mentions.colleaguesOf(CurrentUser.actor())) {
            String name = context.mentions.name(colleague, getLocale());
            options.put(colleague.username(), name + " (@" + colleague.username() + ")");
        }
        if (!options.isEmpty()) {
            String label = getTranslation("papers.mention.label");
            add(new SelectWithButton(
                    "comment-mention", label, options, getTranslation("papers.mention"), this::insertMention));
        }
    }

    private void insertMention(String username) {
        text.setProperty("value", (currentText() + " @" + username).strip() + " ");
        text.callJsFunction("focus");
    }

    private String currentText() {
        return text.getProperty("value", "").strip();
    }

    private void submit() {
        List<UserAccount> mentioned = context.mentions.findMentions(currentText());
        String names = mentioned.stream()
                .map(colleague -> context.mentions.name(colleague, getLocale()))
                .collect(Collectors.joining(", "));
        List<Actor> actors = mentioned.stream().map(UserAccount::actor).toList();
        if (feedback.run(
                () -> context.documentService()
                        .commentAbout(CurrentUser.actor(), number, currentText(), actors, subjects.selectedIds()),
                getTranslation(names.isEmpty() ? "papers.comment.sent" : "papers.comment.mentioned", names))) {
            text.setProperty("value", "");
            subjects.clear();
            onChange.run();
        }
    }

    void show(List<Comment> comments, List<Party> parties) {
        subjects.setParties(parties);
        about.setVisible(subjects.isVisible());
        if (shown.equals(Optional.of(comments))) {
            return;
        }
        shown = Optional.of(comments);
        OrderedList items = Widgets.styled(new OrderedList(), "papers");
        comments.forEach(comment -> items.add(item(comment)));
        list.removeAll();
        list.add(comments.isEmpty() ? new Paragraph(getTranslation("papers.comments.none")) : items);
    }

    private ListItem item(Comment comment) {
        ListItem item = new CaseCommentItem(context, comment);
        DocumentService documents = context.documentService();
        if (comment.unread()) {
            NativeButton read = new NativeButton(
                    getTranslation("papers.mention.read"),
                    click -> execute(
                            () -> documents.markMentionsRead(CurrentUser.actor(), number), "papers.mention.done"));
            read.addClassName("link");
            item.add(read);
        }
        if (comment.state() == State.SHOWN
                && comment.by().equals(CurrentUser.actor().personId())) {
            item.add(new WithdrawalConfirmation(
                    getTranslation("papers.comment.own"),
                    () -> execute(
                            () -> documents.withdrawComment(CurrentUser.actor(), number, comment.id()),
                            "papers.withdrawn")));
        }
        return item;
    }

    private void execute(Runnable action, String successKey) {
        feedback.runAndFocus(action, getTranslation(successKey));
        onChange.run();
    }
}
