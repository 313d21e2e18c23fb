package org.chancery.console.users;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouteAlias;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.Optional;
import org.chancery.console.security.ContactConfirmationPanel;
import org.chancery.console.security.ContactVerifier;
import org.chancery.console.security.ContactVerifier.Challenge;
import org.chancery.console.security.LoginProperties;
import org.chancery.console.security.LoginView;
import org.chancery.console.security.PasswordPolicy;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/**
 * Lets a citizen register or recover their password, one question at a time. Both start by confirming the e-mail address or mobile number,
 * and only then does the page reveal whether it has an account.
 */
@Route(value = "register", layout = PublicLayout.class)
@RouteAlias(value = "recover", layout = PublicLayout.class)
@AnonymousAllowed
public class RegistrationView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient AccountService accounts;
    private final transient ContactVerifier verifier;
    private final transient PasswordPolicy policy;
    private final transient ErrorMessages errors;
    private final boolean registrationOpen;
    private boolean recovery;

    public RegistrationView(
            Engine engine,
            ContactVerifier verifier,
            PasswordPolicy policy,
            LoginProperties settings,
            ErrorMessages errors) {
        super("register.title");
        this.accounts = engine.accounts();
        this.verifier = verifier;
        this.policy = policy;
        this.errors = errors;
        this.registrationOpen = settings.selfRegistration();
        addClassName("login");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        recovery = event.getLocation().getFirstSegment().equals("recover");
        setPageTitle(title());
        if (!verifier.availableTypes().isEmpty() && (recovery || registrationOpen)) {
            askForAddress();
        } else {
            show(title(), t("register.unavailable"));
        }
    }

    private String title() {
        return t(recovery ? "recover.title" : "register.title");
    }

    private void askForAddress() {
        ContactConfirmationPanel panel = new ContactConfirmationPanel(verifier, errors, verifier.availableTypes(), "");
        show(title(), t(recovery ? "recover.text" : "register.text"), panel);
        panel.start(this::askForPassword).focused();
    }

    private void askForPassword(Challenge challenge) {
        String address = challenge.confirmedAddress();
        Optional<UserAccount> existing = accounts.findByUsername(address);
        if (!existing.map(UserAccount::isRecoverable).orElse(registrationOpen)) {
            show(title(), t(existing.isPresent() ? "user.not-recoverable" : "register.unavailable"));
            return;
        }
        SimpleForm form = new SimpleForm(errors);
        existing.filter(account -> !account.profile().verifiedIdentifier().isEmpty()
                        && account.credentials().totpSecret().isEmpty())
                .ifPresent(account -> form.add(Widgets.styled(new Paragraph(t("recover.lowers")), "inset")));
        boolean checksName = existing.isPresent() && challenge.type() == UserAccount.ContactType.PHONE;
        LabelledField name = LabelledField.textInput("name", t("users.name"), checksName ? t("mobile.name.hint") : "")
                .with("autocomplete", "name");
        if (existing.isEmpty() || checksName) {
            form.addField("name", name);
        }
        LabelledField password =
                form.addField("password", LabelledField.newPassword("password", t("password.new"), t("password.hint")));
        form.focused().onSubmit(t(existing.isPresent() ? "password.save" : "register.submit"), () -> {
            String confirmed = challenge.confirmedAddress();
            if (checksName) {
                challenge.requireName(existing.get(), name.value());
            }
            String hash = policy.hash(password.value(), confirmed);
            if (existing.isPresent()) {
                accounts.recover(confirmed, hash);
            } else {
                accounts.register(confirmed, name.value(), hash);
            }
            challenge.consume();
            form.setEnabled(false);
            LoginView.openWith(
                    existing.isPresent() ? LoginView.LoginNotice.PASSWORD_SET : LoginView.LoginNotice.REGISTERED);
        });
        show(
                t(existing.isPresent() ? "recover.title" : "register.title"),
                t(existing.isPresent() ? "recover.exists" : "register.new", address),
                form,
                new ActionButton(t("email.again"), this::askForAddress).plain());
    }

    private void show(String heading, String text, Component... content) {
        removeAll();
        add(new H1(heading), new Paragraph(text));
        add(content);
        add(new Paragraph(new Anchor("login", t("login.back"))));
    }
}
