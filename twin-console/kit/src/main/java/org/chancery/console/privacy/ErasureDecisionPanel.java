package org.chancery.console.privacy;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ApprovalBar;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.erasure.ErasureService.Progress;
import org.chancery.engine.api.erasure.ErasureService.State;

/** Shows an erasure's subject and status, and lets the data officer decide on it if permitted. */
public class ErasureDecisionPanel extends Section {

    private final transient ErrorMessages errors;
    private final transient Progress erasure;
    protected final Div feedback = new Div();

    public ErasureDecisionPanel(
            ErasureService erasures, ErrorMessages errors, ErasureFormatter formatter, ErasureService.Erasure erasure) {
        this(errors, erasure);
        Actor actor = CurrentUser.actor();
        add(new H2(getTranslation("erasures.one", erasure.caseNumber())), feedback);
        erasures.dataSubjects(actor, erasure.caseNumber()).stream()
                .filter(person ->
                        person.id().equals(erasure.person()) || erasure.keys().contains(person.id()))
                .forEach(person -> add(formatter.describePerson(person, getLocale())));
        add(formatter.details(erasure, getLocale()));
        if (erasure.state() == State.REQUESTED) {
            add(
                    new AffectedDocumentsPanel(
                            erasures.affectedDocuments(actor, erasure.caseNumber(), erasure.person()), formatter),
                    decisionControls(
                            getTranslation("erasures.final.text"),
                            () -> erasures.confirm(actor, erasure.id()),
                            () -> erasures.decline(actor, erasure.id())));
        }
    }

    protected ErasureDecisionPanel(ErrorMessages errors, Progress erasure) {
        this.errors = errors;
        this.erasure = erasure;
        addClassName("erasure-decision");
    }

    public boolean isUpToDate(Progress other) {
        return erasure.equals(other);
    }

    protected final Div decisionControls(String warning, Runnable onConfirm, Runnable onDecline) {
        boolean ownRequest = erasure.requestedBy().equals(CurrentUser.actor().personId());
        NativeButton decline = new NativeButton(
                getTranslation(ownRequest ? "erasures.withdraw" : "erasures.decline"), click -> execute(onDecline));
        NativeButton confirm = new NativeButton(getTranslation("erasures.confirm"));
        confirm.addClassNames("action", "primary");
        confirm.addClickListener(click -> {
            confirm.setEnabled(false);
            execute(onConfirm);
            confirm.setEnabled(true);
        });
        Div bar = new ApprovalBar(ownRequest, getTranslation("erasures.second"), decline, confirm);
        return ownRequest ? bar : new Div(MessageBanner.note(getTranslation("erasures.final"), warning, bar));
    }

    private void execute(Runnable action) {
        errors.reportIn(feedback, () -> {
            action.run();
            ErasureLinks.navigate("id", erasure.id());
        });
    }
}
