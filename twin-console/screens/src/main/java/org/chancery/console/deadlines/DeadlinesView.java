package org.chancery.console.deadlines;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.console.sla.SlaFormatter;
import org.chancery.console.sla.SlaPanelFactory;
import org.chancery.console.sla.SlaStatusTag;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.Page;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.Watchlist;
import org.chancery.engine.api.sla.SlaService.WatchlistEntry;

/**
 * Lists the at-risk, overdue and closed-late cases in a supervisor's departments. The list and page are in the URL;
 * rows are not refreshed until the view is reopened.
 */
@Route("deadlines")
@RolesAllowed("SUPERVISOR")
public class DeadlinesView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final int PAGE_SIZE = 25;

    private final transient SlaPanelFactory slaPanels;
    private final transient Clock clock;
    private final Nav tabs = Widgets.styled(new Nav(), "watch-tabs");
    private final Div list = new Div();
    private Watchlist category = Watchlist.AT_RISK;
    private int page;

    public DeadlinesView(SlaPanelFactory slaPanels, ShardRegistry shards, UiChangeBroadcaster live, Clock clock) {
        super("deadlines.title");
        this.slaPanels = slaPanels;
        this.clock = clock;
        addClassNames("wide", "deadlines");
        tabs.setAriaLabel(t("deadlines.lists"));
        add(new H1(t("deadlines.title")), tabs, new UnavailableShardsBanner(shards, live), list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        String requested = parameters.getSingleParameter("list").orElse("");
        category = Arrays.stream(Watchlist.values())
                .filter(one -> parameterValue(one).equals(requested))
                .findFirst()
                .orElse(Watchlist.AT_RISK);
        page = parameters
                .getSingleParameter("page")
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElse(0);
        show();
    }

    private void show() {
        Map<Watchlist, Page> lists = new EnumMap<>(Watchlist.class);
        tabs.removeAll();
        for (Watchlist one : Watchlist.values()) {
            int rows = one == category ? PAGE_SIZE : 0;
            lists.put(one, slaPanels.slaService().list(CurrentUser.actor(), one, page * rows, rows));
            tabs.add(tab(one, lists.get(one).total()));
        }
        Page shown = lists.get(category);
        Paragraph about = Widgets.muted(t("deadlines.about." + category) + " "
                + t("deadlines.as-of", slaPanels.time().dateTime(clock.instant(), getLocale())));
        list.removeAll();
        list.add(about, shown.cases().isEmpty() ? emptyState(shown) : table(shown), pager(shown));
    }

    private RouterLink tab(Watchlist one, int total) {
        String count = total + (total == SlaService.MAX_RESULTS ? "+" : "");
        RouterLink tab = link(t("deadlines.tab", t("deadlines.list." + one), count), one, 0);
        tab.getElement().setAttribute("data-icon", one == Watchlist.AT_RISK ? "warning" : "late");
        if (one == category) {
            tab.getElement().setAttribute("aria-current", "page");
        }
        return tab;
    }

    private Div emptyState(Page shown) {
        return Widgets.emptyState(t(shown.total() == 0 ? "deadlines.none." + category : "deadlines.beyond"));
    }

    private DataTable table(Page shown) {
        SlaFormatter formatter = slaPanels.formatter(getLocale());
        DataTable rows = new DataTable(
                t("deadlines.list." + category),
                List.of(
                        t("case.number"),
                        t("case.subject"),
                        t("deadlines.standing"),
                        t("clock.promised"),
                        t("clock.statutory"),
                        t(category == Watchlist.CLOSED_LATE ? "deadlines.closed" : "deadlines.escalated")));
        for (WatchlistEntry one : shown.cases()) {
            String number = one.summary().number();
            RouterLink link = Widgets.styled(new RouterLink(number, CaseView.class, number), "case-number");
            SlaStatus status = one.status();
            rows.addRow(
                    link,
                    text(CaseWording.current().title(one.summary(), getLocale())),
                    new SlaStatusTag(status, formatter),
                    text(formatTime(status.promised())),
                    text(formatTime(status.statutory())),
                    text(category == Watchlist.CLOSED_LATE ? formatTime(one.since()) : lastEscalation(status)));
        }
        return rows;
    }

    private String lastEscalation(SlaStatus status) {
        return status.escalated().values().stream()
                .max(Comparator.naturalOrder())
                .map(this::formatTime)
                .orElse("–");
    }

    private String formatTime(Instant at) {
        return slaPanels.time().dateTime(at, getLocale());
    }

    private Div pager(Page shown) {
        Div pager = Widgets.box("pager");
        if (page > 0) {
            pager.add(link(
                    t("deadlines.previous"), category, Math.min(page - 1, Math.max(0, shown.total() - 1) / PAGE_SIZE)));
        }
        if ((page + 1) * PAGE_SIZE < shown.total()) {
            pager.add(link(t("deadlines.next"), category, page + 1));
        }
        return pager;
    }

    private static RouterLink link(String text, Watchlist category, int page) {
        RouterLink link = new RouterLink(text, DeadlinesView.class);
        link.setQueryParameters(QueryParameters.simple(
                page == 0
                        ? Map.of("list", parameterValue(category))
                        : Map.of("list", parameterValue(category), "page", String.valueOf(page))));
        return link;
    }

    private static String parameterValue(Watchlist category) {
        return category.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
