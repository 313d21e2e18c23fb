package org.chancery.console.duties;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Duties.Handling;
import org.chancery.engine.EngineException.InvalidInput;

/** Shows whom the user substitutes for and whether another person must do the task, and offers to hand it over. */
class HandoverPanel extends Div {

    private static final long serialVersionUID = 1;

    private final transient DutyScreens with;

    HandoverPanel(DutyScreens with, String taskId, Handling handling, Consumer<Notice> gone) {
        this.with = with;
        addClassName("handover");
        if (handling.barred()) {
            add(new Notice(Notice.Kind.NOTE, getTranslation("duties.barred"), getTranslation("duties.barred.text")));
        } else {
            handling.forWhom()
                    .ifPresent(absent -> add(new Notice(
                            Notice.Kind.NOTE,
                            getTranslation("duties.standing-in", name(absent)),
                            getTranslation("duties.standing-in.text"))));
        }
        if (handling.mayDelegate() || handling.mayAssign()) {
            add(offer(taskId, handling.mayDelegate() ? "duties.delegate" : "duties.assign", handling, gone));
        }
    }

    private NativeDetails offer(String taskId, String act, Handling handling, Consumer<Notice> gone) {
        List<String> colleagues = with.byName(with.duties().colleagues(SignedIn.actor(), taskId), getLocale());
        if (colleagues.isEmpty()) {
            return new NativeDetails(getTranslation(act), new Paragraph(getTranslation("duties.no-colleague")));
        }
        EntryForm form = new EntryForm(with.refusals(), "handover");
        Field to = form.choice("colleague", getTranslation("duties.choose"), colleagues, this::name, "");
        form.submits(getTranslation(act + ".do"), () -> {
            if (to.value().isEmpty()) {
                throw new InvalidInput(List.of(new InvalidInput.Problem("colleague", "duties.unchosen", Map.of())));
            }
            if (handling.mayDelegate()) {
                with.duties().delegate(SignedIn.actor(), taskId, to.value());
            } else {
                with.duties().assign(SignedIn.actor(), taskId, to.value());
            }
            gone.accept(new Notice(
                    Notice.Kind.DONE,
                    getTranslation(act + ".done", name(to.value())),
                    getTranslation("duties.handed.text")));
        });
        return new NativeDetails(getTranslation(act), form);
    }

    private String name(String personId) {
        return with.name(personId, getLocale());
    }
}
