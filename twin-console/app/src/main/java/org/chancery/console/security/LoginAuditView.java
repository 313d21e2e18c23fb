package org.chancery.console.security;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Nav;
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
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.node.Engine;

/** Lists successful and failed logins, newest first. The user, the failure filter and the page are in the URL. */
@Route("sign-ins")
@RolesAllowed({"AUDITOR", "ADMINISTRATOR"})
public class LoginAuditView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final int PAGE_SIZE = 50;

    private final transient LoginService logins;
    private final transient LoginAuditBuffer journal;
    private final transient DisplayNameResolver people;
    private final transient ErrorMessages errors;
    private final transient LoginAuditCells cells;
    private final Div list = new Div();

    /** @param person empty for all users */
    private record Query(String person, boolean failures, int page) {

        static Query parse(QueryParameters parameters) {
            return new Query(
                    parameters.getSingleParameter("person").orElse(""),
                    parameters.getSingleParameter("failures").isPresent(),
                    parameters
                            .getSingleParameter("page")
                            .filter(text -> text.matches("\\d{1,6}"))
                            .map(Integer::parseInt)
                            .orElse(0));
        }

        RouterLink link(String text) {
            Map<String, String> parameters = new TreeMap<>(
                    Map.of("person", person, "failures", failures ? "only" : "", "page", page > 0 ? "" + page : ""));
            parameters.values().removeIf(String::isEmpty);
            RouterLink link = new RouterLink(text, LoginAuditView.class);
            link.setQueryParameters(QueryParameters.simple(parameters));
            return link;
        }
    }

    public LoginAuditView(
            Engine engine,
            LoginAuditBuffer journal,
            DisplayNameResolver people,
            ErrorMessages errors,
            DateTimeFormats time) {
        super("logins.title");
        this.logins = engine.logins();
        this.journal = journal;
        this.people = people;
        this.errors = errors;
        this.cells = new LoginAuditCells(this, getLocale(), time);
        addClassName("wide");
        add(new H1(t("logins.title")), Widgets.lead(t("logins.lead")), list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Query query = Query.parse(event.getLocation().getQueryParameters());
        list.removeAll();
        if (journal.pendingCount() > 0) {
            list.add(MessageBanner.note(t("logins.waiting", journal.pendingCount()), t("logins.waiting.text")));
        }
        try {
            list.add(filters(query));
            show(query);
        } catch (EngineException error) {
            list.add(errors.banner(error, getLocale()));
        }
    }

    private Nav filters(Query query) {
        Nav filters = Widgets.styled(new Nav(), "filters");
        filters.setAriaLabel(t("logins.filters"));
        for (boolean failures : List.of(false, true)) {
            RouterLink link =
                    new Query(query.person(), failures, 0).link(t(failures ? "logins.failures" : "logins.all"));
            if (failures == query.failures()) {
                link.getElement().setAttribute("aria-current", "true");
            }
            filters.add(link);
        }
        if (!query.person().isEmpty()) {
            filters.add(new Query("", query.failures(), 0).link(t("logins.everybody", name(query.person()))));
        }
        return filters;
    }

    private void show(Query query) {
        Optional<String> person = Optional.of(query.person()).filter(one -> !one.isEmpty());
        // fetch one extra row to detect a next page
        List<LoginService.NodeEntry> found =
                logins.entries(CurrentUser.actor(), person, query.failures(), query.page() * PAGE_SIZE, PAGE_SIZE + 1);
        if (found.isEmpty()) {
            list.add(Widgets.emptyState(t("logins.none")));
            return;
        }
        list.add(table(found.stream().limit(PAGE_SIZE).toList(), query), pager(query, found.size() > PAGE_SIZE));
    }

    private DataTable table(List<LoginService.NodeEntry> found, Query query) {
        List<String> headers = new ArrayList<>(cells.headers());
        headers.add(1, t("logins.who"));
        headers.add(t("logins.node"));
        DataTable rows = new DataTable(t("logins.title"), headers);
        Map<String, String> names = new HashMap<>();
        for (LoginService.NodeEntry login : found) {
            String person = login.entry().person();
            List<Component> row = new ArrayList<>(cells.of(login.entry()));
            row.add(
                    1,
                    person.isEmpty()
                            ? text(t("logins.unknown-account"))
                            : new Query(person, query.failures(), 0).link(names.computeIfAbsent(person, this::name)));
            row.add(new Code(login.node()));
            rows.addRow(row.toArray(Component[]::new));
        }
        return rows;
    }

    private String name(String person) {
        return people.name(person, getLocale()).orElseGet(() -> t(people.placeholderKey(person)));
    }

    private Div pager(Query query, boolean more) {
        Div pager = Widgets.box("pager");
        if (query.page() > 0) {
            pager.add(new Query(query.person(), query.failures(), query.page() - 1).link(t("logins.newer")));
        }
        if (more) {
            pager.add(new Query(query.person(), query.failures(), query.page() + 1).link(t("logins.older")));
        }
        return pager;
    }
}
