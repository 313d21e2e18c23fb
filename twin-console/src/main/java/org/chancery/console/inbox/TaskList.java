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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Tick;
import org.chancery.engine.Actor;
import org.chancery.engine.Bulk;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Page;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.TaskIds;

/**
 * One page of tasks. Rows move only on request: new tasks are counted above the list, and removed ones stay in place,
 * marked.
 */
class TaskList extends Div {

    static final int PAGE = 25;

    private static final long serialVersionUID = 1;

    /** Callbacks to the enclosing view. */
    interface Listener {
        void selected(Selection selection);

        void listAnew();

        void bulk(Bulk.Act act);
    }

    private final transient Inboxes inboxes;
    private final transient InboxWords words;
    private final transient TaskPanels panels;
    private final transient Listener listener;
    private final transient List<TaskRow> rows = new ArrayList<>();
    private final transient List<NativeButton> acts = new ArrayList<>();
    private final transient Map<RouterLink, Integer> pages = new HashMap<>();
    private final boolean staff;
    private final Tick all;
    private final Div bar = new Div();
    private final Span count = new Span();
    private final NativeButton news = new NativeButton();
    private final Div body = new Div();
    private transient InboxAddress address = InboxAddress.PLAIN;
    private transient TaskIds listed = TaskIds.NONE;
    private transient TaskIds matching = TaskIds.NONE;

    TaskList(Inboxes inboxes, InboxWords words, TaskPanels panels, boolean staff, Listener listener) {
        this.inboxes = inboxes;
        this.words = words;
        this.panels = panels;
        this.staff = staff;
        this.listener = listener;
        all = new Tick("pick-all", "", on -> listener.selected(on ? Selection.ALL : Selection.NONE));
        news.setId("inbox-news");
        news.addClassName("link");
        news.addClickListener(click -> listener.listAnew());
        Div status = new Div(count, news);
        status.addClassName("inbox-status");
        status.getElement().setAttribute("role", "status").setAttribute("aria-atomic", "false");
        bar.addClassName("bulk-bar");
        bar.add(all);
        for (Bulk.Act act : Bulk.Act.values()) {
            NativeButton button = new NativeButton(words.t("inbox.bulk." + act), click -> listener.bulk(act));
            button.setId("bulk-" + act.name().toLowerCase(Locale.ROOT));
            button.addClassName("action");
            acts.add(button);
            bar.add(button);
        }
        body.getElement().setAttribute("data-key", "list");
        add(status, bar, body);
    }

    /** @return the location shown, which is the last page if the requested page does not exist */
    InboxAddress list(InboxAddress wanted, List<Column> columns) {
        Actor actor = SignedIn.actor();
        matching = inboxes.ids(actor, wanted.filter());
        address = wanted.on(Math.clamp(Math.ceilDiv(matching.size(), PAGE), 1, wanted.page()));
        int offset = (address.page() - 1) * PAGE;
        Page page = inboxes.page(actor, address.filter(), address.sort(), offset, PAGE);
        listed = matching;
        rows.clear();
        pages.clear();
        page.rows().forEach(row -> rows.add(row(row, columns)));
        body.removeAll();
        body.add(rows.isEmpty() ? empty() : items(), pager(page.total()));
        count.setText(rows.isEmpty() ? "" : words.t("inbox.count", offset + 1, offset + rows.size(), page.total()));
        bar.setVisible(staff && !rows.isEmpty());
        news.setVisible(false);
        follow(address);
        return address;
    }

    private TaskRow row(Row row, List<Column> columns) {
        Consumer<Boolean> ticked =
                on -> listener.selected(address.selection().with(row.task().id(), on));
        return new TaskRow(row, columns, words, panels, Optional.of(ticked).filter(allowed -> staff));
    }

    private UnorderedList items() {
        UnorderedList items = new UnorderedList(rows.toArray(ListItem[]::new));
        items.addClassName("task-list");
        items.getElement().setAttribute("aria-label", words.t("inbox.tasks"));
        return items;
    }

    private Div empty() {
        Filter filter = address.filter();
        Filter whole = Filter.of(filter.whose());
        Div empty = new Div();
        empty.addClassName("empty");
        if (!staff) {
            empty.add(new Paragraph(words.t("inbox.asked.none")));
        } else if (filter.equals(whole)) {
            empty.add(new Paragraph(words.t("inbox.none." + filter.whose())));
        } else {
            empty.add(
                    new Paragraph(words.t(filter.search().isEmpty() ? "inbox.none.filtered" : "inbox.none.found")),
                    new Paragraph(address.listing(whole).link(words.t("inbox.filter.clear"))));
        }
        return empty;
    }

    private Nav pager(int total) {
        Nav pager = new Nav();
        pager.addClassName("pager");
        pager.getElement().setAttribute("aria-label", words.t("inbox.pages"));
        if (address.page() > 1) {
            pager.add(turn("inbox.page.previous", address.page() - 1));
        }
        if (address.page() * PAGE < total) {
            pager.add(turn("inbox.page.next", address.page() + 1));
        }
        pager.setVisible(!pages.isEmpty());
        return pager;
    }

    private RouterLink turn(String key, int page) {
        RouterLink link = address.on(page).link(words.t(key));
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
        Actor actor = SignedIn.actor();
        matching = inboxes.ids(actor, address.filter());
        Set<String> shown = rows.stream().map(TaskRow::taskId).collect(Collectors.toSet());
        Map<String, Row> now = inboxes.rows(actor, shown).stream()
                .collect(Collectors.toMap(row -> row.task().id(), row -> row));
        for (TaskRow row : rows) {
            Optional<Row> open = Optional.ofNullable(now.get(row.taskId()));
            open.filter(found -> matching.contains(row.taskId())).ifPresentOrElse(row::show, () -> row.showGone(open));
        }
        long come = matching.since(listed).stream()
                .filter(id -> !shown.contains(id))
                .count();
        news.setText(come > 0 ? words.t("inbox.news", come) : words.t("inbox.news.gone"));
        news.setVisible(come > 0 || !matching.containsAll(shown));
        follow(address);
        return rows.isEmpty() && come > 0;
    }

    /** Shows the selection and the open task, and updates all links to preserve them. */
    void follow(InboxAddress now) {
        address = now;
        rows.forEach(row -> row.follow(address));
        pages.forEach((link, page) -> link.setQueryParameters(address.on(page).query()));
        int selected = address.selection().countAmong(matching);
        all.set(selected > 0 && selected == matching.size());
        all.setMixed(selected > 0 && selected < matching.size());
        all.say(
                selected == 0
                        ? words.t("inbox.pick.all", matching.size())
                        : words.t("inbox.pick.some", selected, matching.size()));
        acts.forEach(button -> button.setEnabled(selected > 0));
    }
}
