package org.chancery.console.papers;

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
import org.chancery.console.access.Account;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Actor;
import org.chancery.engine.Papers;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.Papers.State;

/** Lists a case's comments, oldest first, with a field for adding one. */
class CommentList extends Div {

    private static final long serialVersionUID = 1;

    private static final String ID = "comment-text";

    private final transient Folders with;
    private final String number;
    private final transient Runnable changed;
    private final Div list = new Div();
    private final Element text = new Element("textarea");
    private final AboutWhom whom =
            new AboutWhom(getTranslation("papers.about.comment"), getTranslation("papers.about.comment.hint"));
    private final NativeDetails about = new NativeDetails(getTranslation("papers.about.open"), whom);
    private final Outcome outcome;
    private transient Optional<List<Comment>> shown = Optional.empty();

    CommentList(Folders with, String number, Runnable changed) {
        this.with = with;
        this.number = number;
        this.changed = changed;
        addClassName("comments");
        outcome = new Outcome(with.refusals);
        NativeButton send = new NativeButton(getTranslation("papers.comment.send"), click -> send());
        send.addClassName("action");
        add(list, outcome, field());
        offerColleagues();
        add(about, send);
    }

    private Div field() {
        NativeLabel label = new NativeLabel(getTranslation("papers.comment.label"));
        label.setFor(ID);
        text.setAttribute("id", ID).setAttribute("rows", "3");
        text.setAttribute("maxlength", String.valueOf(Papers.LONGEST_COMMENT));
        text.addPropertyChangeListener("value", "change", change -> {});
        Div field = new Div(label);
        field.addClassName("ground-field");
        field.getElement().appendChild(text);
        return field;
    }

    private void offerColleagues() {
        Map<String, String> options = new LinkedHashMap<>();
        for (Account colleague : with.colleagues.of(SignedIn.actor())) {
            String name = with.colleagues.name(colleague, getLocale());
            options.put(colleague.username(), name + " (@" + colleague.username() + ")");
        }
        if (!options.isEmpty()) {
            String label = getTranslation("papers.mention.label");
            add(new Selection("comment-mention", label, options, getTranslation("papers.mention"), this::mention));
        }
    }

    private void mention(String username) {
        text.setProperty("value", (typed() + " @" + username).strip() + " ");
        text.callJsFunction("focus");
    }

    private String typed() {
        return text.getProperty("value", "").strip();
    }

    private void send() {
        List<Account> mentioned = with.colleagues.mentionedIn(typed());
        String names = mentioned.stream()
                .map(colleague -> with.colleagues.name(colleague, getLocale()))
                .collect(Collectors.joining(", "));
        List<Actor> actors = mentioned.stream().map(Account::actor).toList();
        if (outcome.of(
                () -> with.papers().commentAbout(SignedIn.actor(), number, typed(), actors, whom.ticked()),
                getTranslation(names.isEmpty() ? "papers.comment.sent" : "papers.comment.mentioned", names))) {
            text.setProperty("value", "");
            whom.clear();
            changed.run();
        }
    }

    void show(List<Comment> comments, List<Party> parties) {
        whom.offer(parties);
        about.setVisible(whom.isVisible());
        if (shown.equals(Optional.of(comments))) {
            return;
        }
        shown = Optional.of(comments);
        OrderedList items = new OrderedList();
        items.addClassName("papers");
        comments.forEach(comment -> items.add(item(comment)));
        list.removeAll();
        list.add(comments.isEmpty() ? new Paragraph(getTranslation("papers.comments.none")) : items);
    }

    private ListItem item(Comment comment) {
        ListItem item = new CommentItem(with, comment);
        Papers papers = with.papers();
        if (comment.unread()) {
            NativeButton read = new NativeButton(
                    getTranslation("papers.mention.read"),
                    click -> act(() -> papers.readMentions(SignedIn.actor(), number), "papers.mention.done"));
            read.addClassName("link");
            item.add(read);
        }
        if (comment.state() == State.SHOWN
                && comment.by().equals(SignedIn.actor().personId())) {
            item.add(new Withdrawal(
                    getTranslation("papers.comment.own"),
                    () -> act(
                            () -> papers.withdrawComment(SignedIn.actor(), number, comment.id()), "papers.withdrawn")));
        }
        return item;
    }

    private void act(Runnable act, String done) {
        outcome.instead(act, getTranslation(done));
        changed.run();
    }
}
