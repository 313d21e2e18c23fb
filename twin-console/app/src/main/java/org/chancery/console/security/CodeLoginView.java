package org.chancery.console.security;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.AccountStore;
import org.chancery.console.security.ContactVerifier.Challenge;
import org.chancery.console.security.SecondFactorLoginFilter.PendingLogin;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.SimpleForm;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.ContactType;

/**
 * Signs a citizen in with a code sent to their mobile number, in place of the password. Only after the code does the page
 * reveal whether the number has an account. The code never counts as a second factor.
 */
@Route(value = "code-login", layout = PublicLayout.class)
@AnonymousAllowed
public class CodeLoginView extends AbstractConsoleView {

    private final transient AccountStore accounts;
    private final transient SecondFactorService secondFactor;
    private final transient ErrorMessages errors;
    private final Div content = new Div();

    public CodeLoginView(
            AccountStore accounts, ContactVerifier verifier, SecondFactorService secondFactor, ErrorMessages errors) {
        super("login.code");
        this.accounts = accounts;
        this.secondFactor = secondFactor;
        this.errors = errors;
        addClassName("login");
        add(new H1(t("login.code")), content, new Paragraph(new Anchor("login", t("login.back"))));
        if (verifier.availableTypes().contains(ContactType.PHONE)) {
            ContactConfirmationPanel panel =
                    new ContactConfirmationPanel(verifier, errors, Set.of(ContactType.PHONE), "");
            content.add(panel);
            panel.start(this::askForName).focused();
        } else {
            content.add(new Paragraph(t("register.unavailable")));
        }
    }

    private void askForName(Challenge challenge) {
        Optional<UserAccount> account = accounts.findByUsername(challenge.confirmedAddress());
        content.removeAll();
        if (account.isEmpty()) {
            content.add(
                    new Paragraph(t("login.code.no-account")),
                    new Paragraph(new Anchor("register", t("register.title"))));
        } else if (!account.get().allowsCodeSignIn()) {
            content.add(new Paragraph(t("login.code.refused")));
        } else {
            SimpleForm form = new SimpleForm(errors);
            LabelledField name = form.addField(
                    "name",
                    LabelledField.textInput("name", t("users.name"), t("mobile.name.hint"))
                            .with("autocomplete", "name"));
            content.add(form.focused().onSubmit(t("login.submit"), () -> signIn(challenge, name.value())));
        }
    }

    /** Reads the account again, because it may have changed while this page was open. */
    private void signIn(Challenge challenge, String name) {
        UserAccount account = accounts.findByUsername(challenge.confirmedAddress())
                .filter(UserAccount::allowsCodeSignIn)
                .orElseThrow(() -> new EngineException.NotPermitted("login.code.refused", Map.of()));
        challenge.requireName(account, name);
        challenge.consume();
        PendingLogin login = PendingLogin.of(account, AuthMethod.SMS_CODE, secondFactor);
        login.store(VaadinServletRequest.getCurrent());
        UI.getCurrent()
                .getPage()
                .setLocation(login.needsSecondFactor() ? "second-factor" : SecondFactorLoginFilter.PATH);
    }
}
