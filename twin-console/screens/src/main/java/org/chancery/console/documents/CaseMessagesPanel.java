package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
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

    private final transient DocumentPanelFactory context;
    private final String number;
    private final TabPanel tabs;
    private final Div list = new Div();
    private final ActionFeedback feedback;
    private final SimpleForm form;
    private transient List<Comment> shown;

    CaseMessagesPanel(DocumentPanelFactory context, String number, TabPanel tabs) {
        this.context = context;
        this.number = number;
        this.tabs = tabs;
        addClassNames("folder", "comments");
        feedback = new ActionFeedback(context.errors);
        form = new SimpleForm(context.errors);
        String key = CurrentUser.actor().hasRole(Actor.Role.APPLICANT) ? "messages.to-office" : "messages.to-applicant";
        LabelledField text = form.addField(
                "text",
                StandardActionPanel.textField("message-text", getTranslation(key), getTranslation(key + ".hint")));
        form.onSubmit(getTranslation("messages.send"), () -> {
            context.standardActions()
                    .sendMessage(CurrentUser.actor(), number, StandardActionPanel.required("text", text));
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
}
