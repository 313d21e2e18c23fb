package org.chancery.console.inbox;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.HtmlCheckbox;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Value;
import org.chancery.engine.api.task.UserTaskService;

/** One row of the task list. Updates never change its height, so the rows below do not move. */
class InboxTaskRow extends ListItem {

    private final transient InboxFormatter formatter;
    private final transient TaskPanelFactory panels;
    private final String id;
    private final RouterLink link = new RouterLink();
    private final Span due = span("task-due", "");
    private final Span assignee = span("task-holder", "");
    private final HtmlCheckbox checkbox;
    private boolean removed;

    /** @param onSelect called when the row is selected or deselected; empty if it is not selectable */
    InboxTaskRow(
            Row row,
            List<Column> columns,
            InboxFormatter formatter,
            TaskPanelFactory panels,
            Optional<Consumer<Boolean>> onSelect) {
        this.formatter = formatter;
        this.panels = panels;
        UserTaskService.Task task = row.task();
        id = task.id();
        String about = CaseWording.current().title(task, formatter.locale());
        checkbox = new HtmlCheckbox(
                "pick-" + id, formatter.t("inbox.pick.one", formatter.name(task), about), onSelect.orElse(on -> {}));
        onSelect.ifPresent(allowed -> add(checkbox.withHiddenLabel()));
        link.setRoute(InboxView.class);
        link.setId("task-" + id);
        link.add(
                span("task-name", formatter.name(task)),
                span("task-about", about),
                columnValues(row, columns),
                due,
                assignee);
        add(link);
        show(row);
    }

    private Span columnValues(Row row, List<Column> columns) {
        Span data = span("task-data", "");
        data.add(span("task-number", row.task().caseNumber()));
        for (Column column : columns) {
            if (column.service().equals(row.task().service())) {
                Optional<Value> value = Optional.ofNullable(row.values().get(column.key()));
                data.add(new Span(
                        span("task-label", formatter.name(column)),
                        new Span(value.map(one -> formatter.value(column, one.text()))
                                .orElse("–"))));
            }
        }
        return data;
    }

    String taskId() {
        return id;
    }

    void show(Row row) {
        setRemoved(false);
        due.setText(formatter.due(row));
        String state = switch (row.urgency()) {
            case OVERDUE -> "late";
            case AT_RISK -> "risk";
            case PAUSED, SUSPENDED -> "paused";
            case IN_TIME -> formatter.isDueToday(row) ? "today" : "later";
        };
        due.getElement().setAttribute("data-due", state);
        switch (row.urgency()) {
            case OVERDUE -> due.getElement().setAttribute("data-icon", "late");
            case AT_RISK -> due.getElement().setAttribute("data-icon", "warning");
            case PAUSED, SUSPENDED -> due.getElement().setAttribute("data-icon", "pause");
            case IN_TIME -> due.getElement().removeAttribute("data-icon");
        }
        String assigneeText = panels.assigneeLabel(row.task(), formatter.locale());
        setAssigneeText(row.onBehalfOf()
                .map(person -> formatter.t("inbox.row.for", assigneeText, formatter.person(person)))
                .orElse(assigneeText));
    }

    /** @param current the task, if it is still open and visible to the user */
    void showRemoved(Optional<Row> current) {
        setRemoved(true);
        setAssigneeText(current.map(
                        row -> formatter.t("inbox.row.left", panels.assigneeLabel(row.task(), formatter.locale())))
                .orElseGet(() -> formatter.t("inbox.row.gone")));
    }

    private void setAssigneeText(String assigneeText) {
        assignee.setText(assigneeText);
        assignee.setTitle(assigneeText);
    }

    private void setRemoved(boolean value) {
        removed = value;
        getElement().getClassList().set("gone", removed);
        checkbox.setInputEnabled(!removed);
    }

    void updateLocation(InboxLocation location) {
        link.setQueryParameters(location.withTask(id).toQueryParameters());
        checkbox.setChecked(!removed && location.selection().contains(id));
        if (id.equals(location.task())) {
            link.getElement().setAttribute("aria-current", "true");
        } else {
            link.getElement().removeAttribute("aria-current");
        }
    }

    private static Span span(String style, String text) {
        return Widgets.styled(new Span(text), style);
    }
}
