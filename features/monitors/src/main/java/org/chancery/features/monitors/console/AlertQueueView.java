package org.chancery.features.monitors.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.AlertService.State;

/** Lists the alerts of the user's departments. The URL holds the {@code state} and the {@code page}. */
@Route(AlertQueueView.ROUTE)
@RolesAllowed({"CLERK", "SUPERVISOR", "AUDITOR"})
public class AlertQueueView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = "alerts";

    private static final List<State> FILTERS = List.of(State.RAISED, State.ACKNOWLEDGED, State.CLEARED);

    private final transient AlertContext context;
    private final Nav filters = Widgets.styled(new Nav(), "chips");
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div results = new Div();
    private State state = State.RAISED;
    private int page;
    private transient List<Alert> shown = List.of();

    AlertQueueView(AlertContext context, UiChangeBroadcaster live) {
        super("monitors.title");
        this.context = context;
        addClassName("wide");
        filters.setAriaLabel(t("monitors.filter"));
        add(new H1(t("monitors.title")), Widgets.lead(t("monitors.lead")), filters, feedback, results);
        if (CurrentUser.actor().hasAnyRole(Role.CLERK, Role.SUPERVISOR)) {
            add(Widgets.box("links", new ActionButton("repeat-daily", t("monitors.repeat"), this::repeatDailyPasses)));
        }
        live.subscribe(results, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters query = event.getLocation().getQueryParameters();
        String wanted = query.getSingleParameter("state").orElse("");
        state = FILTERS.stream()
                .filter(one -> one.name().equals(wanted))
                .findFirst()
                .orElse(State.RAISED);
        page = query.getSingleParameter("page")
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElse(0);
        filters.removeAll();
        for (State filter : FILTERS) {
            Anchor link = new Anchor(url(filter, 0), t("monitors.state." + filter));
            link.getElement().setAttribute("aria-current", String.valueOf(filter == state));
            filters.add(link);
        }
        feedback.removeAll();
        show(context.alerts().listQueue(CurrentUser.actor(), state, page));
    }

    private void refresh() {
        try {
            Optional.of(context.alerts().listQueue(CurrentUser.actor(), state, page))
                    .filter(alerts -> !alerts.equals(shown))
                    .ifPresent(this::show);
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private void show(List<Alert> alerts) {
        DataTable table = DataTable.translated(
                "monitors.state." + state,
                "monitors.rule",
                "monitors.priority",
                "monitors.subject",
                "monitors.raised",
                "monitors.assignee",
                "monitors.case");
        for (Alert alert : alerts) {
            AlertFormatter formatter = new AlertFormatter(context, alert);
            table.addRow(
                    formatter.link(),
                    formatter.priority(),
                    AlertFormatter.asEntered(text(formatter.subject())),
                    text(formatter.time(alert.raised())),
                    text(formatter.assignee()),
                    alert.caseNumber()
                            .<Component>map(number -> new Anchor("case/" + number, number))
                            .orElseGet(() -> text("")));
        }
        Div pager = Widgets.box("pager");
        if (page > 0) {
            pager.add(new Anchor(url(state, page - 1), t("monitors.previous")));
        }
        if (alerts.size() == AlertService.PAGE_SIZE) {
            pager.add(new Anchor(url(state, page + 1), t("monitors.next")));
        }
        shown = alerts;
        results.removeAll();
        results.add(alerts.isEmpty() ? Widgets.emptyState(t("monitors.empty." + state)) : table, pager);
    }

    private void repeatDailyPasses() {
        feedback.report(context.errors(), () -> {
            context.monitors().repeatDailyPasses(CurrentUser.actor());
            feedback.show(MessageBanner.done(t("monitors.repeated"), ""));
        });
    }

    private static String url(State state, int page) {
        return ROUTE + "?state=" + state + (page == 0 ? "" : "&page=" + page);
    }
}
