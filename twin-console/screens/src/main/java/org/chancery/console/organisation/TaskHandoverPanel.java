package org.chancery.console.organisation;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.account.OrganisationService.TaskPermissions;

/** Shows whom the user substitutes for and whether another person must do the task, and offers to hand it over. */
class TaskHandoverPanel extends Div {

    private final transient OrganisationViewContext context;

    TaskHandoverPanel(
            OrganisationViewContext context,
            String taskId,
            TaskPermissions handling,
            Consumer<MessageBanner> onHandedOver) {
        this.context = context;
        addClassName("handover");
        if (handling.barred()) {
            add(MessageBanner.note(getTranslation("duties.barred"), getTranslation("duties.barred.text")));
        } else {
            handling.onBehalfOf()
                    .ifPresent(absent -> add(MessageBanner.note(
                            getTranslation("duties.standing-in", name(absent)),
                            getTranslation("duties.standing-in.text"))));
        }
        if (handling.canDelegate() || handling.canAssign()) {
            add(handoverForm(
                    taskId, handling.canDelegate() ? "duties.delegate" : "duties.assign", handling, onHandedOver));
        }
    }

    private NativeDetails handoverForm(
            String taskId, String actionKey, TaskPermissions handling, Consumer<MessageBanner> onHandedOver) {
        List<String> colleagues = context.sortByName(
                context.organisationService().eligibleAssignees(CurrentUser.actor(), taskId), getLocale());
        if (colleagues.isEmpty()) {
            return new NativeDetails(getTranslation(actionKey), new Paragraph(getTranslation("duties.no-colleague")));
        }
        OrganisationEditForm form = new OrganisationEditForm(context.errors(), "handover");
        LabelledField to = form.addSelect("colleague", getTranslation("duties.choose"), colleagues, this::name, "");
        form.addSubmitButton(getTranslation(actionKey + ".do"), () -> {
            if (to.value().isEmpty()) {
                throw new InvalidInput("colleague", "duties.unchosen", Map.of());
            }
            if (handling.canDelegate()) {
                context.organisationService().delegate(CurrentUser.actor(), taskId, to.value());
            } else {
                context.organisationService().assign(CurrentUser.actor(), taskId, to.value());
            }
            onHandedOver.accept(MessageBanner.done(
                    getTranslation(actionKey + ".done", name(to.value())), getTranslation("duties.handed.text")));
        });
        return new NativeDetails(getTranslation(actionKey), form);
    }

    private String name(String personId) {
        return context.personName(personId, getLocale());
    }
}
