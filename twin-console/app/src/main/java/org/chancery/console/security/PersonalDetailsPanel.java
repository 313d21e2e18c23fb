package org.chancery.console.security;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.ContactType;
import org.chancery.engine.api.node.Engine;

/** Shows a citizen's name and contact details, and lets them change these. All but the postal address need the password. */
final class PersonalDetailsPanel extends Section {

    private final transient Engine engine;
    private final transient ContactVerifier verifier;
    private final transient PasswordReauthenticator reauthenticator;
    private final transient ErrorMessages errors;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    PersonalDetailsPanel(
            Engine engine, ContactVerifier verifier, PasswordReauthenticator reauthenticator, ErrorMessages errors) {
        this.engine = engine;
        this.verifier = verifier;
        this.reauthenticator = reauthenticator;
        this.errors = errors;
        setId("details");
        add(new H2(getTranslation("details.title")), new Paragraph(getTranslation("details.text")), feedback, content);
        refresh();
    }

    private void refresh() {
        errors.reportIn(content, () -> {
            UserAccount account = AccountPrefill.currentAccount(engine);
            content.add(facts(account));
            boolean hasNumber = !account.profile().reservedIdentifier().isEmpty();
            if (hasNumber && account.profile().verifiedIdentifier().isEmpty()) {
                content.add(new Paragraph(getTranslation("details.lowered")));
                return;
            }
            if (!account.passwordHash().isEmpty()) {
                content.add(hasNumber ? verifiedNamePanel() : namePanel());
                for (ContactType type : ContactType.values()) {
                    addContactPanels(account, type);
                }
            }
            content.add(postalAddressPanel(account));
        });
    }

    private KeyValueList facts(UserAccount account) {
        KeyValueList facts = new KeyValueList();
        DisplayNameResolver.name(account, getLocale())
                .ifPresent(name -> facts.addItem(getTranslation("users.name"), asEntered(name)));
        if (!account.hasNoUsername()) {
            facts.addItem(getTranslation("login.username"), account.username());
        }
        String none = getTranslation("apply.not-given");
        String postalAddress = account.profile().contacts().postalAddress();
        return facts.addItem(
                        getTranslation("mobile.label"),
                        account.contact(ContactType.PHONE).orElse(none))
                .addItem(getTranslation("email.label"), account.email().orElse(none))
                .addItem(
                        getTranslation("details.postal"),
                        postalAddress.isEmpty() ? new Span(none) : asEntered(postalAddress));
    }

    private static Span asEntered(String text) {
        Span span = new Span(text);
        span.getElement().setAttribute("translate", "no");
        return span;
    }

    private DisclosurePanel verifiedNamePanel() {
        Div text = new Div(new Paragraph(getTranslation("details.change-name.verified")));
        IdentityPanel.changeLink(engine).ifPresent(text::add);
        return new DisclosurePanel("change-name", getTranslation("details.change-name"), text);
    }

    private DisclosurePanel namePanel() {
        return confirmedAction("change-name", form -> {
            LabelledField name = form.addField(
                    "name",
                    LabelledField.textInput("new-name", getTranslation("users.name"), "")
                            .with("autocomplete", "name"));
            return () -> engine.accounts().changeName(CurrentUser.actor(), name.value());
        });
    }

    private void addContactPanels(UserAccount account, ContactType type) {
        String name = type.name().toLowerCase(Locale.ROOT);
        if (verifier.availableTypes().contains(type)) {
            content.add(confirmationPanel("change-" + name, account, type, account.signsInWith(type)));
            if (account.contact(type).isPresent() && !account.signsInWith(type)) {
                content.add(confirmationPanel("sign-in-" + name, account, type, true));
            }
        }
        UserAccount.ContactDetails saved = account.profile().contacts();
        if (!account.signsInWith(type) && !saved.with(type, "").equals(saved)) {
            content.add(confirmedAction(
                    "remove-" + name,
                    form -> () -> engine.accounts().changeContact(CurrentUser.actor(), type, "", false)));
        }
    }

    /** Asks for a code even for a saved address, because it may have another holder by now. */
    private DisclosurePanel confirmationPanel(String id, UserAccount account, ContactType type, boolean signIn) {
        ContactConfirmationPanel panel =
                new ContactConfirmationPanel(verifier, errors, Set.of(type), id + "-").withPassword(reauthenticator);
        panel.start(challenge -> {
            String address = challenge.confirmedAddress();
            engine.accounts().changeContact(CurrentUser.actor(), type, address, signIn);
            challenge.consume();
            if (signIn && !address.equals(account.username())) {
                LoginView.openWith(LoginView.LoginNotice.USERNAME_CHANGED);
            } else {
                showSaved();
            }
        });
        Paragraph text = new Paragraph(getTranslation(signIn ? "details.sign-in.text" : "details.contact.text"));
        return new DisclosurePanel(id, getTranslation("details." + id), text, panel);
    }

    private DisclosurePanel postalAddressPanel(UserAccount account) {
        SimpleForm form = new SimpleForm(errors);
        LabelledField address = form.addField(
                "postalAddress",
                LabelledField.textInput("postal-address", getTranslation("details.postal"), "")
                        .with("autocomplete", "street-address"));
        address.setValue(account.profile().contacts().postalAddress());
        form.onSubmit(getTranslation("details.save"), () -> {
            engine.accounts().changePostalAddress(CurrentUser.actor(), address.value());
            showSaved();
        });
        return new DisclosurePanel("change-postal", getTranslation("details.change-postal"), form);
    }

    /** @param setUp adds any further fields and returns the action */
    private DisclosurePanel confirmedAction(String id, Function<SimpleForm, Runnable> setUp) {
        SimpleForm form = new SimpleForm(errors);
        LabelledField current =
                form.addField("current", LabelledField.password(id + "-current", getTranslation("password.current")));
        Runnable action = setUp.apply(form);
        form.onSubmit(getTranslation("details." + id), () -> {
            reauthenticator.require(current.value());
            action.run();
            showSaved();
        });
        return new DisclosurePanel(id, getTranslation("details." + id), form);
    }

    private void showSaved() {
        refresh();
        feedback.show(MessageBanner.done(getTranslation("details.saved"), ""));
    }
}
