package org.chancery.console.cases;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.CaseStatusTag;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.NextActionFormatter;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;

/** Lists the cases that the user may see, newest first. The search text and page are in the URL. */
@Route("cases")
@PermitAll
public class CaseListView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final int PAGE_SIZE = 25;

    private final transient Engine engine;
    private final transient MessageBundles messages;
    private final transient ModelTextCache modelTexts;
    private final transient DateTimeFormats time;
    private final TextField search = new TextField();
    private final Div list = new Div();
    private final boolean applicant = CurrentUser.actor().hasRole(Role.APPLICANT);
    private String query = "";
    private int page;

    public CaseListView(
            Engine engine,
            ShardRegistry shards,
            MessageBundles messages,
            ModelTextCache modelTexts,
            DateTimeFormats time,
            ErrorMessages errors,
            UiChangeBroadcaster live,
            List<ConsoleModule> modules) {
        super(CurrentUser.actor().hasRole(Role.APPLICANT) ? "cases.mine" : "cases.title");
        this.engine = engine;
        this.messages = messages;
        this.modelTexts = modelTexts;
        this.time = time;
        addClassName("wide");
        search.setLabel(t(applicant ? "cases.search" : "cases.search.staff"));
        search.setClearButtonVisible(true);
        search.addKeyPressListener(Key.ENTER, pressed -> navigate(search.getValue(), 0));
        NativeButton go = new ActionButton(t("cases.search.go"), () -> navigate(search.getValue(), 0));
        Div bar = Widgets.box("search-bar", search, go);
        bar.getElement().setAttribute("data-key", "search");
        bar.getElement().setAttribute("role", "search");
        add(new H1(t(applicant ? "cases.mine" : "cases.title")), bar, new UnavailableShardsBanner(shards, live), list);
        if (applicant) {
            addComponentAtIndex(1, new ApplicationDraftList(engine, time, errors));
            EngineModules.withoutPending(modules).stream()
                    .flatMap(module -> module.applicantPanels().stream())
                    .forEach(panel -> addComponentAtIndex(indexOf(bar), panel));
        }
        live.subscribe(this, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        query = parameters.getSingleParameter("q").orElse("");
        page = parameters
                .getSingleParameter("page")
                .map(CaseListView::parsePage)
                .orElse(0);
        search.setValue(query);
        refresh();
    }

    private static int parsePage(String text) {
        return text.matches("\\d{1,6}") ? Integer.parseInt(text) : 0;
    }

    private void navigate(String searchText, int targetPage) {
        UI.getCurrent().navigate(CaseListView.class, queryParameters(searchText, targetPage));
    }

    private static QueryParameters queryParameters(String searchText, int targetPage) {
        return QueryParameters.simple(
                targetPage == 0
                        ? (searchText.isBlank() ? Map.of() : Map.of("q", searchText.strip()))
                        : Map.of("q", searchText.strip(), "page", String.valueOf(targetPage)));
    }

    private void refresh() {
        list.removeAll();
        // fetch one extra row to detect a next page
        List<CaseService.Summary> found =
                engine.cases().list(CurrentUser.actor(), query, page * PAGE_SIZE, PAGE_SIZE + 1);
        // An issued number is short, so it may also be part of other cases' numbers.
        List<CaseService.Summary> exact = applicant || page > 0 || query.isBlank()
                ? List.of()
                : engine.inboxes().searchCases(CurrentUser.actor(), query);
        if (found.isEmpty() && exact.isEmpty()) {
            list.add(emptyState());
            return;
        }
        DataTable rows = DataTable.translated(
                "cases.title", "case.number", "case.subject", "case.status", "case.started", "case.promised");
        Stream.concat(exact.stream(), found.stream().limit(PAGE_SIZE))
                .distinct()
                .forEach(summary -> addRow(rows, summary));
        list.add(rows, pager(found.size() > PAGE_SIZE));
    }

    private Div emptyState() {
        Div empty = new Div(new Paragraph(t(query.isBlank() ? "cases.none" : "cases.notfound", query)));
        if (query.isBlank() && applicant) {
            empty.add(Widgets.styled(PortalPaths.link(PortalPaths.HOME, t("cases.apply")), "action", "primary"));
        }
        empty.addClassName("empty");
        return empty;
    }

    private void addRow(DataTable rows, CaseService.Summary summary) {
        RouterLink number = new RouterLink(summary.number(), CaseView.class, summary.number());
        number.addClassName("case-number");
        List<NextAction> actions = applicant && summary.ended().isEmpty()
                ? engine.cases().nextActions(CurrentUser.actor(), summary.number())
                : List.of();
        Div status = new Div(new CaseStatusTag(summary).withActionNeeded(!actions.isEmpty()));
        actions.stream().limit(1).forEach(action -> status.add(new Div(describe(action))));
        Div subject = new Div(text(CaseWording.current().title(summary, getLocale())));
        if (applicant) {
            engine.cases()
                    .findPrincipal(CurrentUser.actor(), summary.number())
                    .ifPresent(principal -> subject.add(Widgets.muted(t("mandates.for", principal.name(getLocale())))));
        }
        rows.addRow(
                number,
                subject,
                status,
                text(time.dateTime(summary.started(), getLocale())),
                text(summary.promised()
                        .map(by -> time.longDate(by, getLocale()))
                        .orElse("–")));
    }

    private String describe(NextAction action) {
        String name = new NextActionFormatter(
                        messages, time, modelTexts.get(action.definitionId(), getLocale()), getLocale())
                .name(action);
        return action.due()
                .map(due -> t("next.due", name, time.dateTime(due, getLocale())))
                .orElse(name);
    }

    private Div pager(boolean more) {
        Div pager = Widgets.box("pager");
        if (page > 0) {
            pager.add(link("pager.previous", page - 1));
        }
        if (more) {
            pager.add(link("pager.next", page + 1));
        }
        return pager;
    }

    private RouterLink link(String key, int targetPage) {
        RouterLink link = new RouterLink(t(key), CaseListView.class);
        link.setQueryParameters(queryParameters(query, targetPage));
        return link;
    }
}
