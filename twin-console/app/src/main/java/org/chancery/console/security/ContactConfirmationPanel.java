package org.chancery.console.security;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.server.VaadinRequest;
import java.util.Set;
import java.util.function.Consumer;
import org.chancery.console.security.ContactVerifier.Challenge;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.engine.api.account.UserAccount.ContactType;

/** Asks for an e-mail address or a mobile number, and then for the code that was sent to it. */
public final class ContactConfirmationPanel extends Div {

    private final transient ContactVerifier verifier;
    private final transient ErrorMessages errors;
    private final transient Set<ContactType> types;
    private final String idPrefix;
    private transient Consumer<SimpleForm> beforeAddress = form -> {};
    private transient Runnable beforeSending = () -> {};
    private transient Consumer<Challenge> onConfirmed;

    /** @param idPrefix tells apart the inputs of several panels on one page */
    public ContactConfirmationPanel(
            ContactVerifier verifier, ErrorMessages errors, Set<ContactType> types, String idPrefix) {
        this.verifier = verifier;
        this.errors = errors;
        this.types = types;
        this.idPrefix = idPrefix;
    }

    /** Also asks for the current user's password, and sends no code without it. */
    ContactConfirmationPanel withPassword(PasswordReauthenticator reauthenticator) {
        beforeAddress = form -> {
            LabelledField current = form.addField(
                    "current", LabelledField.password(idPrefix + "current", getTranslation("password.current")));
            beforeSending = () -> reauthenticator.require(current.value());
        };
        return this;
    }

    /**
     * Shows the first question.
     *
     * @param onConfirmed its exceptions are shown with the question for the code
     */
    public SimpleForm start(Consumer<Challenge> onConfirmed) {
        this.onConfirmed = onConfirmed;
        return askForAddress("");
    }

    private SimpleForm askForAddress(String previous) {
        SimpleForm form = new SimpleForm(errors);
        beforeAddress.accept(form);
        String prefix = ContactVerifier.messagePrefix(types);
        LabelledField address = form.addField(
                "address", LabelledField.textInput(idPrefix + "address", getTranslation(prefix + ".label"), ""));
        String type = types.contains(ContactType.EMAIL) ? "email" : "tel";
        address.with("inputmode", type).with("autocomplete", types.size() > 1 ? "username" : type);
        address.with("type", type.equals("tel") ? "tel" : "text"); // WCAG technique H98 needs an explicit type
        address.setValue(previous);
        removeAll();
        add(form.onSubmit(getTranslation("email.send"), () -> {
            beforeSending.run();
            String network = ClientNetwork.of(VaadinRequest.getCurrent().getRemoteAddr());
            askForCode(verifier.send(address.value(), types, network, getLocale()));
        }));
        return form;
    }

    private void askForCode(Challenge challenge) {
        SimpleForm form = new SimpleForm(errors);
        challenge.demoCode().ifPresent(code -> form.add(MessageBanner.note(getTranslation("email.demo"), code)));
        LabelledField code = form.addField(
                "code",
                LabelledField.code(
                        idPrefix + "code",
                        getTranslation("email.code"),
                        getTranslation("email.sent", challenge.sentTo())));
        form.focused().onSubmit(getTranslation("form.continue"), () -> {
            challenge.confirm(code.value());
            onConfirmed.accept(challenge);
        });
        removeAll();
        add(
                form,
                new ActionButton(
                                getTranslation("email.again"),
                                () -> askForAddress(challenge.sentTo()).focused())
                        .plain());
    }
}
