package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Saved;

/** Saves the current filter and sort order for the user or a department, and removes saved filters. */
class SaveForm extends Div {

    private static final long serialVersionUID = 1;

    private final transient InboxWords words;
    private final transient Refusals refusals;
    private final transient Consumer<Notice> done;
    private final Div problem = new Div();

    SaveForm(
            Inboxes inboxes,
            InboxAddress address,
            Choices choices,
            List<Saved> saved,
            InboxWords words,
            Refusals refusals,
            Consumer<Notice> done) {
        this.words = words;
        this.refusals = refusals;
        this.done = done;
        Filter filter = address.filter().searching("");
        Field name = Field.line("save-name", words.t("inbox.save.name"), "");
        Field group = Field.choice(
                "save-group",
                words.t("inbox.save.group"),
                words.t("inbox.save.own"),
                choices.departments(),
                words::department);
        Div fields = new Div(name, group);
        fields.addClassName("inbox-fields");
        NativeButton save = new NativeButton(
                words.t("inbox.save.do"),
                click -> act(
                        () -> inboxes.save(SignedIn.actor(), name.value(), group.value(), filter, address.sort()),
                        words.t("inbox.save.done", name.value())));
        save.setId("save-do");
        save.addClassName("action");
        Paragraph what = new Paragraph(words.t("inbox.save.what", String.join(" · ", words.parts(filter, choices))));
        what.addClassName("muted");
        Div buttons = new Div(save);
        buttons.addClassName("inbox-buttons");
        for (Saved one : saved.stream().filter(Saved::removable).toList()) {
            NativeButton remove = new NativeButton(
                    words.t("inbox.save.remove", one.name()),
                    click -> act(
                            () -> inboxes.discard(SignedIn.actor(), one.id()),
                            words.t("inbox.save.removed", one.name())));
            remove.addClassName("link");
            buttons.add(remove);
        }
        add(problem, what, fields, buttons);
    }

    private void act(Runnable act, String said) {
        problem.removeAll();
        try {
            act.run();
            done.accept(new Notice(Notice.Kind.NOTE, said, ""));
        } catch (InvalidInput refusal) {
            String why = String.join(" ", refusals.problems(refusal, words.locale()));
            problem.add(new Notice(Notice.Kind.PROBLEM, words.t("inbox.save.refused"), why));
        } catch (EngineException refusal) {
            problem.add(refusals.notice(refusal, words.locale()));
        }
    }
}
