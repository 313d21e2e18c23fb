package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.Map;
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseView;
import org.chancery.console.form.CaseForm;
import org.chancery.console.form.DraftLine;
import org.chancery.console.form.FormPanel;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Duties;
import org.chancery.engine.EngineException;
import org.chancery.engine.Tasks;

/** Shows one task with its subject, assignee and form. Only the assignee can fill in the form. */
class TaskPanel extends Div {

    private static final long serialVersionUID = 1;

    /** Notified when the task changes or is finished. */
    interface Listener {
        void changed();

        void finished(Notice notice);
    }

    private final transient TaskPanels with;
    private final transient Listener listener;
    private final Div above = new Div();
    private transient Duties.Handling handling;

    TaskPanel(TaskPanels with, String taskId, Listener listener) {
        this.with = with;
        this.listener = listener;
        addClassName("task-panel");
        try {
            show(with.engine.tasks().open(SignedIn.actor(), taskId));
        } catch (EngineException gone) {
            // Completed by another user, or not available to this one: there is nothing to do.
            add(with.refusals.notice(gone, getLocale()));
        }
    }

    private void show(Tasks.Detail detail) {
        Tasks.Task task = detail.task();
        handling = with.engine.workplace().duties().handling(SignedIn.actor(), task.id());
        Component handover = with.duties().handover(task.id(), handling, listener::finished);
        Div work = new Div(above, holding(task), handover, form(detail));
        Div beside = with.beside(task);
        work.addClassName("task-work");
        Div both = new Div(work, beside);
        both.addClassName("task-columns");
        add(head(task), with.clocks.panel(task), wayTo(beside), both);
    }

    /** Returns a jump link for layouts in which the case's documents are below a long form. */
    private NativeButton wayTo(Div beside) {
        beside.getElement().setAttribute("tabindex", "-1").setAttribute("data-key", "papers");
        NativeButton way = new NativeButton(
                getTranslation("papers.beside"),
                click -> beside.getElement().executeJs("this.focus({preventScroll: true}); this.scrollIntoView()"));
        way.addClassNames("link", "to-papers");
        way.setVisible(beside.getComponentCount() > 0);
        return way;
    }

    /** Shows the task's name and subject. */
    private Div head(Tasks.Task task) {
        RouterLink number = new RouterLink(task.caseNumber(), CaseView.class, task.caseNumber());
        number.addClassName("case-number");
        Paragraph caption = new Paragraph(number);
        caption.addClassName("caption");
        Span about = new Span(task.title());
        about.addClassName("task-subject");
        Div head = new Div(caption, new H2(name(task)), about);
        head.addClassName("task-head");
        return head;
    }

    private String name(Tasks.Task task) {
        return with.texts.element(task.definitionId(), task.element(), task.name(), getLocale());
    }

    private Component form(Tasks.Detail detail) {
        Tasks.Task task = detail.task();
        Map<String, String> texts = with.texts.of(task.definitionId(), getLocale());
        if (!handling.holds()) {
            CaseForm form = new CaseForm();
            form.show(detail.form(), detail.values(), texts, true);
            return form;
        }
        DraftLine draft = new DraftLine(with.engine.workplace().papers(), with.refusals, with.time, detail);
        FormPanel form = new FormPanel(
                with.refusals,
                detail.form(),
                draft.values(),
                texts,
                getTranslation("inbox.task.complete"),
                values -> complete(task, values));
        form.add(draft);
        form.getElement().setAttribute("data-key", "form");
        return form;
    }

    /** Shows the assignee, with a button to claim or release the task. */
    private Div holding(Tasks.Task task) {
        Span holder = new Span(with.holder(task, getLocale()));
        holder.addClassName("task-holder");
        Div bar = new Div(holder);
        bar.addClassName("holding");
        if (task.assignee().isEmpty() && !handling.barred()) {
            NativeButton claim =
                    button("inbox.task.claim", () -> with.engine.tasks().claim(SignedIn.actor(), task.id()), "primary");
            claim.getElement().setAttribute("data-key", "claim");
            bar.add(claim);
        } else if (handling.holds() && !task.group().isEmpty()) {
            bar.add(button(
                    "inbox.task.release", () -> with.engine.tasks().release(SignedIn.actor(), task.id()), "plain"));
        }
        return bar;
    }

    private NativeButton button(String key, Runnable act, String style) {
        NativeButton button = new NativeButton(getTranslation(key));
        button.addClassNames("action", style);
        button.addClickListener(click -> {
            button.setEnabled(false);
            try {
                act.run();
                listener.changed();
            } catch (EngineException refusal) {
                above.removeAll();
                above.add(with.refusals.notice(refusal, getLocale()));
                button.setEnabled(true);
            }
        });
        return button;
    }

    private void complete(Tasks.Task task, Map<String, Object> values) {
        with.engine.tasks().complete(SignedIn.actor(), task.id(), values);
        RouterLink follow = new RouterLink(getTranslation("inbox.task.follow"), CaseView.class, task.caseNumber());
        listener.finished(new Notice(
                Notice.Kind.DONE,
                getTranslation("inbox.task.done"),
                getTranslation("inbox.task.done.text", name(task)),
                follow));
    }
}
