package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.RouterLink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.HtmlCheckbox;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.BulkTaskOperation;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Page;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.TaskIdSet;

/**
 * One page of tasks. Rows move only on request: new tasks are counted above the list, and removed ones stay in place,
 * marked.
 */
class InboxTaskList extends Div {

    static final int PAGE_SIZE = 25;

    /** Callbacks to the enclosing view. */
    interface Listener {
        void onSelectionChange(TaskSelection selection);

        void onReload();

        /** Returns the open cases in which the user has something to do, such as those of a company that they represent. */
        List<CaseService.Summary> findWaitingCases();

        void onBulkAction(BulkTaskOperation.Action action);
    }

    private final transient InboxService inboxService;
    private final transient InboxFormatter formatter;
    private final transient TaskPanelFactory panels;
    private final transient Listener listener;
    private final transient List<InboxTaskRow> rows = new ArrayList<>();
    private final transient List<NativeButton> bulkButtons = new ArrayList<>();
    private final transient Map<RouterLink, Integer> pages = new HashMap<>();
    private final boolean staff;
    private final HtmlCheckbox selectAll;
    private final Div bar = Widgets.box("bulk-bar");
    private final Span count = new Span();
    private final NativeButton reloadButton = new NativeButton();
    private final Div body = new Div();
    private transient InboxLocation location = InboxLocation.DEFAULT;
    private transient TaskIdSet listed = TaskIdSet.EMPTY;
    private transient TaskIdSet matching = TaskIdSet.EMPTY;

    InboxTaskList(
            InboxService inboxService,
            InboxFormatter formatter,
            TaskPanelFactory panels,
            boolean staff,
            Listener listener) {
        this.inboxService = inboxService;
        this.formatter = formatter;
        this.panels = panels;
        this.staff = staff;
        this.listener = listener;
        selectAll = new HtmlCheckbox(
                "pick-all", "", on -> listener.onSelectionChange(on ? TaskSelection.ALL : TaskSelection.NONE));
        reloadButton.setId("inbox-news");
        reloadButton.addClassName("link");
        reloadButton.addClickListener(click -> listener.onReload());
        Div status = Widgets.box("inbox-status", count, reloadButton);
        status.getElement().setAttribute("role", "status").setAttribute("aria-atomic", "false");
        bar.add(selectAll);
        for (BulkTaskOperation.Action action : BulkTaskOperation.Action.values()) {
            NativeButton button = new ActionButton(
                    "bulk-" + action.name().toLowerCase(Locale.ROOT),
                    formatter.t("inbox.bulk." + action),
                    () -> listener.onBulkAction(action));
            bulkButtons.add(button);
            bar.add(button);
        }
        body.getElement().setAttribute("data-key", "list");
        add(status, bar, body);
    }

    /** @return the location shown, which is the last page if the requested page does not exist */
    InboxLocation load(InboxLocation requested, List<Column> columns) {
        Actor actor = CurrentUser.actor();
        matching = inboxService.ids(actor, requested.filter());
        location = requested.withPage(Math.clamp(Math.ceilDiv(matching.size(), PAGE_SIZE), 1, requested.page()));
        int offset = (location.page() - 1) * PAGE_SIZE;
        Page page = inboxService.page(actor, location.filter(), location.sort(), offset, PAGE_SIZE);
        listed = matching;
        rows.clear();
        pages.clear();
        page.rows().forEach(row -> rows.add(createRow(row, columns)));
        body.removeAll();
        List<ListItem> otherCases = staff ? List.of() : linkOtherCases(page);
        if (!rows.isEmpty() || otherCases.isEmpty()) {
            body.add(rows.isEmpty() ? emptyState() : items(), pager(page.total()));
        }
        if (!otherCases.isEmpty()) {
            body.add(
                    new Paragraph(formatter.t("inbox.asked.cases")),
                    new UnorderedList(otherCases.toArray(ListItem[]::new)));
        }
        count.setText(rows.isEmpty() ? "" : formatter.t("inbox.count", offset + 1, offset + rows.size(), page.total()));
        bar.setVisible(staff && !rows.isEmpty());
        reloadButton.setVisible(false);
        updateLocation(location);
        return location;
    }

    private List<ListItem> linkOtherCases(Page page) {
        return listener.findWaitingCases().stream()
                .filter(waiting -> page.rows().stream()
                        .noneMatch(row -> row.task().caseNumber().equals(waiting.number())))
                .map(waiting -> new ListItem(new RouterLink(
                        CaseWording.current().title(waiting, getLocale()) + " (" + waiting.number() + ")",
                        CaseView.class,
                        waiting.number())))
                .toList();
    }

    private InboxTaskRow createRow(Row row, List<Column> columns) {
        Consumer<Boolean> onSelect = on ->
                listener.onSelectionChange(location.selection().with(row.task().id(), on));
        return new InboxTaskRow(
                row, columns, formatter, panels, Optional.of(onSelect).filter(allowed -> staff));
    }

    private UnorderedList items() {
        UnorderedList items = Widgets.styled(new UnorderedList(rows.toArray(ListItem[]::new)), "task-list");
        items.getElement().setAttribute("aria-label", formatter.t("inbox.tasks"));
        return items;
    }

    private Div emptyState() {
        Filter filter = location.filter();
        Filter unfiltered = Filter.of(filter.whose());
        Div empty = Widgets.box("empty");
        if (!staff) {
            empty.add(new Paragraph(formatter.t("inbox.asked.none")));
        } else if (filter.equals(unfiltered)) {
            empty.add(new Paragraph(formatter.t("inbox.none." + filter.whose())));
        } else {
            empty.add(
                    new Paragraph(formatter.t(filter.search().isEmpty() ? "inbox.none.filtered" : "inbox.none.found")),
                    new Paragraph(location.withFilter(unfiltered).link(formatter.t("inbox.filter.clear"))));
        }
        return empty;
    }

    private Nav pager(int total) {
        Nav pager = Widgets.styled(new Nav(), "pager");
        pager.getElement().setAttribute("aria-label", formatter.t("inbox.pages"));
        if (location.page() > 1) {
            pager.add(pageLink("inbox.page.previous", location.page() - 1));
        }
        if (location.page() * PAGE_SIZE < total) {
            pager.add(pageLink("inbox.page.next", location.page() + 1));
        }
        pager.setVisible(!pages.isEmpty());
        return pager;
    }

    private RouterLink pageLink(String key, int page) {
        RouterLink link = location.withPage(page).link(formatter.t(key));
        link.setId(key.replace('.', '-'));
        pages.put(link, page);
        return link;
    }

    /** Focuses the first link, because the focused button was removed. */
    void focusFirst() {
        body.getElement().executeJs("this.querySelector('a')?.focus({preventScroll: true})");
    }

    /**
     * Updates the rows in place.
     *
     * @return whether new tasks have arrived while the list is empty
     */
    boolean refresh() {
        Actor actor = CurrentUser.actor();
        matching = inboxService.ids(actor, location.filter());
        Set<String> shown = rows.stream().map(InboxTaskRow::taskId).collect(Collectors.toSet());
        Map<String, Row> current = inboxService.rows(actor, shown).stream()
                .collect(Collectors.toMap(row -> row.task().id(), row -> row));
        for (InboxTaskRow row : rows) {
            Optional<Row> open = Optional.ofNullable(current.get(row.taskId()));
            open.filter(found -> matching.contains(row.taskId()))
                    .ifPresentOrElse(row::show, () -> row.showRemoved(open));
        }
        long added = matching.addedSince(listed).stream()
                .filter(id -> !shown.contains(id))
                .count();
        reloadButton.setText(added > 0 ? formatter.t("inbox.news", added) : formatter.t("inbox.news.gone"));
        reloadButton.setVisible(added > 0 || !matching.containsAll(shown));
        updateLocation(location);
        return rows.isEmpty() && added > 0;
    }

    /** Shows the selection and the open task, and updates all links to preserve them. */
    void updateLocation(InboxLocation current) {
        location = current;
        rows.forEach(row -> row.updateLocation(location));
        pages.forEach(
                (link, page) -> link.setQueryParameters(location.withPage(page).toQueryParameters()));
        int selected = location.selection().countAmong(matching);
        selectAll.setChecked(selected > 0 && selected == matching.size());
        selectAll.setIndeterminate(selected > 0 && selected < matching.size());
        selectAll.setLabelText(
                selected == 0
                        ? formatter.t("inbox.pick.all", matching.size())
                        : formatter.t("inbox.pick.some", selected, matching.size()));
        bulkButtons.forEach(button -> button.setEnabled(selected > 0));
    }
}
