package org.chancery.features.voting.console;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Election;

/** Lets a polling clerk record, and a checker confirm, who has voted on paper. It never shows who voted online. */
class PaperVotersPanel extends Section {

    private final transient VotingScreenContext context;
    private final String election;
    private final Paragraph count = new Paragraph();
    private final FeedbackArea feedback = new FeedbackArea();

    PaperVotersPanel(VotingScreenContext context, Election election) {
        this.context = context;
        this.election = election.id();
        showCount(election);
        String prefix = election.terms().isChecker(CurrentUser.actor()) ? "paper.check." : "paper.";
        add(
                new H2(getTranslation(prefix + "title")),
                new Paragraph(getTranslation(prefix + "text")),
                count,
                feedback,
                createForm("paper-voters", prefix + "record", true),
                new DisclosurePanel(
                        "paper-correct",
                        getTranslation("paper.correct"),
                        createForm("paper-mistakes", "paper.remove", false)));
    }

    private void showCount(Election current) {
        count.setText(getTranslation("paper.count", current.paperVoters(), current.confirmedVoters()));
    }

    private SimpleForm createForm(String id, String buttonKey, boolean voted) {
        SimpleForm form = new SimpleForm(context.errors());
        LabelledField field = form.addField(
                "identifiers",
                LabelledField.textArea(
                        id,
                        getTranslation("paper.identifiers"),
                        getTranslation("paper.identifiers.hint", ElectionService.MAX_PAPER_BATCH)));
        return form.onSubmit(getTranslation(buttonKey), () -> {
            feedback.removeAll();
            List<String> identifiers = field.value().strip().lines().toList();
            context.elections().recordPaperVoters(CurrentUser.actor(), election, identifiers, voted);
            field.clear();
            showCount(context.elections().get(election));
            feedback.show(MessageBanner.done(getTranslation("paper.saved"), count.getText()));
        });
    }
}
