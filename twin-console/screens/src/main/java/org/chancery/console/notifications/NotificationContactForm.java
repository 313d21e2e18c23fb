package org.chancery.console.notifications;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.delivery.MessageComposer;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.Contact;

/** Edits the applicant's address for one channel. Messages use the language in which the address was entered. */
class NotificationContactForm extends Section {

    private final transient NotificationService notifications;
    private final transient ErrorMessages errors;
    private final String channel;
    private final Div outcome = new Div();
    private final Paragraph current = new Paragraph();
    private final LabelledField address;
    private final Div verification = Widgets.box("contact-code");
    private final NativeButton save = new NativeButton(getTranslation("contact.save"), click -> save());
    private final NativeButton stop = new NativeButton(getTranslation("contact.stop"), click -> unsubscribe());

    NotificationContactForm(NotificationService notifications, String channel, ErrorMessages errors) {
        this.notifications = notifications;
        this.channel = channel;
        this.errors = errors;
        String name = getTranslation("channel." + channel);
        boolean sms = channel.equals(MessageComposer.SMS);
        address = LabelledField.textInput(
                "contact-" + channel,
                sms ? getTranslation("contact.number") : getTranslation("contact.address", name),
                getTranslation("contact.hint"));
        if (sms) {
            address.inputElement().setAttribute("inputmode", "tel").setAttribute("autocomplete", "tel");
        }
        addClassName("contact");
        outcome.getElement().setAttribute("tabindex", "-1");
        save.addClassNames("action", "primary");
        stop.addClassName("action");
        Div buttons = Widgets.box("links", save, stop);
        add(new H2(getTranslation("contact.title", name)), outcome, current, verification, address, buttons);
        refresh();
    }

    private void refresh() {
        Optional<Contact> contact = forChannel(notifications.contacts(CurrentUser.actor()));
        current.setText(contact.map(one -> getTranslation(
                        "contact.present", one.address(), getTranslation("contact.language." + one.language())))
                .orElse(getTranslation("contact.none")));
        stop.setVisible(contact.isPresent());
        verification.removeAll();
        forChannel(notifications.unverifiedContacts(CurrentUser.actor())).ifPresent(this::showCodeField);
    }

    private Optional<Contact> forChannel(List<Contact> contacts) {
        return contacts.stream().filter(one -> one.channel().equals(channel)).findFirst();
    }

    private void showCodeField(Contact pending) {
        LabelledField code = LabelledField.textInput(
                "code-" + channel,
                getTranslation("contact.code"),
                getTranslation("contact.code.hint", pending.address(), NotificationService.CODE_VALIDITY.toMinutes()));
        code.inputElement().setAttribute("inputmode", "numeric").setAttribute("autocomplete", "one-time-code");
        ActionButton confirm = new ActionButton(
                getTranslation("contact.confirm"),
                () -> execute(
                        "contact.saved",
                        () -> notifications.confirmContact(CurrentUser.actor(), channel, code.value())));
        confirm.primary();
        verification.add(code, confirm);
    }

    private void save() {
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh-CN";
        execute(
                "contact.offered",
                () -> notifications.requestVerification(
                        CurrentUser.actor(), new Contact(channel, address.value(), language)));
    }

    private void unsubscribe() {
        execute("contact.stopped", () -> notifications.unsubscribe(CurrentUser.actor(), channel));
    }

    private void execute(String successKey, Runnable action) {
        outcome.removeAll();
        try {
            action.run();
            address.clear();
            outcome.add(MessageBanner.done(getTranslation(successKey), ""));
            refresh();
        } catch (EngineException error) {
            outcome.add(errors.banner(error, getTranslation("contact.refused"), getLocale()));
        }
        outcome.getElement().callJsFunction("focus"); // the focused button may have been removed
    }
}
