package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.UserTaskService;

/** Lists the staff tasks and optional tasks that the user can do in a case, and says whether it is stuck. */
class CaseActionPanel extends Div {

    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;

    CaseActionPanel(ModelTextCache texts, DateTimeFormats time) {
        this.texts = texts;
        this.time = time;
        addClassName("case-actions");
    }

    /**
     * @param current whether the current state is shown, rather than a past one
     * @param hasNextAction whether a {@link NextActionPanel} asks the user to act
     */
    void show(CaseService.View view, List<UserTaskService.Task> userTasks, boolean current, boolean hasNextAction) {
        removeAll();
        Locale locale = getLocale();
        Actor user = CurrentUser.actor();
        view.incidents()
                .forEach((element, reason) -> add(MessageBanner.problem(
                        getTranslation("case.stuck", texts.elementName(view.definitionId(), element, "", locale)),
                        user.hasRole(Actor.Role.ADMINISTRATOR) ? reason : getTranslation("case.stuck.text"))));
        List<UserTaskService.Task> required = userTasks.stream()
                .filter(task -> !isOptional(task) && !task.group().isEmpty())
                .toList();
        if (!required.isEmpty()) {
            Section needed = Widgets.styled(new Section(new H2(getTranslation("nav.asked"))), "case-needed");
            required.forEach(task -> needed.add(taskLink(task)));
            add(needed);
        } else if (current && !hasNextAction && user.hasRole(Actor.Role.APPLICANT) && isWithOffice(view)) {
            add(Widgets.styled(new Paragraph(getTranslation("case.nothing-needed")), "inset"));
        }
        userTasks.stream()
                .filter(this::isOptional)
                .forEach(task -> add(new Paragraph(new Anchor("inbox?task=" + task.id(), name(task)))));
        if (!CaseOutcomePanel.hasOutcome(view.summary())) {
            Optional.ofNullable(texts.get(view.definitionId(), locale)
                            .get("status." + view.summary().status()))
                    .ifPresent(text -> add(new Paragraph(text)));
        }
        if (current) {
            add(InterventionHistory.interventionLink(view.summary().number()));
        }
    }

    private boolean isWithOffice(CaseService.View view) {
        return view.summary().status() == CaseService.Status.OPEN
                && view.incidents().isEmpty()
                && texts.outline(view.definitionId()).tasks().stream()
                        .noneMatch(task -> task.groups().isEmpty()
                                && !task.optional()
                                && view.tokens().contains(task.element()));
    }

    private boolean isOptional(UserTaskService.Task task) {
        return texts.outline(task.definitionId()).tasks().stream()
                .anyMatch(step -> step.optional() && step.element().equals(task.element()));
    }

    private String name(UserTaskService.Task task) {
        return texts.elementName(task.definitionId(), task.element(), task.name(), getLocale());
    }

    private Paragraph taskLink(UserTaskService.Task task) {
        Paragraph line = new Paragraph(Widgets.styled(
                new Anchor("inbox?task=" + task.id(), getTranslation("case.todo", name(task))), "action", "primary"));
        task.due().ifPresent(due -> line.add(new Span(getTranslation("due.by", time.dateTime(due, getLocale())))));
        return line;
    }
}
