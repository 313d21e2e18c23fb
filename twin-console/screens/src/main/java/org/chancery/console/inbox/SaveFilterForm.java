package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.SavedFilter;

/** Saves the current filter and sort order for the user or a department, and removes saved filters. */
class SaveFilterForm extends Div {

    private final transient InboxFormatter formatter;
    private final transient ErrorMessages errors;
    private final transient Consumer<MessageBanner> onDone;
    private final Div problem = new Div();

    SaveFilterForm(
            InboxService inboxService,
            InboxLocation location,
            FilterOptions choices,
            List<SavedFilter> saved,
            InboxFormatter formatter,
            ErrorMessages errors,
            Consumer<MessageBanner> onDone) {
        this.formatter = formatter;
        this.errors = errors;
        this.onDone = onDone;
        Filter filter = location.filter().withSearch("");
        LabelledField name = LabelledField.textInput("save-name", formatter.t("inbox.save.name"), "");
        LabelledField group = LabelledField.select(
                "save-group",
                formatter.t("inbox.save.group"),
                formatter.t("inbox.save.own"),
                choices.departments(),
                formatter::department);
        Div fields = Widgets.box("inbox-fields", name, group);
        NativeButton save = new ActionButton(
                "save-do",
                formatter.t("inbox.save.do"),
                () -> execute(
                        () -> inboxService.saveFilter(
                                CurrentUser.actor(), name.value(), group.value(), filter, location.sort()),
                        formatter.t("inbox.save.done", name.value())));
        Paragraph summary = Widgets.muted(
                formatter.t("inbox.save.what", String.join(" · ", formatter.describeFilter(filter, choices))));
        Div buttons = Widgets.box("inbox-buttons", save);
        for (SavedFilter one : saved.stream().filter(SavedFilter::removable).toList()) {
            NativeButton remove = new NativeButton(
                    formatter.t("inbox.save.remove", one.name()),
                    click -> execute(
                            () -> inboxService.deleteFilter(CurrentUser.actor(), one.id()),
                            formatter.t("inbox.save.removed", one.name())));
            remove.addClassName("link");
            buttons.add(remove);
        }
        add(problem, summary, fields, buttons);
    }

    private void execute(Runnable action, String successMessage) {
        problem.removeAll();
        try {
            action.run();
            onDone.accept(MessageBanner.note(successMessage, ""));
        } catch (EngineException error) {
            problem.add(errors.banner(error, formatter.t("inbox.save.refused"), formatter.locale()));
        }
    }
}
