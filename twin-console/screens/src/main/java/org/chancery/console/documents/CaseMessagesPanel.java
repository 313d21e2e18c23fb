package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.TabPanel;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.task.StandardActionService.Correspondence;

/** The tab with the messages between the applicant and the office. It is hidden if the user has none and can send none. */
class CaseMessagesPanel extends Div {
    private static final String TAB = "messages";
    private static final String ALL_OFFICES = "*";

    private final transient DocumentPanelFactory context;
    private final String number;
    private final TabPanel tabs;
    private final Div list = new Div();
    private final ActionFeedback feedback;
    private final SimpleForm form;
    private final Div recipientChoice = new Div();
    private transient Optional<LabelledField> recipient = Optional.empty();
    private transient List<String> offices = List.of();
    private transient List<Comment> shown;

    CaseMessagesPanel(DocumentPanelFactory context, String number, TabPanel tabs) {
        this.context = context;
        this.number = number;
        this.tabs = tabs;
        addClassNames("folder", "comments");
        feedback = new ActionFeedback(context.errors);
        form = new SimpleForm(context.errors);
        form.add(recipientChoice);
        String key = CurrentUser.actor().hasRole(Actor.Role.APPLICANT) ? "messages.to-office" : "messages.to-applicant";
        LabelledField text = form.addField(
                "text",
                StandardActionPanel.textField("message-text", getTranslation(key), getTranslation(key + ".hint")));
        form.onSubmit(getTranslation("messages.send"), () -> {
            String office = recipient
                    .map(field -> StandardActionPanel.required("office", field))
                    .filter(chosen -> !chosen.equals(ALL_OFFICES))
                    .orElse("");
            context.standardActions()
                    .sendMessage(CurrentUser.actor(), number, office, StandardActionPanel.required("text", text));
            text.clear();
            feedback.run(this::refresh, getTranslation("messages.sent"));
        });
        add(list, feedback, form);
        tabs.addTab(TAB, this);
        tabs.setAvailable(TAB, false);
    }

    void refresh() {
        Correspondence now = context.standardActions().correspondence(CurrentUser.actor(), number);
        tabs.setAvailable(TAB, now.canSendMessage() || !now.messages().isEmpty());
        tabs.setCount(TAB, now.messages().size());
        form.setVisible(now.canSendMessage());
        if (now.messages().equals(shown)) {
            return;
        }
        shown = now.messages();
        offerRecipients();
        list.removeAll();
        list.add(shown.isEmpty() ? new Paragraph(getTranslation("messages.none")) : context.commentList(shown));
        if (shown.stream().anyMatch(Comment::unread)) {
            list.add(new ActionButton(
                            getTranslation("papers.mention.read"),
                            () -> feedback.runAndFocus(
                                    () -> {
                                        context.documentService().markMentionsRead(CurrentUser.actor(), number);
                                        refresh();
                                    },
                                    getTranslation("papers.mention.done")))
                    .plain());
        }
    }

    /** Selects nobody if several offices have written, so that a later message cannot redirect a reply. */
    private void offerRecipients() {
        List<String> now = shown.stream()
                .filter(message -> message.by().isEmpty()) // only the applicant's copies lack their author
                .map(Comment::organisation)
                .distinct()
                .toList();
        if (now.equals(offices)) {
            return;
        }
        offices = now;
        LabelledField field = LabelledField.select(
                "message-office",
                getTranslation("messages.recipient"),
                getTranslation("messages.recipient.choose"),
                Stream.concat(now.stream(), Stream.of(ALL_OFFICES)).toList(),
                office -> office.equals(ALL_OFFICES)
                        ? getTranslation("messages.recipient.all")
                        : context.officeName(office, getLocale()));
        field.setValue(now.size() == 1 ? now.getFirst() : "");
        recipient = Optional.of(form.addField("office", field));
        recipientChoice.removeAll();
        recipientChoice.add(field);
    }
}
