package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.UserTaskService;

/** Describes a case's current steps and links to the user's tasks in it. */
class CaseStatusPanel extends Div {

    private final transient ModelTextCache texts;

    CaseStatusPanel(ModelTextCache texts) {
        this.texts = texts;
        addClassName("standing");
    }

    /** @param current whether the current state is shown, rather than a past one */
    void show(
            CaseService.View view,
            BpmnElementClassifier elements,
            List<UserTaskService.Task> userTasks,
            boolean current) {
        removeAll();
        add(new H2(getTranslation(current ? "case.where" : "case.past.where")));
        Locale locale = getLocale();
        UnorderedList activeSteps = Widgets.styled(new UnorderedList(), "tokens");
        for (String token : view.tokens()) {
            if (!elements.isPassive(token)) {
                activeSteps.add(new ListItem(texts.elementName(view.definitionId(), token, "", locale)));
            }
        }
        if (view.tokens().stream().anyMatch(elements.passiveEvents()::contains)) {
            activeSteps.add(new ListItem(getTranslation("case.clock")));
        }
        boolean administrator = CurrentUser.actor().roles().contains(Actor.Role.ADMINISTRATOR);
        view.incidents()
                .forEach((element, reason) -> add(MessageBanner.problem(
                        getTranslation("case.stuck", texts.elementName(view.definitionId(), element, "", locale)),
                        administrator ? reason : getTranslation("case.stuck.text"))));
        add(view.tokens().isEmpty() ? new Paragraph(getTranslation("case.finished")) : activeSteps);
        Optional.ofNullable(texts.get(view.definitionId(), locale)
                        .get("status." + view.summary().status()))
                .ifPresent(next -> add(new Paragraph(next)));
        if (current) {
            add(InterventionHistory.interventionLink(view.summary().number()));
        }
        for (UserTaskService.Task task : userTasks) {
            Anchor link = new Anchor(
                    "inbox?task=" + task.id(),
                    getTranslation(
                            "case.todo", texts.elementName(task.definitionId(), task.element(), task.name(), locale)));
            link.addClassNames("action", "primary");
            add(link);
        }
    }
}
