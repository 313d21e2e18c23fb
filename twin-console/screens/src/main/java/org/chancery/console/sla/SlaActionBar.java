package org.chancery.console.sla;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.PauseReason;
import org.chancery.engine.api.sla.SlaService.AllowedActions;
import org.chancery.engine.api.sla.SlaService.SlaStatus;

/** Offers to pause, resume and extend the legal clock, as far as the engine permits the user. */
class SlaActionBar extends Div {

    private record RenderedState(String number, AllowedActions permissions) {}

    private final transient SlaPanelFactory context;
    private final transient BiConsumer<Runnable, String> executor;
    private transient RenderedState rendered;

    /** @param executor runs an action and reports the result, given the key of its success message */
    SlaActionBar(SlaPanelFactory context, BiConsumer<Runnable, String> executor) {
        this.context = context;
        this.executor = executor;
        addClassName("clock-acts");
    }

    /** Redraws only if the available actions change, so that a selected reason is preserved. */
    void show(String number, SlaStatus status) {
        AllowedActions permissions = status.allowedActions();
        if (new RenderedState(number, permissions).equals(rendered)) {
            return;
        }
        rendered = new RenderedState(number, permissions);
        removeAll();
        SlaFormatter formatter = context.formatter(getLocale());
        if (!permissions.pause().isEmpty()) {
            add(pauseForm(number, permissions.pause(), status.limits().orElseThrow(), formatter));
        }
        if (permissions.resume()) {
            add(new Div(button("clock.resume", () -> context.slaService().resume(CurrentUser.actor(), number))));
        }
        if (permissions.extend()) {
            String days = formatter.days(status.limits().orElseThrow().extensionDays());
            add(new Div(
                    Widgets.muted(getTranslation("clock.extend.hint", days)),
                    button("clock.extend", () -> context.slaService().extend(CurrentUser.actor(), number))));
        }
        setVisible(getComponentCount() > 0);
    }

    private Div pauseForm(String number, List<PauseReason> reasons, SlaPolicy limits, SlaFormatter formatter) {
        LabelledField reason = LabelledField.select(
                "clock-ground",
                getTranslation("clock.pause.ground"),
                getTranslation("clock.pause.choose"),
                reasons.stream().map(PauseReason::name).toList(),
                name -> getTranslation(
                        "clock.pause.option",
                        formatter.pauseReason(PauseReason.valueOf(name)),
                        formatter.days(limits.grounds().get(PauseReason.valueOf(name)))));
        Runnable pause = () -> context.slaService()
                .pause(
                        CurrentUser.actor(),
                        number,
                        reasons.stream()
                                .filter(one -> one.name().equals(reason.value()))
                                .findFirst()
                                .orElseThrow(() ->
                                        new EngineException.InvalidInput("ground", "clock.invalid-reason", Map.of())));
        return new Div(reason, Widgets.muted(getTranslation("clock.pause.hint")), button("clock.pause", pause));
    }

    private NativeButton button(String key, Runnable action) {
        return new ActionButton(getTranslation(key), () -> executor.accept(action, key + ".done"));
    }
}
