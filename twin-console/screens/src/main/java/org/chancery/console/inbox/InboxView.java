package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlCheckbox;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.TabPanel;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.task.BulkTaskOperation;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.NextResult;

/** The open tasks, next to the selected task. The filter, order, page, selection and task are in the URL. */
@Route("inbox")
@RolesAllowed({"CLERK", "SUPERVISOR", "APPLICANT"})
public class InboxView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient Engine engine;
    private final transient InboxService inboxService;
    private final transient TaskPanelFactory panels;
    private final transient ErrorMessages errors;
    private final transient InboxFormatter formatter;
    private final boolean staff = isStaff();
    private final InboxToolbar toolbar;
    private final InboxTaskList list;
    private final CaseSearchResults cases;
    private final Div feedback = Widgets.box("inbox-said");
    private final Div detail = new Div();
    private final RouterLink back;
    private transient InboxLocation location = InboxLocation.DEFAULT;
    private transient FilterOptions choices;
    private String tab = "";

    public InboxView(
            Engine engine,
            ShardRegistry shards,
            MessageBundles texts,
            ModelTextCache models,
            DateTimeFormats time,
            DisplayNameResolver people,
            Clock clock,
            ErrorMessages errors,
            TaskPanelFactory panels,
            UiChangeBroadcaster live) {
        super(titleKey());
        this.engine = engine;
        this.inboxService = engine.inboxes();
        this.panels = panels;
        this.errors = errors;
        this.formatter = new InboxFormatter(texts, models, time, people, clock, getLocale());
        toolbar = new InboxToolbar(inboxService, formatter, errors, this::navigate);
        toolbar.setVisible(staff);
        list = new InboxTaskList(inboxService, formatter, panels, staff, new TaskListListener());
        cases = new CaseSearchResults(inboxService, formatter);
        back = location.link(t("inbox.back"));
        back.addClassName("back");
        back.getElement().setAttribute("data-key", "back");
        Div left = Widgets.styled(new Div(toolbar, list, cases), "inbox-list", "dense");
        Div right = Widgets.box("inbox-detail", detail);
        Div both = Widgets.box("master-detail", left, right);
        addClassNames("wide", "inbox");
        add(header(), new UnavailableShardsBanner(shards, live), feedback, both);
        addAttachListener(attached -> attached.getUI().getPage().addJavaScript("context://console/inbox.js"));
        live.subscribe(this, new ThrottledRefresh(live, this, this::refresh));
    }

    static boolean isStaff() {
        return CurrentUser.actor().hasAnyRole(Role.CLERK, Role.SUPERVISOR);
    }

    /** Applicants get a different title: they do not claim tasks from a pool. */
    private static String titleKey() {
        return isStaff() ? "inbox.title" : "nav.asked";
    }

    private Div header() {
        Div header = Widgets.box("inbox-head", new H1(t(titleKey())), back);
        if (staff) {
            ActionButton next = new ActionButton(t("inbox.next"), () -> {
                feedback.removeAll();
                openNextTask();
            });
            next.primary();
            next.setId("inbox-next");
            next.getElement().setAttribute("data-key", "next");
            NativeDetails order = new NativeDetails(t("inbox.next.order"), new Paragraph(t("inbox.next.order.text")));
            header.add(autoOpenCheckbox(), next, order);
        }
        return header;
    }

    private HtmlCheckbox autoOpenCheckbox() {
        HtmlCheckbox[] checkbox = new HtmlCheckbox[1];
        checkbox[0] = new HtmlCheckbox("opens-next", t("inbox.next.auto"), enabled -> {
            feedback.removeAll();
            if (!tryExecute(() -> inboxService.setAutoAdvance(CurrentUser.actor(), enabled))) {
                checkbox[0].setChecked(!enabled);
            }
        });
        checkbox[0].setChecked(inboxService.isAutoAdvance(CurrentUser.actor()));
        return checkbox[0];
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        InboxLocation requested = InboxLocation.of(event.getLocation().getQueryParameters());
        tab = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(TabPanel.PARAMETER)
                .orElse("");
        boolean sameList = choices != null && requested.hasSameList(location);
        boolean keepsSelection =
                location.isSelectionTooLarge() && requested.filter().equals(location.filter());
        // Opening or closing a task leaves the rows in place; requesting the same list again reloads it.
        boolean keepRows =
                sameList && !(requested.task().isEmpty() && location.task().isEmpty());
        location = keepsSelection ? requested.withSelection(location.selection()) : requested;
        feedback.removeAll();
        if (!keepRows) {
            reload();
        }
        showTask();
    }

    private void navigate(InboxLocation to) {
        UI.getCurrent().navigate(InboxView.class, to.toQueryParameters());
    }

    /** Replaces the URL in place, so that each selection change does not add a history entry. */
    private void replaceLocation(InboxLocation newLocation) {
        tab = newLocation.task().equals(location.task()) ? tab : "";
        location = newLocation;
        list.updateLocation(location);
        back.setQueryParameters(location.withTask("").toQueryParameters());
        QueryParameters query = location.toQueryParameters();
        Location url = new Location("inbox", tab.isEmpty() ? query : query.merging(TabPanel.PARAMETER, tab));
        getUI().ifPresent(ui -> ui.getPage().getHistory().replaceState(null, url));
    }

    private void reload() {
        choices = inboxService.filterOptions(CurrentUser.actor());
        location = list.load(location, choices.columns());
        cases.show(location.filter().search());
        if (staff) {
            toolbar.show(location, choices);
        }
    }

    private void refresh() {
        if (list.refresh()) { // leave the forms alone: the user may be typing
            choices = inboxService.filterOptions(CurrentUser.actor());
            location = list.load(location, choices.columns());
        }
        toolbar.refresh();
    }

    private void showTask() {
        list.updateLocation(location);
        back.setQueryParameters(location.withTask("").toQueryParameters());
        detail.removeAll();
        getElement().getClassList().set("has-task", !location.task().isEmpty());
        if (!location.task().isEmpty()) {
            detail.add(panels.create(location.task(), tab, new TaskPanelListener()));
        }
    }

    private void openNextTask() {
        tryExecute(() -> inboxService
                .claimNext(CurrentUser.actor(), location.filter(), location.task())
                .ifPresentOrElse(
                        this::open,
                        () -> feedback.add(MessageBanner.note(t("inbox.next.none"), t("inbox.next.none.text")))));
    }

    private void open(NextResult next) {
        replaceLocation(location.withTask(next.row().task().id()));
        refresh();
        showTask();
        MessageBanner explanation = MessageBanner.note(t("inbox.next.why"), formatter.explainNext(next));
        explanation.setId("inbox-why");
        detail.addComponentAsFirst(explanation);
        focus(explanation);
    }

    /** Moves the keyboard focus here, because the focused element was removed or is far away. */
    private static void focus(Component component) {
        component.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }

    private boolean tryExecute(Runnable action) {
        try {
            action.run();
            return true;
        } catch (EngineException error) {
            feedback.add(errors.banner(error, getLocale()));
            return false;
        }
    }

    private final class TaskPanelListener implements TaskPanel.Listener {

        @Override
        public void onChanged() {
            refresh();
            showTask();
        }

        @Override
        public void onTabSelected(String selected) {
            tab = selected;
            replaceLocation(location);
        }

        @Override
        public void onFinished(MessageBanner banner) {
            replaceLocation(location.withTask(""));
            showTask();
            feedback.removeAll();
            feedback.add(banner);
            focus(banner);
            tryExecute(() -> {
                reload();
                if (staff && inboxService.isAutoAdvance(CurrentUser.actor())) {
                    openNextTask();
                }
            });
        }
    }

    private final class TaskListListener implements InboxTaskList.Listener {

        @Override
        public void onSelectionChange(TaskSelection selection) {
            replaceLocation(location.withSelection(selection));
        }

        @Override
        public List<CaseService.Summary> findWaitingCases() {
            return engine.cases().list(CurrentUser.actor(), "", 0, CaseService.MAX_RESULTS).stream()
                    .filter(summary -> summary.ended().isEmpty())
                    .filter(summary -> !engine.cases()
                            .nextActions(CurrentUser.actor(), summary.number())
                            .isEmpty())
                    .toList();
        }

        @Override
        public void onReload() {
            InboxView.this.reload();
            list.focusFirst();
        }

        @Override
        public void onBulkAction(BulkTaskOperation.Action action) {
            BulkActionDialog dialog = new BulkActionDialog(inboxService, formatter, errors, started -> {
                if (started) {
                    replaceLocation(location.withSelection(TaskSelection.NONE));
                    onReload();
                }
            });
            feedback.removeAll();
            tryExecute(() -> {
                dialog.open(
                        action,
                        location,
                        choices,
                        action == BulkTaskOperation.Action.REASSIGN ? colleagues() : List.of());
                add(dialog);
            });
        }

        /** Returns the candidates for reassignment. The engine checks their eligibility for each task. */
        private List<String> colleagues() {
            return engine.organisation().chart(CurrentUser.actor()).members().stream()
                    .filter(member -> member.onDuty() && !Collections.disjoint(member.groups(), choices.departments()))
                    .map(OrganisationService.Member::personId)
                    .sorted(Comparator.comparing(formatter::person))
                    .toList();
        }
    }
}
