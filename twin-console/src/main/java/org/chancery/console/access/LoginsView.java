package org.chancery.console.access;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;

/** Lists successful and failed logins, newest first. The user, the failure filter and the page are in the URL. */
@Route("sign-ins")
@RolesAllowed({"AUDITOR", "ADMINISTRATOR"})
public class LoginsView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;
    private static final int PAGE = 50;

    private final transient Logins logins;
    private final transient LoginJournal journal;
    private final transient People people;
    private final transient Refusals refusals;
    private final transient LoginCells cells;
    private final Div list = new Div();

    /** @param person empty for all users */
    private record Asked(String person, boolean failures, int page) {

        static Asked by(QueryParameters address) {
            return new Asked(
                    address.getSingleParameter("person").orElse(""),
                    address.getSingleParameter("failures").isPresent(),
                    address.getSingleParameter("page")
                            .filter(text -> text.matches("\\d{1,6}"))
                            .map(Integer::parseInt)
                            .orElse(0));
        }

        RouterLink link(String text) {
            Map<String, String> address = new TreeMap<>(
                    Map.of("person", person, "failures", failures ? "only" : "", "page", page > 0 ? "" + page : ""));
            address.values().removeIf(String::isEmpty);
            RouterLink link = new RouterLink(text, LoginsView.class);
            link.setQueryParameters(QueryParameters.simple(address));
            return link;
        }
    }

    public LoginsView(Engine engine, LoginJournal journal, People people, Refusals refusals, OfficeTime time) {
        super("logins.title");
        this.logins = engine.workplace().logins();
        this.journal = journal;
        this.people = people;
        this.refusals = refusals;
        this.cells = new LoginCells(this, getLocale(), time);
        addClassName("wide");
        Paragraph lead = new Paragraph(t("logins.lead"));
        lead.addClassName("lead");
        add(new H1(t("logins.title")), lead, list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Asked asked = Asked.by(event.getLocation().getQueryParameters());
        list.removeAll();
        if (journal.waiting() > 0) {
            list.add(new Notice(Notice.Kind.NOTE, t("logins.waiting", journal.waiting()), t("logins.waiting.text")));
        }
        try {
            list.add(filters(asked));
            show(asked);
        } catch (EngineException refusal) {
            list.add(refusals.notice(refusal, getLocale()));
        }
    }

    private Nav filters(Asked asked) {
        Nav filters = new Nav();
        filters.addClassName("filters");
        filters.setAriaLabel(t("logins.filters"));
        for (boolean failures : List.of(false, true)) {
            RouterLink link =
                    new Asked(asked.person(), failures, 0).link(t(failures ? "logins.failures" : "logins.all"));
            if (failures == asked.failures()) {
                link.getElement().setAttribute("aria-current", "true");
            }
            filters.add(link);
        }
        if (!asked.person().isEmpty()) {
            filters.add(new Asked("", asked.failures(), 0).link(t("logins.everybody", name(asked.person()))));
        }
        return filters;
    }

    private void show(Asked asked) {
        Optional<String> person = Optional.of(asked.person()).filter(one -> !one.isEmpty());
        // fetch one extra row to detect a next page
        List<Logins.Seen> found =
                logins.entries(SignedIn.actor(), person, asked.failures(), asked.page() * PAGE, PAGE + 1);
        if (found.isEmpty()) {
            Div empty = new Div(new Paragraph(t("logins.none")));
            empty.addClassName("empty");
            list.add(empty);
            return;
        }
        list.add(rows(found.stream().limit(PAGE).toList(), asked), pager(asked, found.size() > PAGE));
    }

    private Rows rows(List<Logins.Seen> found, Asked asked) {
        List<String> heads = new ArrayList<>(cells.heads());
        heads.add(1, t("logins.who"));
        heads.add(t("logins.node"));
        Rows rows = new Rows(t("logins.title"), heads);
        Map<String, String> names = new HashMap<>();
        for (Logins.Seen seen : found) {
            String person = seen.entry().person();
            List<Component> row = new ArrayList<>(cells.of(seen.entry()));
            row.add(
                    1,
                    person.isEmpty()
                            ? text(t("logins.unknown-account"))
                            : new Asked(person, asked.failures(), 0).link(names.computeIfAbsent(person, this::name)));
            row.add(new Code(seen.node()));
            rows.row(row.toArray(Component[]::new));
        }
        return rows;
    }

    private String name(String person) {
        return people.name(person, getLocale()).orElseGet(() -> t(people.unnamed(person)));
    }

    private Div pager(Asked asked, boolean more) {
        Div pager = new Div();
        pager.addClassName("pager");
        if (asked.page() > 0) {
            pager.add(new Asked(asked.person(), asked.failures(), asked.page() - 1).link(t("logins.newer")));
        }
        if (more) {
            pager.add(new Asked(asked.person(), asked.failures(), asked.page() + 1).link(t("logins.older")));
        }
        return pager;
    }
}
