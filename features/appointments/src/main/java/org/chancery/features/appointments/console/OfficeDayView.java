package org.chancery.features.appointments.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.features.appointments.AppointmentService.DayEntry;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.features.appointments.AppointmentService.Visit;
import org.chancery.features.appointments.Office;

/** Shows staff one day's visits at their department's offices. The parameter {@code day} defaults to today. */
@Route(OfficeDayView.PATH)
@RolesAllowed({"CLERK", "SUPERVISOR"})
public final class OfficeDayView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String PATH = "office-day";

    private final transient VisitContext context;
    private final transient DisplayNameResolver names;
    private final transient Clock clock;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div days = new Div();
    private final Div content = new Div();
    private LocalDate day;
    private transient Optional<Map<Office, List<DayEntry>>> shown = Optional.empty();

    OfficeDayView(VisitContext context, DisplayNameResolver names, Clock clock) {
        super("visits.day.title");
        this.context = context;
        this.names = names;
        this.clock = clock;
        day = today();
        addClassName("wide");
        add(new H1(t("visits.day.title")), days, feedback, content);
        context.live().subscribe(this, this::refresh);
        context.live().poll(Duration.ofMinutes(1), this, this::refresh); // a slot ends without a record
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        day = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("day")
                .flatMap(OfficeDayView::parseDay)
                .orElseGet(this::today);
        feedback.removeAll();
        days.removeAll();
        days.add(
                Widgets.lead(context.time()
                        .longDate(day.atStartOfDay(context.time().zone()).toInstant(), getLocale())),
                Widgets.box(
                        "links",
                        new Anchor(PATH + "?day=" + day.minusDays(1), t("visits.day.previous")),
                        new Anchor(PATH, t("visits.day.today")),
                        new Anchor(PATH + "?day=" + day.plusDays(1), t("visits.day.next"))));
        refresh();
    }

    private static Optional<LocalDate> parseDay(String text) {
        try {
            return Optional.of(text).filter(date -> date.matches("\\d{4}-.*")).map(LocalDate::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private LocalDate today() {
        return context.time().toLocalDate(clock.instant());
    }

    /** Redraws only after a change, so that the keyboard focus stays. */
    private void refresh() {
        Actor clerk = CurrentUser.actor();
        Map<Office, List<DayEntry>> visits = new LinkedHashMap<>();
        context.service().offices().stream()
                .filter(office -> clerk.worksIn(office.department()))
                .forEach(office -> visits.put(office, context.service().listDay(clerk, office.id(), day)));
        if (shown.equals(Optional.of(visits))) {
            return;
        }
        shown = Optional.of(visits);
        content.removeAll();
        days.setVisible(!visits.isEmpty());
        if (visits.isEmpty()) {
            content.add(Widgets.emptyState(t("visits.day.no-office")));
        }
        visits.forEach((office, entries) -> content.add(
                new H2(context.formatter(getLocale()).name(office)),
                entries.isEmpty() ? Widgets.emptyState(t("visits.day.none")) : table(entries)));
    }

    private DataTable table(List<DayEntry> entries) {
        DataTable table = DataTable.translated(
                "visits.day.title", "visits.time", "visits.code", "visits.visitor", "visits.purpose", "visits.state");
        for (DayEntry entry : entries) {
            Visit visit = entry.visit();
            Div state = Widgets.box(
                    "visit-actions", text(context.formatter(getLocale()).state(visit)));
            entry.outcomes().forEach(outcome -> state.add(markButton(visit, outcome)));
            table.addRow(
                    text(context.time().timeOfDay(visit.start())),
                    text(visit.code()),
                    entry.visitor().map(this::name).orElseGet(() -> text(t("visits.visitor.hidden"))),
                    visit.caseNumber()
                            .<Component>map(number -> new Anchor("case/" + number, number))
                            .orElseGet(() -> text(t("visits.purpose.counter"))),
                    state);
        }
        return table;
    }

    private Span name(String person) {
        Span name = text(names.name(person, getLocale()).orElseGet(() -> t(names.placeholderKey(person))));
        name.getElement().setAttribute("translate", "no");
        return name;
    }

    private ActionButton markButton(Visit visit, State outcome) {
        ActionButton button = new ActionButton(
                t("visits.mark." + outcome),
                () -> feedback.report(context.errors(), () -> {
                    context.service().mark(CurrentUser.actor(), visit.id(), outcome);
                    feedback.show(
                            MessageBanner.done(t("visits.marked", visit.code(), t("visits.state." + outcome)), ""));
                    refresh();
                }));
        button.setAriaLabel(button.getText() + " " + visit.code());
        return button;
    }
}
