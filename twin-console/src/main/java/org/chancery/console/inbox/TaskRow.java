package org.chancery.console.inbox;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.shell.Tick;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Tasks;

/** One row of the task list. Updates never change its height, so the rows below do not move. */
class TaskRow extends ListItem {

    private static final long serialVersionUID = 1;

    private final transient InboxWords words;
    private final transient TaskPanels panels;
    private final String id;
    private final RouterLink link = new RouterLink();
    private final Span due = span("task-due", "");
    private final Span holder = span("task-holder", "");
    private final Tick tick;
    private boolean gone;

    /** @param ticked called when the row is selected or deselected; empty if it is not selectable */
    TaskRow(Row row, List<Column> columns, InboxWords words, TaskPanels panels, Optional<Consumer<Boolean>> ticked) {
        this.words = words;
        this.panels = panels;
        Tasks.Task task = row.task();
        id = task.id();
        String about = task.title().isEmpty() ? task.caseNumber() : task.title();
        tick = new Tick("pick-" + id, words.t("inbox.pick.one", words.name(task), about), ticked.orElse(on -> {}));
        ticked.ifPresent(allowed -> add(tick.bare()));
        link.setRoute(InboxView.class);
        link.setId("task-" + id);
        link.add(span("task-name", words.name(task)), span("task-about", about), data(row, columns), due, holder);
        add(link);
        show(row);
    }

    private Span data(Row row, List<Column> columns) {
        Span data = span("task-data", "");
        data.add(span("task-number", row.task().caseNumber()));
        for (Column column : columns) {
            if (column.service().equals(row.task().service())) {
                Optional<Value> value = Optional.ofNullable(row.values().get(column.key()));
                data.add(new Span(
                        span("task-label", words.name(column)),
                        new Span(value.map(one -> words.value(column, one.text()))
                                .orElse("–"))));
            }
        }
        return data;
    }

    String taskId() {
        return id;
    }

    void show(Row row) {
        mark(false);
        due.setText(words.due(row));
        String state = switch (row.urgency()) {
            case OVERDUE -> "late";
            case AT_RISK -> "risk";
            case PAUSED, SUSPENDED -> "paused";
            case IN_TIME -> words.isDueToday(row) ? "today" : "later";
        };
        due.getElement().setAttribute("data-due", state);
        switch (row.urgency()) {
            case OVERDUE -> due.getElement().setAttribute("data-icon", "late");
            case AT_RISK -> due.getElement().setAttribute("data-icon", "warning");
            case PAUSED, SUSPENDED -> due.getElement().setAttribute("data-icon", "pause");
            case IN_TIME -> due.getElement().removeAttribute("data-icon");
        }
        String held = panels.holder(row.task(), words.locale());
        say(row.standsFor()
                .map(person -> words.t("inbox.row.for", held, words.person(person)))
                .orElse(held));
    }

    /** @param now the task, if it is still open and visible to the user */
    void showGone(Optional<Row> now) {
        mark(true);
        say(now.map(row -> words.t("inbox.row.left", panels.holder(row.task(), words.locale())))
                .orElseGet(() -> words.t("inbox.row.gone")));
    }

    private void say(String held) {
        holder.setText(held);
        holder.setTitle(held);
    }

    private void mark(boolean isGone) {
        gone = isGone;
        getElement().getClassList().set("gone", gone);
        tick.allow(!gone);
    }

    void follow(InboxAddress address) {
        link.setQueryParameters(address.opening(id).query());
        tick.set(!gone && address.selection().has(id));
        if (id.equals(address.task())) {
            link.getElement().setAttribute("aria-current", "true");
        } else {
            link.getElement().removeAttribute("aria-current");
        }
    }

    private static Span span(String style, String text) {
        Span span = new Span(text);
        span.addClassName(style);
        return span;
    }
}
