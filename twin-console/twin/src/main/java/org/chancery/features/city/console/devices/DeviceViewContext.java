package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.i18n.I18NProvider;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.DigitalTwin;

/** The user and the services shared by the components of the devices view. */
record DeviceViewContext(
        Actor actor,
        CityServices services,
        DigitalTwin twin,
        DisplayNameResolver people,
        DateTimeFormats time,
        ErrorMessages errors,
        Locale locale) {

    DeviceService devices() {
        return services.devices();
    }

    String t(String key, Object... parameters) {
        return I18NProvider.translate(locale, key, parameters);
    }

    Optional<CityEntity> entity(String id) {
        return twin.readModel(actor).now().entity(id);
    }

    Anchor link(DevicesViewLocation device) {
        return Widgets.styled(new Anchor(device.href(), device.device()), "device-id");
    }

    Span statusTag(DeviceService.Device device) {
        Span tag = new Span(t(device.revoked() ? "devices.state.revoked" : "devices.state.enrolled"));
        tag.addClassNames("tag", device.revoked() ? "tag-refused" : "tag-granted");
        return tag;
    }

    String formatLastChange(DeviceService.Device device) {
        String author = people.name(device.by(), locale).orElseGet(() -> t(people.placeholderKey(device.by())));
        return t("devices.changed.by", time.dateTime(device.at(), locale), author);
    }

    String formatTime(Instant at) {
        return time.dateTimeWithSeconds(at, locale);
    }

    Div emptyState(String key, Object... parameters) {
        return Widgets.emptyState(t(key, parameters));
    }

    NativeButton button(String key, String style, Runnable action) {
        return Widgets.styled(new NativeButton(t(key), click -> action.run()), "action", style);
    }

    /** Uses a neutral title, since a mistyped id is not a permission problem. The text says if it is one. */
    MessageBanner errorBanner(EngineException error) {
        return error instanceof EngineException.NotPermitted
                ? MessageBanner.problem(t("devices.refused"), errors.text(error, locale))
                : errors.banner(error, locale);
    }

    /**
     * Applies a change off the UI thread, disabling the controls until it finishes.
     *
     * @param feedback shows the progress message, then any error
     */
    <T> void executeAsync(Div controls, Div feedback, Supplier<T> change, Consumer<T> onSuccess) {
        UI ui = UI.getCurrent();
        controls.setEnabled(false);
        showAndFocus(feedback, MessageBanner.note(t("devices.recording"), ""));
        Consumer<EngineException> onError = error -> showAndFocus(feedback, errorBanner(error));
        // If the page is closed meanwhile, keys that were never displayed must be reissued.
        new BackgroundTask<>("devices", change, onSuccess, onError).start(ui, outcome -> {
            controls.setEnabled(true);
            outcome.run();
        });
    }

    /** Moves the focus to the content, because the pressed button may have been removed. */
    static void showAndFocus(Div feedback, Component content) {
        feedback.removeAll();
        feedback.add(content);
        feedback.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
    }
}
