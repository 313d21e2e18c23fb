package org.chancery.features.appointments.console;

import com.vaadin.flow.component.html.Div;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConfirmationBanner;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.features.appointments.AppointmentService.Visit;

/** Lets the visitor move or cancel a visit. */
class VisitActionBar extends Div {

    private final transient VisitContext context;
    private final transient Visit visit;

    /** @param refresh redraws the page after a cancellation */
    VisitActionBar(VisitContext context, Visit visit, FeedbackArea feedback, Runnable refresh) {
        this.context = context;
        this.visit = visit;
        addClassName("visit-actions");
        setVisible(visit.changeable());
        add(
                BookVisitView.linkFor("move", visit.id(), getTranslation("visits.move")),
                new ActionButton(getTranslation("visits.cancel"), () -> confirm(feedback, refresh)).plain());
    }

    private void confirm(FeedbackArea feedback, Runnable refresh) {
        Runnable cancel = () -> {
            context.service().cancel(CurrentUser.actor(), visit.id());
            feedback.show(MessageBanner.done(getTranslation("visits.cancelled"), ""));
            refresh.run();
        };
        feedback.show(new ConfirmationBanner(
                getTranslation("visits.cancel.question"),
                context.formatter(getLocale()).summary(visit),
                new ActionButton(getTranslation("visits.cancel.yes"), () -> feedback.report(context.errors(), cancel)),
                new ActionButton(getTranslation("visits.cancel.no"), feedback::removeAll).plain()));
    }
}
