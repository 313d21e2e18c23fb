package org.chancery.console.devices;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.i18n.I18NProvider;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.access.People;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Devices;
import org.chancery.engine.EngineException;
import org.chancery.twin.Entity;
import org.chancery.twin.Twin;

/** The user and the services shared by the components of the devices view. */
record Depot(
        Actor actor, ControlRoom room, Twin twin, People people, OfficeTime time, Refusals refusals, Locale locale) {

    Devices devices() {
        return room.devices();
    }

    String t(String key, Object... parameters) {
        return I18NProvider.translate(locale, key, parameters);
    }

    Optional<Entity> entity(String id) {
        return twin.mirror(actor).now().entity(id);
    }

    Anchor link(DevicesAddress device) {
        Anchor link = new Anchor(device.href(), device.device());
        link.addClassName("device-id");
        return link;
    }

    Span standing(Devices.Device device) {
        Span tag = new Span(t(device.revoked() ? "devices.state.revoked" : "devices.state.enrolled"));
        tag.addClassNames("tag", device.revoked() ? "tag-refused" : "tag-granted");
        return tag;
    }

    String changed(Devices.Device device) {
        String who = people.name(device.by(), locale).orElseGet(() -> t(people.unnamed(device.by())));
        return t("devices.changed.by", time.minute(device.at(), locale), who);
    }

    String second(Instant at) {
        return time.second(at, locale);
    }

    Div empty(String key, Object... parameters) {
        Div empty = new Div(new Paragraph(t(key, parameters)));
        empty.addClassName("empty");
        return empty;
    }

    NativeButton button(String key, String style, Runnable act) {
        NativeButton button = new NativeButton(t(key), click -> act.run());
        button.addClassNames("action", style);
        return button;
    }

    /** Uses a neutral title, since a mistyped id is not a permission problem. The text says if it is one. */
    Notice notice(EngineException refusal) {
        return refusal instanceof EngineException.NotPermitted
                ? new Notice(Notice.Kind.PROBLEM, t("devices.refused"), refusals.text(refusal, locale))
                : refusals.notice(refusal, locale);
    }

    /**
     * Applies a change off the UI thread, disabling the controls until it finishes.
     *
     * @param answer shows the progress message, then any error
     */
    <T> void change(Div controls, Div answer, Supplier<T> change, Consumer<T> done) {
        UI ui = UI.getCurrent();
        controls.setEnabled(false);
        show(answer, new Notice(Notice.Kind.NOTE, t("devices.recording"), ""));
        Thread.startVirtualThread(() -> {
            Runnable outcome = attempt(answer, change, done);
            try {
                ui.access(() -> {
                    controls.setEnabled(true);
                    outcome.run();
                });
            } catch (UIDetachedException gone) {
                return; // keys that were never displayed must be reissued
            }
        });
    }

    private <T> Runnable attempt(Div answer, Supplier<T> change, Consumer<T> done) {
        try {
            T result = change.get();
            return () -> done.accept(result);
        } catch (RuntimeException e) {
            EngineException refusal =
                    e instanceof EngineException told ? told : new EngineException.Failed("a change of devices", e);
            return () -> show(answer, notice(refusal));
        }
    }

    /** Moves the focus to the content, because the pressed button may have been removed. */
    static void show(Div answer, Component what) {
        answer.removeAll();
        answer.add(what);
        answer.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }
}
