package org.chancery.features.appointments.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.features.appointments.AppointmentService;
import org.chancery.features.appointments.AppointmentService.CaseVisit;
import org.chancery.features.appointments.AppointmentService.Visit;
import org.chancery.features.appointments.Office;

/** Lets the user choose a slot. One parameter says what for: {@code office}, {@code case}, or {@code move} for a visit. */
@Route(BookVisitView.PATH)
@RolesAllowed("APPLICANT")
public final class BookVisitView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String PATH = "visits/book";

    /**
     * @param current the visit that is being moved
     * @param save books the slot, and returns the visit's id
     */
    private record Request(Office office, Optional<Visit> current, Function<Instant, String> save) {}

    private final transient VisitContext context;
    private final transient AppointmentService service;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();
    private final Div picker = new Div();
    private transient Optional<Instant> chosen = Optional.empty();
    private String shownDay = "";

    BookVisitView(VisitContext context) {
        super("visits.book");
        this.context = context;
        service = context.service();
    }

    static Anchor linkFor(String parameter, String value, String text) {
        return Widgets.styled(new Anchor(PATH + "?" + parameter + "=" + value, text), "action");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Optional<Request> request = findRequest(event.getLocation().getQueryParameters());
        String title = t(request.flatMap(Request::current).isPresent() ? "visits.move" : "visits.book");
        setPageTitle(title);
        removeAll();
        feedback.removeAll();
        content.removeAll();
        add(Widgets.styled(new Anchor(VisitsView.PATH, t("visits.title")), "back"), new H1(title), feedback, content);
        event.getLocation().getQueryParameters().getSingleParameter("office").ifPresent(this::suggestApplyingFirst);
        request.ifPresentOrElse(this::showForm, () -> content.add(Widgets.emptyState(t("visits.nothing-to-book"))));
    }

    /** A visit without a case starts no service, so someone who needs one would come in vain. */
    private void suggestApplyingFirst(String office) {
        Component[] links = context.engine().models().services().stream()
                .filter(offered -> service.officesOf(offered.key()).stream()
                        .anyMatch(named -> named.id().equals(office)))
                .map(offered -> new Paragraph(PortalPaths.link(
                        PortalPaths.HOME + "/" + offered.key(),
                        ModelTextCache.localize(offered.titles(), getLocale()))))
                .toArray(Component[]::new);
        if (links.length > 0) {
            content.add(MessageBanner.note(t("visits.apply-first"), t("visits.apply-first.text"), links));
        }
    }

    private Optional<Request> findRequest(QueryParameters query) {
        Optional<Request> move = query.getSingleParameter("move")
                .flatMap(this::findVisit)
                .filter(Visit::changeable)
                .map(visit -> new Request(visit.office(), Optional.of(visit), start -> {
                    service.move(CurrentUser.actor(), visit.id(), start);
                    return visit.id();
                }));
        Optional<Request> forCase = query.getSingleParameter("case")
                .flatMap(number -> service.findForCase(CurrentUser.actor(), number)
                        .filter(CaseVisit::canBook)
                        .map(offer -> new Request(
                                offer.office(),
                                Optional.empty(),
                                start -> service.bookForCase(CurrentUser.actor(), number, start))));
        Optional<Request> atCounter = service.offices().stream()
                .filter(office ->
                        office.counterVisits() && query.getParameters("office").contains(office.id()))
                .findFirst()
                .map(office -> new Request(
                        office, Optional.empty(), start -> service.book(CurrentUser.actor(), office.id(), start)));
        return move.or(() -> forCase).or(() -> atCounter);
    }

    private Optional<Visit> findVisit(String id) {
        return service.list(CurrentUser.actor()).stream()
                .filter(visit -> visit.id().equals(id))
                .findFirst();
    }

    private void showForm(Request request) {
        VisitFormatter format = context.formatter(getLocale());
        content.add(new H2(format.name(request.office())), format.describe(request.office()));
        request.current().ifPresent(visit -> content.add(new Paragraph(t("visits.move.hint", format.when(visit)))));
        content.add(picker);
        showDays(request);
    }

    private void showDays(Request request) {
        DateTimeFormats time = context.time();
        Map<String, List<Instant>> byDay = service
                .freeSlots(CurrentUser.actor(), request.office().id())
                .stream()
                .collect(Collectors.groupingBy(
                        start -> time.toLocalDate(start).toString(), TreeMap::new, Collectors.toList()));
        picker.removeAll();
        if (byDay.isEmpty()) {
            picker.add(Widgets.emptyState(t("visits.full", request.office().phone())));
            return;
        }
        Map<String, String> labels = new TreeMap<>();
        byDay.forEach((day, slots) -> labels.put(day, time.longDate(slots.getFirst(), getLocale())));
        HtmlSelect days = labels.containsKey(shownDay) ? new HtmlSelect(labels, shownDay) : new HtmlSelect(labels);
        days.setId("visit-day");
        NativeLabel label = new NativeLabel(t("visits.day"));
        label.setFor(days);
        Div times = new Div();
        Runnable showDay = () -> {
            shownDay = days.value();
            times.getElement().removeAllChildren().appendChild(times(byDay.get(shownDay)));
        };
        days.getElement().addPropertyChangeListener("value", change -> showDay.run());
        showDay.run();
        picker.add(
                Widgets.box("ground-field", label, days),
                times,
                new ActionButton("visit-save", t("visits.save"), () -> save(request)).primary());
    }

    private Element times(List<Instant> slots) {
        chosen = Optional.empty();
        Element group = new Element("fieldset").setAttribute("class", "visit-times");
        group.appendChild(new Element("legend").setText(t("visits.time")));
        for (Instant start : slots) {
            Element radio = new Element("input").setAttribute("type", "radio").setAttribute("name", "visit-time");
            radio.addEventListener("change", change -> chosen = Optional.of(start));
            group.appendChild(new Element("label")
                    .appendChild(radio, Element.createText(context.time().timeOfDay(start))));
        }
        return group;
    }

    private void save(Request request) {
        if (chosen.isEmpty()) {
            feedback.show(MessageBanner.problem(t("visits.no-time"), t("visits.no-time.text")));
            return;
        }
        try {
            String id = request.save().apply(chosen.get());
            content.removeAll();
            feedback.show(MessageBanner.done(
                    t(request.current().isPresent() ? "visits.moved" : "visits.booked"), t("visits.booked.text")));
            findVisit(id).ifPresent(this::showConfirmation);
        } catch (EngineException refused) {
            feedback.show(context.errors().banner(refused, getLocale()));
            if (refused instanceof NotPermitted) {
                showDays(request);
            }
        }
    }

    private void showConfirmation(Visit visit) {
        content.add(context.formatter(getLocale()).describe(visit));
        visit.caseNumber()
                .ifPresent(number -> content.add(new Paragraph(new Anchor("case/" + number, t("visits.to-case")))));
    }
}
