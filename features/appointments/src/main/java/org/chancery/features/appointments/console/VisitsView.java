package org.chancery.features.appointments.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.features.appointments.AppointmentService.Visit;
import org.chancery.features.appointments.Office;

/** Lists the user's visits, and the offices at which they can book one. */
@Route(VisitsView.PATH)
@RolesAllowed("APPLICANT")
public final class VisitsView extends AbstractConsoleView {

    static final String PATH = "visits";

    private final transient VisitContext context;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    VisitsView(VisitContext context) {
        super("visits.title");
        this.context = context;
        add(new H1(t("visits.title")), feedback, content);
        refresh();
    }

    private void refresh() {
        VisitFormatter format = context.formatter(getLocale());
        Map<Boolean, List<Visit>> byUpcoming = context.service().list(CurrentUser.actor()).stream()
                .collect(Collectors.partitioningBy(Visit::upcoming));
        content.removeAll();
        content.add(upcoming(byUpcoming.get(true), format), offices(format));
        if (!byUpcoming.get(false).isEmpty()) {
            DataTable past = DataTable.translated("visits.past", "visits.time", "visits.office", "visits.state");
            byUpcoming
                    .get(false)
                    .forEach(visit -> past.addRow(
                            text(format.when(visit)), text(format.name(visit.office())), text(format.state(visit))));
            content.add(new H2(t("visits.past")), past);
        }
    }

    private Section upcoming(List<Visit> visits, VisitFormatter format) {
        Section section = Widgets.styled(new Section(new H2(t("visits.upcoming"))), "upcoming-visits");
        for (Visit visit : visits) {
            KeyValueList facts = format.describe(visit);
            visit.caseNumber()
                    .ifPresent(number -> facts.addItem(t("case.number"), new Anchor("case/" + number, number)));
            section.add(Widgets.box("visit-box", facts, new VisitActionBar(context, visit, feedback, this::refresh)));
        }
        if (visits.isEmpty()) {
            section.add(Widgets.emptyState(t("visits.none")));
        }
        return section;
    }

    private Section offices(VisitFormatter format) {
        List<Office> offices = context.service().offices().stream()
                .filter(Office::counterVisits)
                .toList();
        Section section = new Section(
                new H2(t("visits.counter")),
                offices.isEmpty()
                        ? Widgets.emptyState(t("visits.no-offices"))
                        : Widgets.hint(t("visits.counter.hint")));
        for (Office office : offices) {
            Anchor book = BookVisitView.linkFor("office", office.id(), t("visits.choose"));
            book.setAriaLabel(t("visits.choose.at", format.name(office)));
            section.add(Widgets.box(
                    "visit-box",
                    new H3(format.name(office)),
                    format.describe(office),
                    Widgets.box("visit-actions", book)));
        }
        return section;
    }
}
