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
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseView;
import org.chancery.console.clock.ClockPanels;
import org.chancery.console.clock.ClockTag;
import org.chancery.console.clock.ClockWords;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Page;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.Watch;
import org.chancery.engine.Deadlines.Watched;
import org.chancery.engine.Shards;

/**
 * Lists the at-risk, overdue and closed-late cases in a supervisor's departments. The list and page are in the URL;
 * rows are not refreshed until the view is reopened.
 */
@Route("deadlines")
@RolesAllowed("SUPERVISOR")
public class DeadlinesView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;
    private static final int PAGE = 25;

    private final transient ClockPanels clocks;
    private final transient Clock clock;
    private final Nav tabs = new Nav();
    private final Div list = new Div();
    private Watch watch = Watch.AT_RISK;
    private int page;

    public DeadlinesView(ClockPanels clocks, Shards shards, LiveChanges live, Clock clock) {
        super("deadlines.title");
        this.clocks = clocks;
        this.clock = clock;
        addClassNames("wide", "deadlines");
        tabs.addClassName("watch-tabs");
        tabs.setAriaLabel(t("deadlines.lists"));
        add(new H1(t("deadlines.title")), tabs, new ShardsLeftOut(shards, live), list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters address = event.getLocation().getQueryParameters();
        String wanted = address.getSingleParameter("list").orElse("");
        watch = Arrays.stream(Watch.values())
                .filter(one -> name(one).equals(wanted))
                .findFirst()
                .orElse(Watch.AT_RISK);
        page = address.getSingleParameter("page")
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElse(0);
        show();
    }

    private void show() {
        Map<Watch, Page> lists = new EnumMap<>(Watch.class);
        tabs.removeAll();
        for (Watch one : Watch.values()) {
            int rows = one == watch ? PAGE : 0;
            lists.put(one, clocks.deadlines().list(SignedIn.actor(), one, page * rows, rows));
            tabs.add(tab(one, lists.get(one).total()));
        }
        Page shown = lists.get(watch);
        Paragraph about = new Paragraph(t("deadlines.about." + watch) + " "
                + t("deadlines.as-of", clocks.time().minute(clock.instant(), getLocale())));
        about.addClassName("muted");
        list.removeAll();
        list.add(about, shown.cases().isEmpty() ? empty(shown) : rows(shown), pager(shown));
    }

    private RouterLink tab(Watch one, int total) {
        String count = total + (total == Deadlines.MOST ? "+" : "");
        RouterLink tab = to(t("deadlines.tab", t("deadlines.list." + one), count), one, 0);
        tab.getElement().setAttribute("data-icon", one == Watch.AT_RISK ? "warning" : "late");
        if (one == watch) {
            tab.getElement().setAttribute("aria-current", "page");
        }
        return tab;
    }

    private Div empty(Page shown) {
        Div empty = new Div(new Paragraph(t(shown.total() == 0 ? "deadlines.none." + watch : "deadlines.beyond")));
        empty.addClassName("empty");
        return empty;
    }

    private Rows rows(Page shown) {
        ClockWords words = clocks.words(getLocale());
        Rows rows = new Rows(
                t("deadlines.list." + watch),
                List.of(
                        t("case.number"),
                        t("case.subject"),
                        t("deadlines.standing"),
                        t("clock.promised"),
                        t("clock.statutory"),
                        t(watch == Watch.CLOSED_LATE ? "deadlines.closed" : "deadlines.escalated")));
        for (Watched one : shown.cases()) {
            String number = one.summary().number();
            RouterLink link = new RouterLink(number, CaseView.class, number);
            link.addClassName("case-number");
            Standing standing = one.standing();
            rows.row(
                    link,
                    text(one.summary().title().isEmpty() ? "–" : one.summary().title()),
                    new ClockTag(standing, words),
                    text(minute(standing.promised())),
                    text(minute(standing.statutory())),
                    text(watch == Watch.CLOSED_LATE ? minute(one.since()) : escalated(standing)));
        }
        return rows;
    }

    private String escalated(Standing standing) {
        return standing.escalated().values().stream()
                .max(Comparator.naturalOrder())
                .map(this::minute)
                .orElse("–");
    }

    private String minute(Instant at) {
        return clocks.time().minute(at, getLocale());
    }

    private Div pager(Page shown) {
        Div pager = new Div();
        pager.addClassName("pager");
        if (page > 0) {
            pager.add(to(t("deadlines.previous"), watch, Math.min(page - 1, Math.max(0, shown.total() - 1) / PAGE)));
        }
        if ((page + 1) * PAGE < shown.total()) {
            pager.add(to(t("deadlines.next"), watch, page + 1));
        }
        return pager;
    }

    private static RouterLink to(String text, Watch watch, int page) {
        RouterLink link = new RouterLink(text, DeadlinesView.class);
        link.setQueryParameters(QueryParameters.simple(
                page == 0 ? Map.of("list", name(watch)) : Map.of("list", name(watch), "page", String.valueOf(page))));
        return link;
    }

    private static String name(Watch watch) {
        return watch.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
