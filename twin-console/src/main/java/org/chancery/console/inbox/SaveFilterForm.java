package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.EngineException;
import org.chancery.engine.InboxService;
import org.chancery.engine.InboxService.Filter;
import org.chancery.engine.InboxService.FilterOptions;
import org.chancery.engine.InboxService.SavedFilter;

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
        Div fields = new Div(name, group);
        fields.addClassName("inbox-fields");
        NativeButton save = new NativeButton(
                formatter.t("inbox.save.do"),
                click -> execute(
                        () -> inboxService.saveFilter(
                                CurrentUser.actor(), name.value(), group.value(), filter, location.sort()),
                        formatter.t("inbox.save.done", name.value())));
        save.setId("save-do");
        save.addClassName("action");
        Paragraph summary = new Paragraph(
                formatter.t("inbox.save.what", String.join(" · ", formatter.describeFilter(filter, choices))));
        summary.addClassName("muted");
        Div buttons = new Div(save);
        buttons.addClassName("inbox-buttons");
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
