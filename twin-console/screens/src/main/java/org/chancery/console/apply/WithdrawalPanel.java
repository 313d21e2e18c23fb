package org.chancery.console.apply;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;

/** Lets the applicant withdraw, after saying what that means. It is offered only while the engine would accept it. */
class WithdrawalPanel extends Div implements ConsoleModule.CasePanel {

    private final transient CaseService cases;
    private final DisclosurePanel confirmation;
    private final FeedbackArea feedback = new FeedbackArea();
    private String number = "";

    WithdrawalPanel(CaseService cases, ErrorMessages errors) {
        this.cases = cases;
        confirmation = new DisclosurePanel(
                "withdraw",
                getTranslation("withdraw.title"),
                new Paragraph(getTranslation("withdraw.effect")),
                new Paragraph(getTranslation("withdraw.final")),
                Widgets.box(
                        "links",
                        new ActionButton(
                                "withdraw-confirm",
                                getTranslation("withdraw.confirm"),
                                () -> feedback.report(errors, this::withdraw)),
                        new ActionButton("withdraw-keep", getTranslation("withdraw.keep"), this::close).plain()));
        add(feedback, confirmation);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        if (!summary.number().equals(number)) {
            number = summary.number();
            feedback.removeAll();
            confirmation.setOpen(false);
        }
        confirmation.setVisible(current && cases.canWithdraw(CurrentUser.actor(), number));
    }

    private void close() {
        confirmation.setOpen(false);
        confirmation.getSummary().getElement().callJsFunction("focus");
    }

    private void withdraw() {
        cases.withdraw(CurrentUser.actor(), number);
        UI.getCurrent().navigate(CaseView.class, number);
        // The button is gone, so move the focus and the view to the outcome.
        UI.getCurrent().getPage().executeJs("""
                const outcome = document.querySelector('.case-outcome');
                outcome.tabIndex = -1;
                outcome.focus();
                outcome.scrollIntoView({ block: 'center' });""");
    }
}
