package org.chancery.features.appointments.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.appointments.AppointmentService.CaseVisit;
import org.chancery.features.appointments.AppointmentService.Visit;

/** The section of a case page that shows where to go, and the booked time or a link to book one. */
class CaseVisitPanel extends Section implements ConsoleModule.CasePanel {

    private final transient VisitContext context;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div body = new Div();
    private transient Optional<CaseVisit> shown = Optional.empty();
    private String caseNumber = "";

    CaseVisitPanel(VisitContext context) {
        this.context = context;
        addClassNames("visit-box", "case-visit");
        add(new H2(getTranslation("visits.case.title")), feedback, body);
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Optional<CaseVisit> offer = current && summary.ended().isEmpty()
                ? context.service()
                        .findForCase(CurrentUser.actor(), summary.number())
                        .filter(found -> found.canBook() || found.visit().isPresent())
                : Optional.empty();
        if (offer.equals(shown) && summary.number().equals(caseNumber)) {
            return;
        }
        shown = offer;
        caseNumber = summary.number();
        setVisible(offer.isPresent());
        body.removeAll();
        offer.ifPresent(found -> draw(found, () -> show(summary, true)));
    }

    private void draw(CaseVisit offer, Runnable refresh) {
        VisitFormatter format = context.formatter(getLocale());
        offer.visit().ifPresent(visit -> {
            body.add(
                    visit.upcoming()
                            ? format.describe(visit)
                            : new Paragraph(
                                    getTranslation("visits.case.last", format.when(visit), format.state(visit))));
            if (offer.own()) {
                body.add(new VisitActionBar(context, visit, feedback, refresh));
            }
        });
        if (offer.canBook()) {
            body.add(
                    new Paragraph(getTranslation(offer.required() ? "visits.case.required" : "visits.case.optional")),
                    new H3(format.name(offer.office())),
                    format.describe(offer.office()),
                    Widgets.box(
                            "visit-actions",
                            Widgets.styled(
                                    BookVisitView.linkFor("case", caseNumber, getTranslation("visits.book")),
                                    "primary")));
        }
    }

    @Override
    public boolean asksForAction() {
        return shown.filter(offer -> offer.canBook()
                        || offer.own() && offer.visit().filter(Visit::upcoming).isPresent())
                .isPresent();
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }
}
