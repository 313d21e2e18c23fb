package org.chancery.demo.office;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.ledger.LedgerException;

/** Lets anyone make this node's organisation lie to the others, and says what came of it. */
final class DemoLieControl extends Div {

    private final FeedbackArea feedback = new FeedbackArea();

    DemoLieControl(DemoConsortium consortium) {
        addClassName("demo-clock");
        NativeButton lie = new NativeButton(getTranslation("demo.lie.now"), _ -> lie(consortium));
        NativeDetails details = new NativeDetails(
                getTranslation("demo.lie"),
                Widgets.box(
                        "demo-clock-panel",
                        new Paragraph(getTranslation("demo.lie.text")),
                        feedback,
                        Widgets.styled(lie, "action")));
        details.getSummary().addClassName("bare");
        add(details);
    }

    private void lie(DemoConsortium consortium) {
        try {
            feedback.show(consortium
                    .lie()
                    .map(violation -> MessageBanner.done(
                            getTranslation("demo.lie.rejected"),
                            getTranslation("ledger.rule." + violation.rule()),
                            new Anchor("ledger", getTranslation("ledger.rejected"))))
                    .orElseGet(() ->
                            MessageBanner.note(getTranslation("demo.lie.failed"), getTranslation("demo.lie.early"))));
        } catch (LedgerException excluded) {
            feedback.show(MessageBanner.note(getTranslation("demo.lie.failed"), getTranslation("demo.lie.excluded")));
        }
    }
}
